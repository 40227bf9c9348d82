// Keeps a sharing that is not final from crediting more than the buyer has paid, if a grade's members share all its lots.
//
// Ana was credited the 260 that the buyer paid for her lot. Once Ben's lot of that grade is sent, half of the 260 are
// Ben's. But Ana keeps her credit until the final sharing, so the 130 that she has too much are held back from Ben.
import { sumBy } from 'es-toolkit';
import { allocate, Decimal, money, subtractMoney, type EnterpriseId, type Money } from '@jointly/kernel';
import { creditedTo, type Sale } from './state';

interface Result {
  /** The member's share of what the buyer has paid, before costs. */
  readonly proceeds: Money;
  /** All that the member is credited once this sharing is done, advances included. */
  readonly due: Money;
}

/** Lists the members that delivered goods of a grade that one of these members delivered too. */
function listSharingGradeWith({ deliveries }: Sale, ids: readonly EnterpriseId[]): Set<EnterpriseId> {
  const all = [...deliveries.values()];
  const grades = new Set(all.filter(({ enterpriseId }) => ids.includes(enterpriseId)).map(({ grade }) => grade));
  return new Set(all.filter(({ grade }) => grades.has(grade)).map(({ enterpriseId }) => enterpriseId));
}

/** Lowers the new credits of a grade's members, in proportion, by what others of that grade keep above their share. */
export function holdBackUncovered<R extends Result>(
  sale: Sale,
  results: ReadonlyMap<EnterpriseId, R>,
): ReadonlyMap<EnterpriseId, R> {
  const members = [...results].map(([id, { proceeds, due }]) => {
    const { advances, inAll } = creditedTo(sale, id);
    return { id, excess: due.minor - Math.max(proceeds.minor, advances.minor), newCredit: due.minor - inAll.minor };
  });
  const keepers = members.filter(({ excess }) => excess > 0);
  const sharers = listSharingGradeWith(
    sale,
    keepers.map(({ id }) => id),
  );
  const gainers = members.filter(({ id, newCredit }) => newCredit > 0 && sharers.has(id));
  const total = Math.min(
    sumBy(keepers, ({ excess }) => excess),
    sumBy(gainers, ({ newCredit }) => newCredit),
  );
  if (total === 0) return results;
  const weights = gainers.map(({ id, newCredit }) => ({ id, weight: new Decimal(newCredit) }));
  const heldBack = allocate(money(total, sale.currency), weights, { action: sale.saleId, line: 'held back' });
  const lower = (id: EnterpriseId, { due }: R) => subtractMoney(due, heldBack.get(id) ?? money(0, sale.currency));
  return new Map([...results].map(([id, result]) => [id, { ...result, due: lower(id, result) }]));
}
