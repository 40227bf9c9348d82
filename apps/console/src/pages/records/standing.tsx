// Where a record stands: what waits for approval, why it has ended, and what it saved.
// A record is a joint action that was entered after it happened. It has the phase RECORDED once it is approved. Its
// saving is proven (`saved`) if it `isHard`, and otherwise estimated (`softSaved`). `splitBy` is set if a member
// entered it to share an expense. A record with `isDebtOnly` only carries over debts, and saves nothing.
import { Card, Facts, FinishedStage, Notice, Stat, Stats } from '../../components';
import { Changes } from '../../parts/approvals/changes';
import { Warnings } from '../../parts/approvals/warnings';
import { WithdrawOrReject } from '../../parts/approvals/withdraw-or-reject';
import { isAboveZero, unlessZero } from '../../parts/money/amounts';
import { withOrderedChanges } from '../../parts/records/changes';
import { mayRecord } from '../../parts/records/listed';
import { findMissingProof } from '../../parts/records/missing-proof';
import { ApprovalsSoFar, getRequestSort, SimilarActions } from '../../parts/records/request';
import { listSavingParts } from '../../parts/results/action-savings';
import { linkToResultsOf } from '../../parts/results/provisional';
import { isClosed, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { hasObjection, nameSaving } from './figures';
import { linkToCorrection } from './objections';
import type { RecordProps, ShownRecord } from './query';
import { Papers } from './versions';

/** A request, for somebody who can't approve it. The page itself shows the figures of a new record. */
export function WaitingRequest({ of: request }: { readonly of: ShownRecord['proposals'][number] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  // The request is for a new record ("entry"), a correction or a withdrawal.
  const sort = getRequestSort(request);
  const isSplit = request.mutation === 'splitExpense';
  const byline = t('decision.from', {
    name: format.name(request.proposedBy),
    day: format.shortDay(request.proposedAt),
  });
  return (
    <>
      {request.noApprover && !isClosed(visit) && (
        <Notice tone="bad">
          {t(isSplit ? 'split.noApprover' : 'frame.noApprover')}{' '}
          {sort === 'entry' && !isSplit && t('frame.noApproverOfRecord')}
        </Notice>
      )}
      <ApprovalsSoFar of={request} />
      <SimilarActions of={request} />
      <Warnings of={request} />
      {sort !== 'entry' && (
        <FinishedStage title={t(`recorded.waiting.${sort}`)} outcome={byline}>
          <Changes of={withOrderedChanges(visit, request)} />
          <Papers of={request} />
          <small>{t('recorded.page.countsUntil')}</small>
        </FinishedStage>
      )}
      <WithdrawOrReject
        proposal={{ ...request, ...withOrderedChanges(visit, request) }}
        title={t('decision.withdrawRequest')}
      />
    </>
  );
}

export function Ending({ record }: RecordProps) {
  const { t, format } = useVisit();
  const { phase, withdrawnAt, withdrawalReason, rejectionReason } = record;
  if (phase === 'REJECTED') return <Notice title={t('recorded.page.rejected')}>{rejectionReason}</Notice>;
  return (
    <>
      {withdrawnAt && (
        <Notice title={t('recorded.page.withdrawn', { day: format.day(withdrawnAt) })}>{withdrawalReason}</Notice>
      )}
      {rejectionReason && <Notice title={t('recorded.page.changeRejected')}>{rejectionReason}</Notice>}
    </>
  );
}

/** Says why the saving is proven or estimated, with a link to add the papers if they are missing. */
function explainProof(visit: MemberVisit, record: ShownRecord) {
  const { t } = visit;
  const { kind, proof, settlement } = record;
  if (record.splitBy && !record.isHard) return t('split.estimated');
  const lacksPapers = proof === 'LACKS_PAPERS';
  const takesPapers = lacksPapers && mayRecord(visit) && !isClosed(visit) && record.proposals.length === 0;
  return (
    <>
      {t(`recorded.proof.${lacksPapers ? findMissingProof(visit, record) : proof}`)}{' '}
      {kind === 'SALE' && settlement === 'BILLED' && `${t('recorded.page.gainsByPayments')} `}
      {takesPapers && <a href={`${linkToCorrection(visit, record.id)}#papers`}>{t('recorded.page.addPapers')}</a>}
    </>
  );
}

/**
 * Shows the saving of all members or of one, and why it is proven or estimated.
 * @param entered the saving by the record's own figures. The results replace it once the record is approved. If it is
 * null, no saving is shown.
 */
export function Saving({ record, entered }: RecordProps & { readonly entered: ShownRecord['saved'] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { phase, proof, isHard, results } = record;
  if (phase === 'REJECTED' || phase === 'WITHDRAWN' || record.isDebtOnly) return null;
  const isApproved = phase === 'RECORDED';
  const counted = isHard ? results?.saved : results?.softSaved;
  const saved = entered && (isApproved ? counted : entered);
  if (!saved)
    return proof === 'NOT_COMPARED' && !record.splitBy ? <Notice>{t(`recorded.proof.${proof}`)}</Notice> : null;
  const isSaved = isApproved && isAboveZero(saved);
  const isUndisputed = record.proposals.length === 0 && !hasObjection(record);
  const offersResults = isApproved && isUndisputed && mayRecord(visit);
  const parts = results ? listSavingParts(visit, results) : [];
  return (
    <>
      <Stats isLarge>
        <Stat label={nameSaving(visit, record)} value={saved} note={explainProof(visit, record)} isSaved={isSaved} />
      </Stats>
      {offersResults && <a href={linkToResultsOf(visit, [record.happenedAt])}>{t('recorded.page.seeResults')}</a>}
      {parts.length > 0 && (
        <Card>
          <Facts of={parts} />
          {unlessZero(results?.uncounted) && <small>{t('results.uncountedHelp')}</small>}
        </Card>
      )}
    </>
  );
}
