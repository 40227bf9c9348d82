// Calculates what members owe each other after some of them paid a supplier for the group, outside the association's
// books. A share is owed once its member has confirmed it. Amounts are in minor units.
//
// Example: A paid 90 for A, B and C. B has confirmed and repaid 10, so its `share` is 30, and 20 are `open`. C has not
// answered, so its 30 are `unconfirmed`, and nothing is open.
import { partition } from 'es-toolkit';
import { getOrAdd, money, type EnterpriseId, type Money } from '@jointly/kernel';
import { isPartConfirmed, type AnsweredPart } from '../../joint-action/record-confirmation';
import type { RecordShare } from './shares';
import type { RecordStatement } from './statement';

interface Pair {
  readonly debtorId: EnterpriseId;
  readonly creditorId: EnterpriseId;
}

/** All that the creditor has marked as received from the debtor for one record. */
export interface Repayment extends Pair {
  readonly total: Money;
  /** What the creditor no longer expects. */
  readonly givenUp?: Money;
}

export interface MemberDebt extends Pair {
  /** The part of the debtor's share that the creditor paid, as far as it is confirmed or repaid. */
  readonly share: number;
  /** The rest of that part. The debtor has not agreed to it. */
  readonly unconfirmed: number;
  readonly repaid: number;
  /** What the creditor gave up, as far as it has not arrived after all. */
  readonly givenUp: number;
  /** What is left to pay. It includes what the debtor has received too much. */
  readonly open: number;
}

export interface AgreedDebts {
  /** What was confirmed before the last correction or objection, by `keyOfPair`. */
  readonly agreedDebts?: Readonly<Record<string, number>>;
}

/** A version of the record, with who paid (`paidBy`) and each member's share and answer (`parts`). */
interface PaidVersion extends Pick<RecordStatement, 'settlement' | 'splitBy' | 'isRepaid' | 'isRefunded'>, AgreedDebts {
  readonly paidBy?: readonly { readonly enterpriseId: EnterpriseId; readonly amount: Money }[];
  readonly parts: readonly (Pick<RecordShare, 'enterpriseId' | 'amount' | 'tax'> & AnsweredPart)[];
}

export const keyOfPair = ({ debtorId, creditorId }: Pair): string => `${debtorId}/${creditorId}`;

const reverse = ({ debtorId, creditorId }: Pair): Pair => ({ debtorId: creditorId, creditorId: debtorId });

/**
 * Says who owes whom. What a payer paid covers its own share first. The other shares go to the payers in the order of
 * the rows. If A paid 50 and B 40 for three shares of 30, C owes A 20 and B 10. Answers only decide how much of that is
 * `agreed`, so nobody's answer changes whom another member owes.
 */
function* assignToPayers(version: PaidVersion | undefined) {
  if (version?.settlement !== 'OUTSIDE' || !version.paidBy || version.isRepaid) return;
  const { paidBy, parts, agreedDebts } = version;
  const credits = new Map<EnterpriseId, number>();
  const creditOf = (member: EnterpriseId) => credits.get(member) ?? 0;
  const addCredit = (member: EnterpriseId, minor: number) => credits.set(member, creditOf(member) + minor);
  for (const { enterpriseId, amount } of paidBy) addCredit(enterpriseId, amount.minor);
  for (const { enterpriseId, amount, tax } of parts) addCredit(enterpriseId, -amount.minor - tax.minor);
  for (const part of parts) {
    const { enterpriseId: debtorId } = part;
    for (const { enterpriseId: creditorId } of paidBy) {
      const minor = Math.min(-creditOf(debtorId), creditOf(creditorId));
      if (minor <= 0) continue;
      addCredit(debtorId, minor);
      addCredit(creditorId, -minor);
      const agreed = isPartConfirmed(part) ? minor : (agreedDebts?.[keyOfPair({ debtorId, creditorId })] ?? 0);
      yield { debtorId, creditorId, minor, agreed: Math.min(minor, agreed) };
    }
  }
}

/**
 * Stores what is confirmed so far, before an answer or a correction. A confirmed debt may have offset another. So its
 * debtor can't end it alone, by objecting or by not confirming a higher share.
 */
export function keepAgreedDebts(version: PaidVersion | undefined): AgreedDebts {
  const entries = [...assignToPayers(version)].map((debt) => [keyOfPair(debt), debt.agreed] as const);
  return entries.length > 0 ? { agreedDebts: Object.fromEntries(entries) } : {};
}

