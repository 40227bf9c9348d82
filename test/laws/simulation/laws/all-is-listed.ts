// Law 7. Each posting by which money leaves or a claim is given up must be a line of the auditor's review.
// Entering a supplier's bill or a debt of an opening list is neither: its money leaves when it is paid.
// Each posting that lowers the debt of an officer's firm or pays it must be shown as its gain. Here, all parties count
// as such firms. Cash that leaves without a receiver is never a routine payment.
// The expected amounts come from the double entries in the log and the accounts' items, not from the review's code.
import { sumBy, uniq } from 'es-toolkit';
import type { AccountEvent, Posting } from '@jointly/domain';
import { indexBy, sumMinor, type RecordedEvent } from '@jointly/kernel';
import {
  AccountQueries,
  accounts,
  addPostingNotes,
  completeReview,
  FindingQueries,
  findings,
  type ReviewLine,
} from '@jointly/read-models';
import { listItems, type AccountItem } from '../books';
import { withReadModels } from '../figures';
import type { SimulatedWorld } from '../simulated-world';
import { requireSame, requireThat, type Law } from './law';

const moneyAccounts = /^(bank(:.+)?|cash|mobile)$/;
const partyAccounts = /^party:/;
/** A cost is no loss as far as the same transfer brings income. */
const lossAccounts = /^(loss$|reserve|cost:|income:|use:)/;

/** Adds up what a posting credits to the matching accounts. A debit counts below zero. */
const sumCredited = ({ lines }: Posting, names: RegExp): number =>
  -sumMinor(lines.filter(({ account }) => names.test(account)));

const sumMoneyPaidOut = (posting: Posting): number => sumCredited(posting, moneyAccounts);

type Items = ReadonlyMap<string, AccountItem>;

const loanSuffix = '_loan';

/** Adds up the instalments that a member owes in place of the loan that this item settles. */
function sumInstalments(settlementId: string, items: Items): number {
  const instalmentId = new RegExp(`^${settlementId.slice(0, -loanSuffix.length)}_[1-9]\\d*$`);
  return sumMinor([...items.values()].filter(({ itemId }) => instalmentId.test(itemId)));
}

const billsMember = ({ kind, party, amount }: Posting): boolean =>
  kind === 'OBLIGATION' && party.kind === 'MEMBER' && amount.minor > 0;

/** Calculates by how much a party's debt falls without a payment. For a transfer, it calculates what the book loses. */
function calculateValueGivenUp(posting: Posting, items: Items): number {
  const { kind, party, undoes, itemId, action } = posting;
  const isDebt = kind === 'OBLIGATION' && !undoes && (party.kind !== 'MEMBER' || action?.kind === 'openingList');
  if (isDebt || billsMember(posting) || sumMoneyPaidOut(posting) > 0) return 0;
  if (itemId.endsWith(loanSuffix)) return sumCredited(posting, partyAccounts) - sumInstalments(itemId, items);
  if (kind !== 'TRANSFER') return Math.max(0, sumCredited(posting, partyAccounts) + sumMoneyPaidOut(posting));
  // A transfer by hand between the reserve and the losses, and the rest of an opening list, lose nothing.
  if (!action || action.kind === 'openingList') return 0;
  // Nor does the tax that is taken out of a machine's income or costs.
  if (action.kind === 'sharedAsset' && posting.against === 'tax') return 0;
  return Math.max(0, -sumCredited(posting, lossAccounts));
}

/** Lists the postings. `since` is the number of the first event about the item, by which the review identifies it. */
function listNumberedPostings({ log }: SimulatedWorld) {
  const entered = new Map<string, number>();
  return (log as RecordedEvent<AccountEvent>[]).flatMap((event, index) => {
    if (event.type === 'ItemEntered') entered.set(event.data.itemId, index + 1);
    const { correlationId } = event.metadata;
    return event.type === 'ItemPosted'
      ? { ...event.data, correlationId, since: entered.get(event.data.itemId) ?? index + 1 }
      : [];
  });
}

/** Reads three reviews: of all time, of the time before the year's end, and of the time after it. */
const readReviews = (world: SimulatedWorld) =>
  withReadModels(world, [accounts, findings], async (open) => {
    const books = new AccountQueries(open(accounts));
    const entered = new FindingQueries(open(findings));
    const firmIds = uniq(
      JSON.stringify(world.log.map(({ data }) => data)).match(/(enterprise|supplier)_[\w-]+/g) ?? [],
    );
    const read = async (period: Parameters<AccountQueries['outflows']>[0]) => {
      const { outflows, books: cashBooks } = await books.outflows(period);
      const lines = completeReview({ outflows, entries: await entered.review(period, () => null) });
      const { notes } = await entered.postingNotes({ period, now: world.now, firmIds, isOfFirm: () => true });
      return { cashBooks, ...addPostingNotes(lines, notes) };
    };
    return [
      await read({ periodStartsAt: null, periodEndsAt: null }),
      await read({ periodStartsAt: null, periodEndsAt: world.yearEndsAt }),
      await read({ periodStartsAt: world.yearEndsAt, periodEndsAt: null }),
    ] as const;
  });

const isOutflow = (posting: Posting, items: Items): boolean =>
  posting.lines.some(({ account, minor }) => moneyAccounts.test(account) && minor < 0) ||
  calculateValueGivenUp(posting, items) !== 0;

