// Suggests how to split a row of a bank statement that pays for several parties. For example, one transfer of 70.00 has
// the payment references of two members, who owe 30.00 and 40.00. It is then split into these two amounts.
//
// Some parts of a row may be in the books already. `rest` is the amount that is not, in minor units.
import { Type } from '@sinclair/typebox';
import { difference, sumBy, uniq, uniqBy } from 'es-toolkit';
import { idSchema } from '@jointly/domain';
import { described, currencyDigits, groupBy, idsOf, money, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument, itemShape } from '@jointly/read-models';
import type { ComparedList } from './compare-list';
import { listBillsOnDay, type Book } from './members-rows';

export const rowPartShape = defineDocument('BankRowPart', 'What a row of a bank statement may pay for one party.', {
  partyId: described(idSchema, 'The member or supplier.'),
  amount: nullable(moneySchema, 'Its share of `rest`. Null if the open bills do not show it.'),
  items: described(Type.Array(itemShape), 'Its open bills whose payment references the row has.'),
});

type Row = ComparedList['rows'][number];

/** What one party of a row is asked to pay, in minor units. */
interface Payable {
  readonly partyId: string;
  readonly amounts: readonly number[];
}

/**
 * Divides `rest` among the parties. Each gets the sum of its bills, if these sums add up to `rest`. Otherwise each gets
 * an equal share, if each has a bill of just that amount. If neither fits, the result is empty.
 */
function findShares(rest: number, payables: readonly Payable[]): number[] {
  if (payables.length === 1) return [rest];
  const totals = payables.map(({ amounts }) => sumBy(amounts, (minor) => minor));
  if (!totals.includes(0) && sumBy(totals, (minor) => minor) === rest) return totals;
  const share = rest / payables.length;
  return payables.every(({ amounts }) => amounts.includes(share)) ? payables.map(() => share) : [];
}

/** If a row has the payment references of several parties, it is theirs. Otherwise the names in its text count too. */
function listParties({ referred, partyIds }: Row): readonly string[] {
  const referredIds = uniq(referred.map(({ partyId }) => partyId));
  return referredIds.length > 1 ? referredIds : partyIds;
}

/** Returns a function that lists the parts of a row that are still to enter. A row of one party has none. */
export function partSuggester({ known, parts, list: { currency } }: ComparedList, book: Book) {
  const itemsByParty = groupBy(known.items, ({ partyId }) => partyId);
  const billsByReference = groupBy(known.bills, ({ paymentReference }) => paymentReference);
  return (row: Row, rest: number) => {
    const partyIds = listParties(row);
    if (partyIds.length < 2 || rest === 0) return [];
    const recordedPartyIds = (parts.get(row) ?? []).flatMap((part) => part.partyIds);
    // A reference names all bills of a debt that was corrected (`debtBillIds`).
    const referredBillIds = row.referred
      .flatMap(({ paymentReference }) => billsByReference.get(paymentReference) ?? [])
      .flatMap(({ id, debtBillIds = [id] }) => debtBillIds);
    const payables = difference(partyIds, recordedPartyIds).map((partyId) => {
      const openItems = (itemsByParty.get(partyId) ?? []).filter(({ direction }) => direction === row.direction);
      const billsOnDay = listBillsOnDay(row, partyId, book);
      const referredBills = uniqBy([...billsOnDay, ...openItems], ({ id }) => id).filter(({ id }) =>
        referredBillIds.includes(id),
      );
      // A party that owed nothing on the row's day may have paid in advance. It is not asked to pay an item that
      // `isSetAside`, such as a disputed one.
      const askedBills = billsOnDay.length > 0 ? billsOnDay : openItems.filter(({ isSetAside }) => !isSetAside);
      const bills = referredBills.length > 0 ? referredBills : askedBills;
      const amounts = bills.map(({ open }) => Math.round(Number(open) * 10 ** currencyDigits(currency)));
      return { partyId, amounts, itemIds: idsOf(referredBills) };
    });
    const shares = findShares(rest, payables);
    return payables.map(({ partyId, itemIds }, index) => {
      const share = shares[index];
      return { partyId, itemIds, amount: share ? money(share, currency) : null };
    });
  };
}
