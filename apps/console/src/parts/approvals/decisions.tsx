import type { ComponentChildren } from 'preact';
import { groupBy } from '@jointly/kernel';
import { Card, FoldedForm, Input, Meter, PaperLink, Row, Table } from '../../components';
import type { Check } from '../../forms/define-form';
import { question } from '../../forms/questions';
import { useVisit } from '../../visit';
import { ApprovalCard } from './approval-card';
import { ChangesInBrief } from './changes';
import { OwnEntriesHere } from './own-entries';
import { RecordInBrief } from '../members/record-in-brief';
import { getAction, givesCredit, type Proposal } from './proposal';

export * from './proposal';
export { termsInWords } from './terms-in-words';

// The API takes an empty list, and the next page would say that the requests are approved.
export const requireTickedRequest: Check = (form) =>
  [...form.keys()].some((name) => name.includes('decisions.')) ? form : question('NOTHING_TICKED', '', {});

interface RefuseProps {
  /** Absent if the viewer chooses the proposal in a field among the children. */
  readonly id?: string;
  readonly title: string;
  readonly button?: string;
  readonly children?: ComponentChildren;
}

/** A folded form that refuses a proposal and asks for the reason. */
export function RejectForm({ id, title, button, children }: RefuseProps) {
  const { t } = useVisit();
  return (
    <FoldedForm
      title={title}
      mutation="decide"
      values={{ 'decisions.0.proposalId': id, 'decisions.0.verdict': 'AGAINST' }}
      submit={button ?? t('decision.rejectRequest')}
      look="danger"
      done={t('decision.rejected')}
    >
      {children}
      <Input name="decisions.0.reason" label={t('common.reason')} required />
    </FoldedForm>
  );
}

type Listed = Pick<Proposal, 'id' | 'proposedAt' | 'proposedBy' | 'evidence' | 'changes'>;

interface TogetherProps<One> {
  readonly all: readonly One[];
  readonly title: string;
  readonly nameOf: (one: One) => string | null | undefined;
  /** Below a name, such as the member's record. */
  readonly noteOf?: (one: One) => ComponentChildren;
  /** All proposals from the same list. A long one is shown in parts. */
  readonly progress?: ProgressProps['of'] | null | undefined;
  /** Above the table, such as a link to what it is about. */
  readonly children?: ComponentChildren;
}

/** Proposals that one person entered from one list. The viewer compares them with it, and approves the ticked ones. */
export function ApproveTogether<One extends Listed>({ all, title, progress, children, ...props }: TogetherProps<One>) {
  const { t, format } = useVisit();
  const nameOf = (one: One) => format.name(props.nameOf(one));
  const { proposedBy, proposedAt, evidence } = all[0]!;
  const from = t('decision.from', { name: format.name(proposedBy), day: format.shortDay(proposedAt) });
  const names = Object.fromEntries(all.map((one) => [one.id, nameOf(one)]));
  return (
    <Card
      title={title}
      note={from}
      action={
        <Row>
          {children}
          {evidence?.path && <PaperLink href={evidence.path}>{t('approval.signedList')}</PaperLink>}
        </Row>
      }
      isFlush
      footer={
        <RejectForm title={t('approval.rejectOne')}>
          <Input name="decisions.0.proposalId" label={t('common.name')} options={{ '': '', ...names }} required />
        </RejectForm>
      }
    >
      {progress && progress.total > all.length && <Progress of={progress} shown={all.length} />}
      <Table
        name={title}
        rows={all}
        pageSize={Infinity}
        isBare
        select={{ name: 'each.decisions.*.', value: ({ id }) => `proposalId=${id}&verdict=FOR`, isTicked: true }}
        form={{ mutation: 'decide', done: t('approval.approvedSelected') }}
        buttons={<button class="primary">{t('approval.approveSelected')}</button>}
        columns={{
          name: { label: t('common.name'), value: nameOf, note: (one) => props.noteOf?.(one) },
          changes: { label: t('common.details'), cell: (one) => <ChangesInBrief of={one} />, place: 'full' },
        }}
      />
    </Card>
  );
}

interface ProgressProps {
  readonly of: { readonly total: number; readonly open: number };
  readonly shown: number;
}

function Progress({ of: { total, open }, shown }: ProgressProps) {
  const { t } = useVisit();
  return (
    <div class="body stack tight">
      <b>{t('approval.progress', { done: total - open, total })}</b>
      <Meter value={total - open} of={total} isThick />
      {open > shown && <small>{t('approval.moreFollow', { count: open - shown })}</small>}
    </div>
  );
}

/** The proposals that one person entered from one paper about one thing. */
export const enteredTogether = <One extends Proposal>(all: readonly One[]) => [
  ...groupBy(all, (one) => [one.kind, one.proposedBy?.name, one.evidence?.path, getAction(one)?.id].join()).values(),
];

interface DecisionsProps<One> {
  readonly all: readonly One[];
  /** Beside a proposal, such as a link to its joint action. */
  readonly asideOf?: (one: One) => ComponentChildren;
}

/**
 * The proposals that wait for the viewer: who asks, all that takes effect, and the papers. A proposal of the kind WORD
 * is a member's answer or a supplier's bid that was recorded from a signed paper. The viewer's own waiting entries
 * about the same joint action follow.
 */
export function ProposalsToDecide<One extends Proposal>({ all, asideOf }: DecisionsProps<One>) {
  const { t } = useVisit();
  const lists = enteredTogether(all.filter(({ kind, obstacle }) => kind === 'WORD' && !obstacle)).filter(
    (list) => list.length > 1,
  );
  const inLists = new Set(lists.flat());
  return (
    <>
      {lists.map((list) => (
        <ApproveTogether
          all={list}
          title={t('approval.question.WORD')}
          nameOf={(one) => (one.enterprise ?? one.supplier)?.name}
          noteOf={(one) => givesCredit(one) && <RecordInBrief of={one.enterprise} />}
        >
          {asideOf?.(list[0]!)}
        </ApproveTogether>
      ))}
      {all.map((one) => !inLists.has(one) && <ApprovalCard proposal={one} aside={asideOf?.(one)} />)}
      <OwnEntriesHere />
    </>
  );
}
