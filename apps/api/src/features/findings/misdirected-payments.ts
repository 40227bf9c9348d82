// Finds payments whose text names another member than the one on whose account they are.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, flatMapAsync, uniq } from 'es-toolkit';
import { partyFinderAmong, significantWords, type KnownParty } from '@jointly/bank-statements';
import { findPaymentReferences, makePaymentReference } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { groupBy } from '@jointly/kernel';
import type { CheckedPayment } from '@jointly/read-models';
import { loadKnownParties } from '../accounts/known-for-rows';

/** A payment with the text of its row. If somebody corrected the row, it is the text that the bank gave. */
interface Payment {
  readonly item: CheckedPayment;
  readonly text: string;
  /** The payment references in the text, if the money came in. */
  readonly references: readonly string[];
}

/** A guarantor may pay for a member. */
const isOwn = ({ item }: Payment, partyId: string): boolean => partyId === item.partyId || partyId === item.payerId;

/** Other requests are answered after this many payments. */
const paymentsInTurn = 1_000;

function readText(item: CheckedPayment, models: ReadModels): Payment {
  const text = models.name(item.correctedFrom ?? item.reference) ?? '';
  return { item, text, references: item.inFavourOf === 'PARTY' ? findPaymentReferences(text) : [] };
}

/** The other member that each text names, by the id of its payment. */
export async function findMisdirected(items: readonly CheckedPayment[], models: ReadModels) {
  const named = new Map<string, string>();
  if (items.length === 0) return named;
  const findOtherMember = nameChecker(await loadKnownParties(models));
  for (const some of chunk(items, paymentsInTurn)) {
    await nextTurn();
    const payments = some.map((item) => readText(item, models));
    const findOwners = await ownerFinder(payments, models);
    for (const payment of payments) {
      const owners = findOwners(payment);
      // The number of a bill is surer than a name, since a relative may pay from their own account.
      const namedId = owners[0] ?? findOtherMember(payment);
      if (namedId && !owners.some((id) => isOwn(payment, id))) named.set(payment.item.id, namedId);
    }
  }
  return named;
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

const paysNamedBill = ({ item, references }: Payment): boolean =>
  references.length > 0 && item.settlesId !== null && references.includes(makePaymentReference(item.settlesId));

/** Finds the parties whose bills a payment names by their payment references. */
async function ownerFinder(payments: readonly Payment[], { accounts }: ReadModels) {
  const doubtful = payments.filter((payment) => payment.references.length > 0 && !paysNamedBill(payment));
  const references = doubtful.flatMap((payment) => payment.references);
  const books = uniq(doubtful.map(({ item }) => item.bookId ?? undefined));
  const bills = await flatMapAsync(books, (book) => accounts.billsReferredTo(references, book));
  const byReference = groupBy(bills, ({ paymentReference }) => paymentReference);
  return (payment: Payment): string[] =>
    paysNamedBill(payment)
      ? [payment.item.partyId]
      : payment.references.flatMap((reference) => byReference.get(reference)?.map(({ partyId }) => partyId) ?? []);
}