/** Lists the item that this one reverses, the item that that one reverses, and so on. */
function listUndoneIds(itemId: string, items: Items): string[] {
  const undoneId = items.get(itemId)?.undoes;
  return undoneId === undefined ? [] : [undoneId, ...listUndoneIds(undoneId, items)];
}

function checkOutflow(posting: Posting, line: ReviewLine | undefined, items: Items, outflowIds: Set<string>): void {
  const { itemId, kind, undoes, party, action, lines } = posting;
  const item = items.get(itemId);
  const subject = `The posting ${itemId} ${JSON.stringify(lines)}`;
  requireThat(line !== undefined, `${subject} is not in the review.`);
  // What was reversed has not left. Money that a reversal takes out had come in by mistake.
  const left = item?.left ?? 0;
  const paidOut = Math.min(Math.max(0, sumMoneyPaidOut(posting)), left);
  const moneyOut = undoes || action?.kind === 'openingList' ? 0 : paidOut;
  requireSame(subject, { moneyOut: line?.moneyOut }, { moneyOut });
  // Nothing counts twice. What a posting restores is part of what is left of the earlier line, and is checked there.
  const changesEarlierLine = listUndoneIds(itemId, items).some((id) => outflowIds.has(id));
  const countedHere = changesEarlierLine ? 0 : Math.min(calculateValueGivenUp(posting, items), left);
  requireSame(subject, { givenUp: line?.givenUp }, { givenUp: countedHere });
  const isCashToNobody = party.kind === 'BOOK' && sumCredited(posting, /^cash$/) > 0;
  requireThat(line?.routine !== 'APPROVED_BILL' || !isCashToNobody, `${subject} is routine, and pays cash to nobody.`);
  const paysBills = kind === 'PAYMENT' && party.kind !== 'MEMBER' && item?.open === 0;
  requireThat(line?.routine !== 'APPROVED_BILL' || paysBills, `${subject} is routine, and pays no supplier's bill.`);
}

const benefitsParty = (posting: Posting): boolean =>
  posting.party.kind !== 'BOOK' &&
  (sumCredited(posting, partyAccounts) > 0 || (sumMoneyPaidOut(posting) > 0 && !posting.undoes));

type NumberedPosting = ReturnType<typeof listNumberedPostings>[number];

/** A bill that is taken back is a gain only beyond what the same command bills the party anew. */
const sumBilledAnew = (reversal: NumberedPosting, postings: readonly NumberedPosting[]): number =>
  sumBy(postings, ({ correlationId, party, undoes, amount, lines }) => {
    const isOfCommand = correlationId === reversal.correlationId && party.id === reversal.party.id;
    const isBill = !undoes && amount.minor > 0 && !lines.some(({ account }) => moneyAccounts.test(account));
    return isOfCommand && isBill ? amount.minor : 0;
  });

/** The two periods together must show each gain too. */
function checkGains(
  postings: ReturnType<typeof listNumberedPostings>,
  [whole, ...periods]: Awaited<ReturnType<typeof readReviews>>,
): void {
  const undoneIds = new Set(postings.map(({ undoes }) => undoes));
  for (const gains of [whole.gains, periods.flatMap((period) => period.gains)]) {
    const shown = indexBy(gains, 'since');
    for (const posting of postings.filter(benefitsParty)) {
      const subject = `The posting ${posting.itemId} ${JSON.stringify(posting.lines)}`;
      const leastGain = sumCredited(posting, partyAccounts) - (posting.undoes ? sumBilledAnew(posting, postings) : 0);
      if (posting.undoes && leastGain <= 0) continue;
      const gain = shown.get(posting.since)?.gain;
      requireThat(gain !== undefined, `${subject} is not shown as a gain.`);
      const isWhole = (gain?.minor ?? 0) >= leastGain;
      requireThat(isWhole || undoneIds.has(posting.itemId), `${subject} is shown as a gain of only ${gain?.minor}.`);
    }
  }
}

export const allIsListed: Law = {
  title: 'Law 7, all that leaves is listed',
  async check({ play: { world } }) {
    const reviews = await readReviews(world);
    const [reviewOfAllTime] = reviews;
    const linesByEventNumber = indexBy(reviewOfAllTime.lines, 'since');
    const items = indexBy(listItems(world), 'itemId');
    const postings = listNumberedPostings(world);
    const outflows = postings.filter((posting) => isOutflow(posting, items));
    // A credit note for a supplier's written-off invoice takes back a gain, and so has a line too.
    const losses = postings.filter((posting) => sumCredited(posting, /^loss$/) < 0);
    const outflowIds = new Set([...outflows, ...losses].map(({ itemId }) => itemId));
    for (const posting of outflows) checkOutflow(posting, linesByEventNumber.get(posting.since), items, outflowIds);
    for (const { since, itemId } of postings.filter(billsMember))
      requireThat(!linesByEventNumber.get(since)?.givenUp, `The bill ${itemId} counts as given up.`);
    checkGains(postings, reviews);
    for (const { lines, cashBooks } of reviews)
      for (const { book, moneyOut } of cashBooks) {
        const listed = sumBy(lines, (line) => (line.book === book ? line.moneyOut : 0));
        requireSame(`The review of the book ${book ?? 'of the association'}`, { moneyOut: listed }, { moneyOut });
      }
  },
};