/** Who has confirmed a debt that still stands, be it repaid or not. */
export const listConfirmedDebtors = (version: PaidVersion): EnterpriseId[] =>
  [...assignToPayers(version)].filter(({ agreed }) => agreed > 0).map(({ debtorId }) => debtorId);

/** Who is asked to confirm: everybody in a split, and otherwise those who have to repay a payer. */
export const listAskedMembers = (version: PaidVersion): EnterpriseId[] =>
  version.splitBy && !version.isRefunded
    ? version.parts.map(({ enterpriseId }) => enterpriseId)
    : [...assignToPayers(version)].map(({ debtorId }) => debtorId);

/**
 * Lists the debts of one record. Repayments stay when it is corrected. If B repaid 30 and its share falls to 25, the
 * payer owes B 5.
 */
export function listMemberDebts(version: PaidVersion | undefined, repayments: readonly Repayment[] = []): MemberDebt[] {
  const debts = new Map<string, Pair & typeof noDebt>();
  const debtOf = (pair: Pair) => getOrAdd(debts, keyOfPair(pair), () => ({ ...pair, ...noDebt }));
  for (const { total, givenUp, ...pair } of repayments) {
    Object.assign(debtOf(pair), { repaid: total.minor, givenUp: givenUp?.minor ?? 0 });
    // This adds an empty debt in the other direction, which gets what was repaid too much.
    debtOf(reverse(pair));
  }
  for (const { minor, agreed, ...pair } of assignToPayers(version)) {
    const debt = debtOf(pair);
    // A missing confirmation must not make the payer owe a repayment back.
    const kept = Math.max(0, debt.repaid - debtOf(reverse(pair)).repaid);
    debt.share = Math.max(agreed, Math.min(minor, kept + debt.givenUp));
    debt.unconfirmed = minor - debt.share;
  }
  const restOf = (pair: Pair) => debtOf(pair).share - debtOf(pair).repaid;
  return [...debts.values()]
    .map((debt) => {
      const unpaid = Math.max(0, restOf(debt) - restOf(reverse(debt)));
      const givenUp = Math.min(debt.givenUp, unpaid);
      return { ...debt, givenUp, open: unpaid - givenUp };
    })
    .filter(hasDebtAmounts);
}

export const noDebt = { share: 0, unconfirmed: 0, repaid: 0, givenUp: 0, open: 0 };

export const hasDebtAmounts = ({ share, unconfirmed, repaid, givenUp, open }: MemberDebt): boolean =>
  share + unconfirmed + repaid + givenUp + open > 0;

export const findMemberDebt = (debts: readonly MemberDebt[], debtorId: EnterpriseId, creditorId: EnterpriseId) =>
  debts.find((debt) => debt.debtorId === debtorId && debt.creditorId === creditorId) ?? noDebt;

/** A mark replaces the earlier one of the same two members: either what was repaid, or what was given up. */
export function withRepayment(
  repayments: readonly Repayment[] = [],
  { debtorId, enterpriseId, total }: Omit<Repayment, 'creditorId'> & { readonly enterpriseId: EnterpriseId },
  field: 'total' | 'givenUp' = 'total',
): Repayment[] {
  const pair = { debtorId, creditorId: enterpriseId };
  const [[earlier], others] = partition(repayments, (repayment) => keyOfPair(repayment) === keyOfPair(pair));
  const marked: Repayment = { ...pair, total: money(0, total.currency), ...earlier, [field]: total };
  return marked.total.minor > 0 || marked.givenUp?.minor ? [...others, marked] : others;
}

/**
 * Offsets what two members owe each other in several records, in the order given. If B owes A 30 and A owes B 20, only
 * 10 stay open. So one payment settles both directions.
 */
export function offsetDebts<Debt extends MemberDebt>(debts: readonly Debt[]): (Debt & { readonly offset: number })[] {
  const counterclaims = new Map<string, { rest: number }>();
  const counterclaimOf = (pair: Pair) => getOrAdd(counterclaims, keyOfPair(pair), () => ({ rest: 0 }));
  for (const debt of debts) counterclaimOf(reverse(debt)).rest += debt.open;
  return debts.map((debt) => {
    const offset = Math.min(debt.open, counterclaimOf(debt).rest);
    counterclaimOf(debt).rest -= offset;
    return { ...debt, offset, open: debt.open - offset };
  });
}
