// A payment that the bank returned was never made, and its member could know that. So the diary is read as if the
// payment had never been entered.
import { paymentOfDifference } from '@jointly/domain';
import type { PlainAccount } from '@jointly/domain/testing';
import { sumMinor } from '@jointly/kernel';
import { listCredits } from '../../deeds/due-days';
import type { Diary, Item } from './diary';

/** The latest reversal that concerns a payment says whether the bank returned it. */
function listReturnedIds({ items }: PlainAccount): string[] {
  const findOriginalId = ({ itemId, undoes }: Item): string => (undoes ? findOriginalId(items.get(undoes)!) : itemId);
  const reversals = [...items.values()].filter(({ kind, undoes }) => kind === 'PAYMENT' && undoes);
  const latestReversals = new Map(reversals.map((reversal) => [findOriginalId(reversal), reversal]));
  return [...latestReversals].flatMap(([id, { isReturned }]) => (isReturned ? id : []));
}

/** Says up to which amount a bill loses what a payment settled. */
type Limit = (bill: Item) => number;

function withoutPayment(account: PlainAccount, paymentId: string, limit: Limit): PlainAccount {
  let { items, matches } = account;
  for (const [key, match] of account.matches) {
    if ((paymentOfDifference(match.credit) ?? match.credit) !== paymentId || match.minor <= 0) continue;
    const bill = items.get(match.debit)!;
    const reopenedBefore = bill.open - account.items.get(match.debit)!.open;
    const minor = Math.min(match.minor, limit(bill) - reopenedBefore);
    matches = matches.set(key, { ...match, minor: match.minor - minor });
    items = items.set(match.debit, { ...bill, open: bill.open + minor });
  }
  return { ...account, items, matches };
}

/**
 * An entry that the returned one had corrected was the same money, as far as both settled the same bills. If officers
 * have restored that entry since, they say that it was a payment of its own.
 */
function withoutReturned(diary: Diary, paymentId: string, limit: Limit = () => Infinity): Diary {
  const { account } = diary.find((page) => page.account.items.has(paymentId))!;
  const replacedId = account.items.get(`${paymentId}_0`)?.undoes;
  function sumSettled({ itemId }: Item): number {
    const bill = account.items.get(itemId);
    if (!bill) return 0;
    const credits = listCredits(account, bill).filter(({ credit }) => credit.itemId === paymentId);
    return Math.min(limit(bill), sumMinor(credits));
  }
  const pages = diary.map((page) => ({ ...page, account: withoutPayment(page.account, paymentId, limit) }));
  const isStillReplaced = replacedId !== undefined && diary.at(-1)!.account.items.get(replacedId)!.left === 0;
  return isStillReplaced ? withoutReturned(pages, replacedId, sumSettled) : pages;
}

export const withoutReturnedPayments = (diary: Diary): Diary =>
  listReturnedIds(diary.at(-1)!.account).reduce((pages, paymentId) => withoutReturned(pages, paymentId), diary);
