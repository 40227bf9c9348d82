// Tries a member's payments on a copy of its account, so that people see what they will do before they are approved.
// For example, a payment of 150 may settle a bill of 100, recover 30 that were written off, and leave a credit of 20.
import { sortBy, sumBy, uniq } from 'es-toolkit';
import { ifSet, money, systemActor, type Instant, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { ActiveAssociation } from '../../party-states/association/state';
import { postEntry } from '../rules/confirmed-items';
import { listDebtsOnDay } from '../rules/members-payments';
import { Postings } from '../rules/postings';
import { isMembersPayment, type Entered, type Item, type OpenAccount } from '../state/account';
import { getMatches, totalCredit } from '../state/balances';
import { itemsWithLoss } from '../state/items';
import { listPaidBills } from './paid-bills';
import { reversalRefusal } from './replacing';

export interface PaymentEffect {
  /** The bills that the payment settles, wholly or in part. */
  readonly itemIds: readonly string[];
  readonly itemCount: number;
  /** By how much the amounts that are written off fall. */
  readonly recovered: Money;
  /** By how much the member's credit rises. */
  readonly credit: Money;
  /**
   * The part of `credit` that comes from other credits. They had settled these bills after the payment's day, and
   * become free because the payment takes their place.
   */
  readonly freed: Money;
}

/** A payment with evidence that nobody has entered yet. */
interface NewPayment {
  readonly minor: number;
  readonly paidAt: Instant;
  readonly reference: string;
  readonly billIds: readonly string[];
}

const sumLosses = ({ items }: OpenAccount): number => sumBy(itemsWithLoss(items), ({ lost }) => lost);

/** Each payment takes longer to try than the one before, so only this many are tried on one account. */
const mostTried = 100;

export class PaymentTrial {
  /** The effects of the payments that wait for approval, by their ids. They are tried first, by their days. */
  readonly waiting = new Map<string, PaymentEffect>();
  private triedCount = 0;

  constructor(
    private account: OpenAccount,
    private readonly association: ActiveAssociation,
    private readonly now: Instant,
  ) {
    const entries = [...account.entered.values()].filter((entry) => isMembersPayment(account, entry));
    for (const entry of sortBy(entries, ['paidAt', 'itemId'])) {
      // A correction can't be approved any more if the payment that it replaces can no longer be reversed.
      const isOutdated = entry.replaces && !entry.movedFrom && reversalRefusal(this.account, entry.replaces);
      if (!isOutdated && !this.isFull) this.waiting.set(entry.itemId, this.post(entry));
    }
  }

  get isFull(): boolean {
    return this.triedCount >= mostTried;
  }

  /** Lists the undisputed debts that were open on a day, each with what was `open` of it then. */
  listOpenOn(paidAt: Instant): Item[] {
    return listDebtsOnDay(this.account, paidAt, this.now);
  }

  /** Tries one more payment, after all that were tried before. */
  add({ minor, paidAt, reference, billIds }: NewPayment): PaymentEffect {
    const { items, entered, currency } = this.account;
    const [obligationId, ...furtherObligationIds] = billIds;
    const naming = { direction: 'IN', reference, furtherObligationIds, ...ifSet({ obligationId }) } as const;
    const [meantFor, ...alsoFor] = listPaidBills(this.account, naming);
    const payment = { itemId: `trial${items.size}`, kind: 'PAYMENT', amount: money(-minor, currency), paidAt } as const;
    const entry = { ...payment, ...ifSet({ meantFor }), alsoFor, enteredBy: systemActor };
    this.account = { ...this.account, entered: entered.set(entry.itemId, entry) };
    return this.post(entry);
  }

  private post(entry: Entered): PaymentEffect {
    this.triedCount += 1;
    const before = this.account;
    const postings = new Postings(before, this.now);
    postEntry(postings, entry, this.association.rules.smallDifferenceLimit, this.association.timeZone);
    const { account } = postings;
    this.account = account;
    const matches = getMatches(account, entry.itemId).filter(({ minor }) => minor > 0);
    const toMoney = (minor: number) => money(Math.max(0, minor), account.currency);
    const itemIds = uniq(matches.map(({ debit }) => debit)).filter(
      (id) => getOrThrow(account.items, id).kind !== 'WRITE_OFF',
    );
    const credit = totalCredit(account) - totalCredit(before);
    return {
      itemIds,
      itemCount: itemIds.length,
      recovered: toMoney(sumLosses(before) - sumLosses(account)),
      credit: toMoney(credit),
      // If the credit rises by 30 and nothing of the payment is unused (`open`), all 30 were freed.
      freed: toMoney(credit - getOrThrow(account.items, entry.itemId).open),
    };
  }
}
