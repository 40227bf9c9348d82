// Finds payments whose text names another member than the one on whose account they are.
import { uniq } from 'es-toolkit';
import { partyFinderAmong, significantWords, type KnownParty } from '@jointly/bank-statements';
import { findPaymentReferences, makePaymentReference } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { groupBy } from '@jointly/kernel';
import type { ItemDocument, MisdirectedPayment } from '@jointly/read-models';
import { loadKnownParties } from '../accounts/known-for-rows';

/** A payment with the text of its row. If somebody corrected the row, it is the text that the bank gave. */
interface Payment {
  readonly item: ItemDocument;
  readonly text: string;
}

/** A guarantor may pay for a member. */
const isOwn = ({ item }: Payment, partyId: string): boolean => partyId === item.partyId || partyId === item.payerId;

export async function findMisdirected(
  items: readonly ItemDocument[],
  models: ReadModels,
): Promise<MisdirectedPayment[]> {
  if (items.length === 0) return [];
  const payments = items.map((item) => ({ item, text: models.name(item.correctedFrom ?? item.reference) ?? '' }));
  const findOtherMember = nameChecker(await loadKnownParties(models));
  const findOwners = await ownerFinder(payments, models);
  const findNamedId = (payment: Payment) => {
    const owners = findOwners(payment);
    // The number of a bill is surer than a name, since a relative may pay from their own account.
    if (owners.length === 0) return findOtherMember(payment);
    return owners.some((id) => isOwn(payment, id)) ? undefined : owners[0];
  };
  return payments.flatMap((payment) => {
    const namedId = findNamedId(payment);
    return namedId ? { ...payment.item, namedId } : [];
  });
}

/** One word of a longer name is not enough, since "Seed order" does not name "Addis Seed Growers". */
function nameChecker(parties: readonly KnownParty[]): (payment: Payment) => string | undefined {
  const findNamed = partyFinderAmong({ parties, payments: [], items: [], bills: [] });
  const names = groupBy(parties, ({ id }) => id);
  const isNamedClearly = (id: string, text: string) => {
    const textWords = new Set(significantWords(text));
    return (names.get(id) ?? []).some(({ name }) => {
      const words = significantWords(name);
      return words.length > 0 && words.filter((word) => textWords.has(word)).length >= Math.min(2, words.length);
    });
  };
  return (payment) => {
    const named = findNamed(payment.text);
    if (named.some((id) => isOwn(payment, id))) return undefined;
    return named.find((id) => id.startsWith('enterprise_') && isNamedClearly(id, payment.text));
  };
}

/** Finds the parties whose bills a payment names by their payment references. */
async function ownerFinder(payments: readonly Payment[], { accounts }: ReadModels) {
  const referencesIn = ({ item, text }: Payment) => (item.inFavourOf === 'PARTY' ? findPaymentReferences(text) : []);
  const paysNamedBill = (payment: Payment) =>
    payment.item.settlesId !== null && referencesIn(payment).includes(makePaymentReference(payment.item.settlesId));
  // The bills of a book are read only if a payment names another bill than the one that it pays.
  const doubtful = payments.filter((payment) => referencesIn(payment).length > 0 && !paysNamedBill(payment));
  const books = uniq(doubtful.map(({ item }) => item.bookId ?? undefined));
  const bills = (await Promise.all(books.map((book) => accounts.bills(book)))).flat();
  const byReference = groupBy(bills, ({ id }) => makePaymentReference(id));
  return (payment: Payment): string[] =>
    paysNamedBill(payment)
      ? [payment.item.partyId]
      : referencesIn(payment).flatMap((one) => byReference.get(one)?.map(({ partyId }) => partyId) ?? []);
}
