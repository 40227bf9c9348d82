// Law 7. It reads the double entries in the log and the accounts' own items, and nothing of the review's code.
import { sumBy } from 'es-toolkit';
import type { AccountEvent, Posting } from '@jointly/domain';
import { indexBy, sumMinor, type RecordedEvent } from '@jointly/kernel';
import {
  AccountQueries,
  accounts,
  completeReview,
  FindingQueries,
  findings,
  type ReviewLine,
} from '@jointly/read-models';
import { listItems, type AccountItem } from '../books';
import { withReadModels } from '../figures';
import { yearEndsAt } from '../founding';
import type { SimulatedWorld } from '../simulated-world';
import { requireSame, requireThat, type Law } from './law';

const credited = ({ lines }: Posting, names: RegExp): number =>
  -sumMinor(lines.filter(({ account }) => names.test(account)));

const moneyPaid = (posting: Posting): number => credited(posting, /^(bank|cash|mobile)$/);

/** What a party owes less without having paid it, or else what the book loses. */
function valueGivenUp(posting: Posting): number {
  const { kind, party, undoes, itemId, action } = posting;
  // Exception: a supplier's bill is a debt, and leaves when it is paid. So is a debt of an opening list.
  const isDebt = kind === 'OBLIGATION' && !undoes && (party.kind !== 'MEMBER' || action?.kind === 'openingList');
  // Exception: a member owes the instalments in place of its loan.
  if (isDebt || itemId.endsWith('_loan') || moneyPaid(posting) > 0) return 0;
  if (kind !== 'TRANSFER') return Math.max(0, credited(posting, /^party:/) + moneyPaid(posting));
  // A transfer by hand between the reserve and the losses, and the rest of an opening list, lose nothing.
  return action && action.kind !== 'openingList' ? Math.max(0, -credited(posting, /^(loss$|reserve|cost:)/)) : 0;
}

/** Each posting with the number of the first event about its item, by which the review knows it. */
function listNumberedPostings({ log }: SimulatedWorld) {
  const entered = new Map<string, number>();
  return (log as RecordedEvent<AccountEvent>[]).flatMap((event, place) => {
    if (event.type === 'ItemEntered') entered.set(event.data.itemId, place + 1);
    return event.type === 'ItemPosted' ? { ...event.data, since: entered.get(event.data.itemId) ?? place + 1 } : [];
  });
}

/** The review of all time, and those before and after the year's end. */
const readReviews = (world: SimulatedWorld) =>
  withReadModels(world, [accounts, findings], async (open) => {
    const books = new AccountQueries(open(accounts));
    const entered = new FindingQueries(open(findings));
    const read = async (period: Parameters<AccountQueries['outflows']>[0]) => {
      const { outflows, books: cashBooks } = await books.outflows(period);
      return { cashBooks, lines: completeReview({ outflows, entries: await entered.review(period, () => null) }) };
    };
    return [
      await read({ periodStartsAt: null, periodEndsAt: null }),
      await read({ periodStartsAt: null, periodEndsAt: yearEndsAt }),
      await read({ periodStartsAt: yearEndsAt, periodEndsAt: null }),
    ] as const;
  });

type Items = ReadonlyMap<string, AccountItem>;

/** Whether a reversal takes back another reversal. */
const restores = (undoes: string | undefined, items: Items): boolean => items.get(undoes ?? '')?.undoes !== undefined;

function checkPosting(posting: Posting, line: ReviewLine | undefined, items: Items): void {
  const { itemId, kind, undoes, party, action, lines } = posting;
  const item = items.get(itemId);
  const subject = `The posting ${itemId} ${JSON.stringify(lines)}`;
  const leavesAnAccount = lines.some(({ account, minor }) => /^(bank|cash|mobile)$/.test(account) && minor < 0);
  const givenUp = valueGivenUp(posting);
  if (!leavesAnAccount && givenUp === 0) return;
  requireThat(line !== undefined, `${subject} is not in the review.`);
  // What was reversed has not left. Money that a reversal takes out had come in by mistake.
  const left = item?.left ?? 0;
  const moneyOut = undoes || action?.kind === 'openingList' ? 0 : Math.min(Math.max(0, moneyPaid(posting)), left);
  requireSame(subject, { moneyOut: line?.moneyOut }, { moneyOut });
  // Exception: what restores an earlier line counts in that line.
  if (!restores(undoes, items)) requireSame(subject, { givenUp: line?.givenUp }, { givenUp: Math.min(givenUp, left) });
  const paysBills = kind === 'PAYMENT' && party.kind !== 'MEMBER' && item?.open === 0;
  requireThat(line?.routine !== 'APPROVED_BILL' || paysBills, `${subject} is routine, and pays no supplier's bill.`);
}

export const allIsListed: Law = {
  title: 'Law 7, all that leaves is listed',
  async check({ play: { world } }) {
    const reviews = await readReviews(world);
    const lineAt = indexBy(reviews[0].lines, 'since');
    const items = indexBy(listItems(world), 'itemId');
    for (const posting of listNumberedPostings(world)) checkPosting(posting, lineAt.get(posting.since), items);
    for (const { lines, cashBooks } of reviews)
      for (const { book, moneyOut } of cashBooks) {
        const listed = sumBy(lines, (line) => (line.book === book ? line.moneyOut : 0));
        requireSame(`The review of the book ${book ?? 'of the association'}`, { moneyOut: listed }, { moneyOut });
      }
  },
};
