// Lists the notes on a period's postings for the auditor's review. They are about "gains", which lower the debt of an
// officer's firm or pay it, and about money that left without a paper or a receiver.
import { compact, uniq } from 'es-toolkit';
import { sql, type RawBuilder } from 'kysely';
import { momentBefore } from '@jointly/domain';
import { daysAfter, earliest, groupBy, money, sumAmounts, type Instant } from '@jointly/kernel';
import { isLate, mostOutflows, toReviewBounds, type ReviewPeriod } from '../../accounts/outflows/queries';
import type { OfficerTest } from '../../facts/comparisons/officer-prices';
import { jsonList, type Reader } from '../../reader';
import type { findings } from '../projection';
import { deductNewBills } from './billed-again';
import { movesMoney, type FollowedPosting, type PostingNote } from './documents';
import { judgeGain, type Surroundings } from './judge';

export interface GainRequest {
  readonly period: ReviewPeriod;
  readonly now: Instant;
  readonly firmIds: readonly string[];
  readonly isOfFirm: OfficerTest;
  readonly mostPostings?: number;
}

/** An interest still counts for so many days after its end, so that ending it first hides nothing. */
const afterInterestDays = 365;

function isInPeriod(period: ReviewPeriod, { since, datedAt, at }: FollowedPosting): boolean {
  const { start, end } = toReviewBounds(period);
  return [datedAt, at].some((time) => start <= time && time < end) || period.lateSequences?.includes(since) === true;
}

/**
 * Reads the postings of these parties (`own`), all postings of the joint actions that credited them (`related`), and
 * the `payouts` to anybody. `isComplete` is false if one of the lists reached its limit.
 */
async function readPostings(reader: Reader<typeof findings>, request: GainRequest, partyIds: readonly string[]) {
  const { period, mostPostings = mostOutflows } = request;
  const { start, end } = toReviewBounds(period);
  const isKnown = sql`(min(document ->> 'at', document ->> 'datedAt') < ${end} OR ${isLate(period, 'since')})`;
  let isComplete = true;
  async function read(condition: RawBuilder<unknown>, limit = mostPostings) {
    const found = await reader.find('postings', {}, sql`AND ${condition} AND ${isKnown} LIMIT ${limit}`);
    isComplete &&= found.length < limit;
    return found;
  }
  const isOwn = sql`"partyId" IN ${jsonList(partyIds)}`;
  // An earlier gain matters only if the money for it was given up since the period's start.
  const actionsWithLoss = reader.from('postings').select('actionId').where('lostAt', '>=', start);
  const own = [
    ...(await read(sql`${isOwn} AND "latestAt" < ${start} AND "actionId" IN ${actionsWithLoss}`)),
    ...(await read(sql`${isOwn} AND "latestAt" >= ${start}`)),
  ];
  const credits = own.filter((posting) => posting.gained > 0 && !movesMoney(posting));
  const actionIds = uniq(compact(credits.map(({ actionId }) => actionId)));
  const related = await read(sql`"actionId" IN ${jsonList(actionIds)}`, 3 * mostPostings);
  const payouts = await read(sql`"isPayout" = 1 AND "latestAt" >= ${start}`);
  return { own, related, payouts, isComplete };
}

export async function listPostingNotes(reader: Reader<typeof findings>, request: GainRequest) {
  const { period, now, firmIds, isOfFirm } = request;
  const interests = groupBy(await reader.find('interests'), ({ partyId }) => partyId);
  const findInterests = ({ partyId, at }: FollowedPosting) =>
    interests.get(partyId)?.filter(({ endedAt }) => !endedAt || at < daysAfter(endedAt, afterInterestDays)) ?? [];
  function isOfOfficer(posting: FollowedPosting): boolean {
    const { partyId: enterprise, book, actionId = book, datedAt: at, at: enteredAt } = posting;
    return findInterests(posting).length > 0 || isOfFirm({ enterprise, book, actionId, at, enteredAt });
  }
  const { own, related, payouts, isComplete } = await readPostings(reader, request, [...firmIds, ...interests.keys()]);
  const byAction = groupBy(related, ({ actionId = '' }) => actionId);
  const reversals = groupBy(own, ({ undoes = '' }) => undoes);
  // A reversal is a gain only as far as the same decision did not bill that party again.
  const gains = deductNewBills(own).filter((posting) => posting.gained > 0 && isOfOfficer(posting));
  const gainNotes = gains.flatMap((gain) =>
    noteGain(gain, reversals.get(gain.id) ?? [], period, {
      related: byAction.get(gain.actionId ?? '') ?? [gain],
      isOfOfficer,
      isOwnDecision: findInterests(gain).some(({ personId }) => gain.personIds.includes(personId)),
      asOf: period.periodEndsAt ? earliest(momentBefore(period.periodEndsAt), now) : now,
    }),
  );
  return {
    notes: [...gainNotes, ...payouts.filter((payout) => isInPeriod(period, payout)).map(notePayout)],
    interests,
    isComplete,
  };
}

/**
 * Returns the note on a gain, less its reversals. If the bill that should have paid for it was written off, that
 * write-off gets a note with the same mark, since it may be in a later year's review.
 */
function noteGain(
  posting: FollowedPosting,
  reversals: readonly FollowedPosting[],
  period: ReviewPeriod,
  surroundings: Surroundings,
): PostingNote[] {
  const { since, datedAt, partyId, amount, gained } = posting;
  const minor = Math.max(0, gained - Math.abs(sumAmounts(reversals)));
  // `backing` is the proof: MONEY, a PAPER or only the officers' WORD. `detail` is the mark, and `loss` the write-off.
  const { backing, detail, loss } = judgeGain(posting, surroundings);
  const note = { since, datedAt, amount: money(gained, amount.currency), detail: minor > 0 ? detail : undefined };
  const notes = isInPeriod(period, posting) ? [{ ...note, gain: { partyId, backing, minor } }] : [];
  if (!loss || loss.datedAt < toReviewBounds(period).start) return notes;
  return [...notes, { ...note, ...loss, amount: money(loss.minor, amount.currency) }];
}

/**
 * Marks a payout that needs a paper and has none. It needs one if it names no receiver, or went to a supplier in cash.
 * Otherwise the bank's statement names the supplier, or the member sees the payout on its own account.
 */
function notePayout(payout: FollowedPosting): PostingNote {
  const { partyId, book, accounts, hasPaper, hasInvoice } = payout;
  const isCash = accounts.includes('cash');
  const hasReceiver = partyId !== book;
  const needsPaper = !hasReceiver || (isCash && partyId.startsWith('supplier_'));
  const isUnproven = needsPaper && !hasPaper && !hasInvoice;
  const isNeverRoutine = isCash && !(hasPaper && hasReceiver);
  return { ...payout, isNeverRoutine, detail: isUnproven ? { mark: 'NO_PAPER' } : undefined };
}
