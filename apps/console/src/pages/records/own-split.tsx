// A split is an expense that one member paid and shares with others. This file shows it to that member, its author:
// whether it is approved, who has answered, and how to correct it.
import { withQuery } from '../../address/with-query';
import { maySend } from '../../api/mutations';
import { MenuForm, MenuFormWithReason, MenuLink, Notice, Table } from '../../components';
import { nameColumn } from '../../parts/members/member-column';
import { add } from '../../parts/money/amounts';
import { useMemberVisit } from '../../visit';
import { answerColumn, hasObjection } from './figures';
import { OwnPart } from './own-part';
import type { Part, RecordProps, ShownRecord } from './query';
import { Saving } from './standing';

/** Says who objects, and whether the split or its correction waits for approval. The author can withdraw that request. */
export function SplitStanding({ record }: RecordProps) {
  const { phase, parts, proposals, correction } = record;
  const { t } = useMemberVisit();
  const [request] = proposals;
  const needsTwo = String(parts.some(({ alone }) => alone));
  return (
    <>
      {phase === 'RECORDED' && hasObjection(record) && <Objections record={record} />}
      {phase === 'WAITING' && (
        <Notice tone="wait" title={t('recorded.status.WAITING')}>
          {t('split.waits', { needsTwo })}
        </Notice>
      )}
      {correction && (
        <Notice tone="wait" title={t('recorded.waiting.correction')}>
          {t('recorded.page.countsUntil')}
        </Notice>
      )}
      {request?.noApprover && <Notice tone="bad">{t('split.noApprover')}</Notice>}
      {request?.mayWithdraw && (
        <MenuForm
          title={t(phase === 'WAITING' ? 'mend.withdraw' : 'decision.withdrawRequest')}
          mutation="decide"
          values={{ 'decisions.0.proposalId': request.id, 'decisions.0.verdict': 'WITHDRAW' }}
          done={t('ownEntries.withdrawn')}
          isDangerous
        />
      )}
    </>
  );
}

/**
 * `viewerActions` says how the API would answer a correction with the present figures. Other figures could avoid every
 * refusal but these two.
 */
const mayCorrect = ({ viewerActions }: ShownRecord): boolean =>
  viewerActions.some(
    ({ command, refusal }) =>
      command === 'splitExpense' && !['NOT_PERMITTED', 'CORRECTION_WAITS'].includes(refusal?.code ?? ''),
  );

/** The author reads only the reasons that were meant for it. */
function Objections({ record: { parts } }: RecordProps) {
  const { t, format } = useMemberVisit();
  return (
    <Notice tone="wait">
      {parts
        .filter(({ answer }) => answer === 'OBJECTED')
        .map(({ enterprise, objection }) => (
          <p>
            {t('split.objects', { name: format.name(enterprise) })} {objection && <q>{objection}</q>}
          </p>
        ))}
      {t('split.objected')}
    </Notice>
  );
}

function OwnSplitMenu({ record }: RecordProps) {
  const { t, linkAs } = useMemberVisit();
  const { id, phase, splitBy } = record;
  const href = withQuery(linkAs(splitBy ?? undefined, 'splits', 'new'), { corrects: id });
  const isCorrectable = mayCorrect(record);
  return (
    <>
      {(phase === 'REJECTED' || isCorrectable) && (
        <MenuLink href={href} label={t(phase === 'REJECTED' ? 'ownEntries.again' : 'mend.correct')} />
      )}
      {phase === 'RECORDED' && isCorrectable && (
        <MenuLink href={withQuery(href, { refund: 'true' })} label={t('split.refund')} />
      )}
      {maySend(record, 'withdrawSplit') && (
        <MenuFormWithReason
          title={t('mend.withdraw')}
          note={t('split.withdrawHelp')}
          mutation="withdrawSplit"
          values={{ recordId: id, enterpriseId: splitBy ?? undefined }}
          isDangerous
        />
      )}
    </>
  );
}

export function OwnSplit({ record, part }: RecordProps & { readonly part: Part | undefined }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, phase, parts, payTo } = record;
  const form = linkTo('splits', 'new');
  const refund = record.splitEntry?.refund;
  const isApproved = phase === 'RECORDED';
  return (
    <>
      <Saving record={record} entered={part?.saved ?? null} />
      {/* The officers may have changed the author's own share. */}
      {isApproved && part && part.answer !== 'CONFIRMED' && <OwnPart record={record} part={part} />}
      {refund && !record.correction && <p>{t('split.refunded', { amount: visit.format.money(refund) })}</p>}
      {payTo && <p>{t('split.ownPayTo', { payTo })}</p>}
      <Table<Part>
        title={t('split.form.shares')}
        note={isApproved && t('split.counts', { isUnchecked: String(record.check?.checkers.length === 0) })}
        rows={parts}
        columns={{
          member: nameColumn(visit),
          share: { label: t('common.amount'), value: ({ amount, tax }) => add(amount, tax), place: 'key' },
          answer: isApproved && answerColumn(visit),
        }}
        empty={false}
      />
      <OwnSplitMenu record={record} />
      <MenuLink href={withQuery(form, { from: id })} label={t('purchase.known.again')} />
    </>
  );
}
