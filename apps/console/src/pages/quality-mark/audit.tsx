// An audit checks whether a member's products meet the criteria of a quality mark. This file has the form for a new
// audit, and the list of audits, in which an auditor can correct their own.
import { orderBy, uniq } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Checkbox, Form, Input, MenuForm, Row, Table } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { nameColumn } from '../../parts/members/member-column';
import { NextStepCard } from '../../parts/tasks/next-steps';
import { isViewer, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import type { Holder, Mark } from './query';

interface OfMark {
  readonly mark: Mark;
}

type RecordedAudit = NonNullable<Holder['audits']>[number] & Pick<Holder, 'enterprise'>;

/**
 * Whether the viewer may record audits. Nobody audits their own firm, and the mark's `viewerActions` are about that
 * firm. So this reads `actionsOnOthers`, which lists what the viewer may do about other firms.
 */
const mayAudit = ({ actionsOnOthers }: Mark) => maySend({ viewerActions: actionsOnOthers }, 'recordMarkAudit');

/**
 * Finds the members that the viewer can audit, which excludes those for which the viewer acts. The members whose
 * application waits for an audit come first.
 */
function findCandidates({ who }: MemberVisit, mark: Mark) {
  const otherFirms = mark.holders.filter(
    ({ enterprise }) => !who.me?.enterprises.some(({ id }) => id === enterprise?.id),
  );
  const applicants = otherFirms.filter(({ application }) => application?.isChecked === false);
  const licenceHolders = otherFirms.filter(({ standing }) =>
    ['VALID', 'SUSPENDED', 'REVOKED'].includes(standing ?? ''),
  );
  return {
    hasApplicants: applicants.length > 0,
    members: uniq([...applicants, ...licenceHolders]).flatMap(({ enterprise }) => enterprise ?? []),
  };
}

/** The fields of an audit. In a correction, `wrong` is the recorded audit, whose values fill the fields. */
function AuditFields({ mark, wrong }: OfMark & { readonly wrong?: RecordedAudit }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { hasApplicants, members } = findCandidates(visit, mark);
  // The query does not say whether the recorded audit marked the products as dangerous, so that is inferred. A decision
  // on dangerous products need not wait for the member's answer. So a failed audit that could be decided at once was
  // marked as dangerous.
  const wasMarkedDangerous = wrong?.passed === false && wrong.decidableAt === wrong.auditedAt;
  return (
    <>
      <Input name="enterpriseId" options={wrong?.enterprise ? [wrong.enterprise, ...members] : members} />
      <Input
        name="subject"
        value={wrong?.subject ?? (hasApplicants ? 'APPLICATION' : 'LICENCE')}
        label={t('qualityMark.audit.subject')}
        options={t.labels('qualityMark.audit.subjects', ['APPLICATION', 'LICENCE'])}
      />
      <Input
        name="passed"
        value={wrong && String(wrong.passed)}
        label={t('qualityMark.audit.result')}
        options={{ true: t('qualityMark.audit.results.passed'), false: t('qualityMark.audit.results.failed') }}
      />
      <Input name="findings" label={t('qualityMark.audit.findings')} value={wrong?.findings} />
      <EarlierPaper of={wrong?.evidence} label={t('qualityMark.audit.report')} />
      <Checkbox name="endangers" checked={wasMarkedDangerous}>
        {t('qualityMark.audit.endangers')}
      </Checkbox>
    </>
  );
}

/** Records whether a member's products meet the criteria. Another person then gives, renews or withdraws the mark. */
export function Audit({ mark, approvesFirst }: OfMark & { readonly approvesFirst: boolean }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { hasApplicants, members } = findCandidates(visit, mark);
  if (members.length === 0 || !mayAudit(mark)) return null;
  const heading = { title: t('step.recordMarkAudit.title'), note: t('qualityMark.audit.help') };
  const form = {
    mutation: 'recordMarkAudit',
    values: { markId: mark.id },
    submit: t('qualityMark.audit.submit'),
    children: <AuditFields mark={mark} />,
  } as const;
  return hasApplicants && !approvesFirst ? (
    <NextStepCard {...heading}>
      <Form {...form} />
    </NextStepCard>
  ) : (
    <Row>
      <MenuForm {...heading} {...form} button="plain" />
    </Row>
  );
}

/** The checks that the viewer may see, the latest first. */
export function Audits({ mark }: OfMark) {
  const visit = useMemberVisit();
  const { t, who } = visit;
  const audits = mark.holders.flatMap(
    ({ enterprise, audits }) => audits?.map((audit) => ({ ...audit, enterprise })) ?? [],
  );
  const mayCorrect = ({ isOpen, auditedBy }: RecordedAudit) => isOpen && isViewer(who, auditedBy) && mayAudit(mark);
  const passedCount = audits.filter(({ passed }) => passed).length;
  return (
    <Table
      id="audits"
      title={t('qualityMark.audit.listTitle')}
      note={mayAudit(mark) && t('qualityMark.audit.final')}
      rows={orderBy(audits, ['auditedAt'], ['desc'])}
      outcome={t('qualityMark.audit.outcome', { passed: passedCount, count: audits.length })}
      pageSize={10}
      empty={false}
      columns={{
        member: { ...nameColumn(visit), note: ({ findings }) => findings },
        day: { label: t('programme.training.day'), day: 'auditedAt' },
        result: {
          label: t('qualityMark.audit.result'),
          value: ({ passed }) => t(`qualityMark.audit.results.${passed ? 'passed' : 'failed'}`),
          place: 'key',
        },
      }}
      menu={audits.some(mayCorrect) && ((audit) => mayCorrect(audit) && <CorrectAudit mark={mark} wrong={audit} />)}
    />
  );
}

function CorrectAudit({ mark, wrong }: OfMark & { readonly wrong: RecordedAudit }) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('mend.correct')}
      mutation="recordMarkAudit"
      values={{ markId: mark.id, corrects: wrong.id }}
      submit={t('mend.saveCorrection')}
    >
      <small>{t('qualityMark.audit.correctHelp')}</small>
      <AuditFields mark={mark} wrong={wrong} />
    </MenuForm>
  );
}
