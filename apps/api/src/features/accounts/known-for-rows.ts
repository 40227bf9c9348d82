// Collects what an association knows about the payments on a bank statement.
import { sortBy, uniqBy } from 'es-toolkit';
import { makeMemberReference } from '@jointly/domain';
import { addMoney, formatMoney, idsOf, ifSet, indexBy } from '@jointly/kernel';
import { wholeList, type ItemDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { recurringWords, referencesIn, type BankRow, type Known } from '@jointly/bank-statements';
import { loadKnownParties } from './known-parties';
import { isLaterInstalment } from './later-instalments';

/** Debts of the association to a supplier or a member. Other items in a party's favour are payments and corrections. */
const owedKinds: readonly ItemDocument['kind'][] = ['INVOICE', 'CREDIT', 'ADVANCED', 'OPENING'];

/**
 * Loads what the statement's rows are matched against.
 * @param earlierEntries the book's earlier entries, from which payers are remembered
 */
export async function readKnownForRows(
  models: ReadModels,
  rows: readonly BankRow[],
  earlierEntries: readonly ItemDocument[],
  book?: string,
): Promise<Known> {
  // `book: null` is the association's own book.
  const { entries } = await models.accounts.items(wholeList, { open: true, book: book ?? null });
  const owedItems = entries.filter(({ inFavourOf, kind }) => inFavourOf === 'ASSOCIATION' || owedKinds.includes(kind));
  const namedBills = await models.accounts.billsReferredTo(rows.flatMap(referencesIn), book);
  const billsOfNamedDebts = indexBy(await models.accounts.billsOfDebts(idsOf(namedBills)), 'id');
  // A payment with a debt's reference also pays what was written off of it.
  const writtenOffBills = [...billsOfNamedDebts.values()].filter(({ writtenOff }) => writtenOff.minor > 0);
  const payableItems = sortBy(
    uniqBy([...owedItems, ...writtenOffBills], ({ id }) => id),
    ['since'],
  );
  // An entry has the status ENTERED until a second person approves it.
  const waiting = await models.accounts.items(wholeList, { status: 'ENTERED', book: book ?? null });
  const idsWithWaitingEntry = new Set(
    waiting.entries.flatMap(({ settlesId, furtherBillIds }) => [settlesId, ...furtherBillIds]),
  );
  const laterInstalmentIds = new Set(idsOf(payableItems.filter((item) => isLaterInstalment(item, models.clock.now()))));
  return {
    items: payableItems.map(({ id, partyId, inFavourOf, open, writtenOff, disputeId }) => ({
      id,
      partyId,
      open: formatMoney(billsOfNamedDebts.has(id) ? addMoney(open, writtenOff) : open),
      direction: inFavourOf === 'ASSOCIATION' ? 'IN' : 'OUT',
      // An item is set aside if the member is not asked to pay it now.
      isSetAside: disputeId !== null || open.minor === 0 || idsWithWaitingEntry.has(id) || laterInstalmentIds.has(id),
    })),
    members: await loadMemberReferences(models, book),
    parties: await loadKnownParties(models),
    payments: earlierEntries.map(({ partyId, reference }) => ({ partyId, reference: models.name(reference) ?? '' })),
    bills: namedBills.map((bill) => ({
      ...bill,
      ...ifSet({ debtBillIds: billsOfNamedDebts.get(bill.id)?.debtBillIds }),
    })),
  };
}

/** The references of all enterprises in a book. That of a duplicate passes to the entry that it was joined to. */
export async function loadMemberReferences({ directory }: ReadModels, book?: string) {
  const { entries } = await directory.enterprises(wholeList);
  return entries.flatMap(({ id: partyId, duplicateIds = [] }) =>
    [partyId, ...duplicateIds].map((id) => ({ partyId, paymentReference: makeMemberReference(id, book) })),
  );
}

/** Returns a function that finds the category that was used last for a row's text, for money in the same direction. */
export function categoryFinder(earlierEntries: readonly ItemDocument[], models: ReadModels) {
  const toKey = (direction: string, words: string) => `${direction} ${words}`;
  const lastCategories = new Map<string, string>();
  for (const { categoryAccount, undoesId, amount, inFavourOf, reference } of earlierEntries) {
    if (!categoryAccount || undoesId || amount.minor <= 0) continue;
    const words = recurringWords(models.name(reference) ?? '');
    const direction = inFavourOf === 'PARTY' ? 'IN' : 'OUT';
    if (words) lastCategories.set(toKey(direction, words), categoryAccount);
  }
  return ({ direction, text }: BankRow) => lastCategories.get(toKey(direction, recurringWords(text))) ?? null;
}
