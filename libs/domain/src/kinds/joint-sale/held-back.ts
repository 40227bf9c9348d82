// Keeps a sharing that is not final from crediting more than the buyer has paid, if a grade's members share all its lots.
//
// Ana was credited the 260 that the buyer paid for her lot. Once Ben's lot of that grade is sent, half of the 260 are
// Ben's. But Ana keeps her credit until the final sharing, so the 130 that she has too much are held back from Ben.
import { sortBy, sumBy, uniq } from 'es-toolkit';
import { allocate, Decimal, money, type EnterpriseId, type Money } from '@jointly/kernel';
import { creditedTo, type Sale } from './state';

interface Result {
  /** The member's share of what the buyer has paid, before costs. */
  readonly proceeds: Money;
  /** All that the member is credited once this sharing is done, advances included. */
  readonly due: Money;
}

/** What each member keeps in any case, in minor units. That is its credit so far, unless a correction lowers it. */
type LeastDues = ReadonlyMap<EnterpriseId, number>;

/** A member, with what it keeps above its share, and what it would get beyond its least due. Both are minor units. */
interface Member {
  readonly id: EnterpriseId;
  readonly grades: readonly string[];
  readonly excess: number;
  newCredit: number;
}

function listMembers(sale: Sale, results: ReadonlyMap<EnterpriseId, Result>, leastDues: LeastDues): Member[] {
  const deliveries = Map.groupBy(sale.deliveries.values(), ({ enterpriseId }) => enterpriseId);
  return [...results].map(([id, { proceeds, due }]) => {
    const { advances } = creditedTo(sale, id);
    const grades = uniq((deliveries.get(id) ?? []).map(({ grade }) => grade)).toSorted();
    const excess = due.minor - Math.max(proceeds.minor, advances.minor);
    return { id, grades, excess, newCredit: due.minor - (leastDues.get(id) ?? 0) };
  });
}

/** Takes up to this amount off the members' new credits, in proportion. Returns what it took. */
function lowerNewCredits({ saleId, currency }: Sale, members: readonly Member[], minor: number): number {
  const gainers = members.filter(({ newCredit }) => newCredit > 0);
  const available = sumBy(gainers, ({ newCredit }) => newCredit);
  const taken = Math.min(minor, available);
  if (taken === 0) return 0;
  const weights = gainers.map(({ id, newCredit }) => ({ id, weight: new Decimal(newCredit) }));
  const parts = allocate(money(taken, currency), weights, { action: saleId, line: 'held back' });
  for (const gainer of gainers) gainer.newCredit -= parts.get(gainer.id)?.minor ?? 0;
  return taken;
}

/**
 * Holds an amount back from the members of these grades. One of them may have got its share already, as what it keeps
 * in another grade. The rest is then held back in that grade.
 */
function holdBackInGrades(sale: Sale, members: readonly Member[], grades: ReadonlySet<string>, minor: number): void {
  const sharers = members.filter((member) => member.grades.some((grade) => grades.has(grade)));
  const rest = minor - lowerNewCredits(sale, sharers, minor);
  const linkedGrades = new Set(sharers.flatMap((member) => member.grades));
  if (rest > 0 && linkedGrades.size > grades.size) holdBackInGrades(sale, members, linkedGrades, rest);
}

/** Lowers the new credits of a grade's members by what others of that grade keep above their share. */
export function holdBackUncovered<R extends Result>(
  sale: Sale,
  results: ReadonlyMap<EnterpriseId, R>,
  leastDues: LeastDues,
): ReadonlyMap<EnterpriseId, R> {
  const members = listMembers(sale, results, leastDues);
  const keepers = members.filter(({ excess }) => excess > 0);
  // Members with one grade come first, since fewer others can cover what they keep.
  const inTurn = sortBy(keepers, [({ grades }) => grades.length]);
  for (const alike of Map.groupBy(inTurn, ({ grades }) => JSON.stringify(grades)).values()) {
    const keptGrades = new Set(alike.flatMap(({ grades }) => grades));
    const keptAmount = sumBy(alike, ({ excess }) => excess);
    holdBackInGrades(sale, members, keptGrades, keptAmount);
  }
  const dues = new Map(members.map(({ id, newCredit }) => [id, (leastDues.get(id) ?? 0) + newCredit]));
  return new Map([...results].map(([id, result]) => [id, { ...result, due: money(dues.get(id) ?? 0, sale.currency) }]));
}

/** What a member would be credited by now if nobody kept more than its share of a grade, in minor units. */
export function findEvenCredit(sale: Sale, id: EnterpriseId): number {
  const { share, inAll, advances } = creditedTo(sale, id);
  if (!share || sale.terms.rejectsBorneBy !== 'GRADE') return inAll.minor;
  const missing = share.proceeds.minor - share.costs.minor - share.due.minor;
  return Math.max(inAll.minor + missing, Math.min(advances.minor, inAll.minor));
}
