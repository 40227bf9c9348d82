// Finds payments that may have been entered on the wrong member's account. The text of such a payment on the bank
// statement names another member, either by name or by the payment reference of one of that member's bills.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk, flatMapAsync, uniq } from 'es-toolkit';
import { partyFinderAmong, significantWords, type KnownParty } from '@jointly/bank-statements';
import { makePaymentReference } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { findPaymentReferences, groupBy } from '@jointly/kernel';
import type { CheckedPayment } from '@jointly/read-models';
import { loadMemberReferences } from '../accounts/known-for-rows';
import { loadKnownParties } from '../accounts/known-parties';

/** A payment with its text from the bank statement. If somebody corrected the text, the bank's original is used. */
interface Payment {
  readonly item: CheckedPayment;
  readonly text: string;
  /** The payment references in the text, if the money came in. */
  readonly references: readonly string[];
}

/** Whether the party owns the payment's account, or is recorded as its payer, such as a guarantor. */
const isExpectedPayer = ({ item }: Payment, partyId: string): boolean =>
  partyId === item.partyId || partyId === item.payerId;

/** Other requests are answered after this many payments. */
const paymentsBetweenPauses = 1_000;

function readText(item: CheckedPayment, models: ReadModels): Payment {
  const text = models.name(item.correctedFrom ?? item.reference) ?? '';
  const isMoneyIn = item.inFavourOf === 'PARTY';
  return { item, text, references: isMoneyIn ? findPaymentReferences(text) : [] };
}

/** Returns a map from the id of each misdirected payment to the id of the other member that its text names. */
export async function findMisdirected(items: readonly CheckedPayment[], models: ReadModels) {
  const namedMembers = new Map<string, string>();
  if (items.length === 0) return namedMembers;
  const findOtherMember = createNameChecker(await loadKnownParties(models));
  for (const batch of chunk(items, paymentsBetweenPauses)) {
    await nextTurn();
    const payments = batch.map((item) => readText(item, models));
    const findOwners = await loadOwnerFinder(payments, models);
    for (const payment of payments) {
      const owners = findOwners(payment);
      // The number of a bill is surer than a name, since a relative may pay from their own account.
      const namedId = owners[0] ?? findOtherMember(payment);
      const namesOwnBill = owners.some((id) => isExpectedPayer(payment, id));
      if (namedId && !namesOwnBill) namedMembers.set(payment.item.id, namedId);
    }
  }
  return namedMembers;
}

/**
 * Returns a function that finds the other member that a payment's text names. One word of a longer name is not enough,
 * since "Seed order" does not name "Addis Seed Growers".
 */
function createNameChecker(parties: readonly KnownParty[]): (payment: Payment) => string | undefined {
  const findNamedParties = partyFinderAmong({ parties, payments: [], items: [], bills: [] });
  const partiesById = groupBy(parties, ({ id }) => id);
  const isNamedClearly = (id: string, text: string) => {
    const textWords = new Set(significantWords(text));
    return (partiesById.get(id) ?? []).some(({ name }) => {
      const words = significantWords(name);
      const wordsInText = words.filter((word) => textWords.has(word));
      const wordsNeeded = Math.min(2, words.length);
      return words.length > 0 && wordsInText.length >= wordsNeeded;
    });
  };
  return (payment) => {
    const namedIds = findNamedParties(payment.text);
    if (namedIds.some((id) => isExpectedPayer(payment, id))) return undefined;
    return namedIds.find((id) => id.startsWith('enterprise_') && isNamedClearly(id, payment.text));
  };
}

/** Whether the text has the payment reference of the very bill that the payment settles. */
const paysNamedBill = ({ item, references }: Payment): boolean =>
  references.length > 0 && item.settlesId !== null && references.includes(makePaymentReference(item.settlesId));

/** Returns a function that finds the parties that a payment names by their own references, or by those of their bills. */
async function loadOwnerFinder(payments: readonly Payment[], models: ReadModels) {
  const doubtfulPayments = payments.filter((payment) => payment.references.length > 0 && !paysNamedBill(payment));
  const references = doubtfulPayments.flatMap((payment) => payment.references);
  const books = uniq(doubtfulPayments.map(({ item }) => item.bookId ?? undefined));
  const bills = await flatMapAsync(books, (book) => models.accounts.billsReferredTo(references, book));
  const members = await flatMapAsync(books, (book) => loadMemberReferences(models, book));
  const byReference = groupBy([...bills, ...members], ({ paymentReference }) => paymentReference);
  return (payment: Payment): string[] => {
    if (paysNamedBill(payment)) return [payment.item.partyId];
    const namedBills = payment.references.flatMap((reference) => byReference.get(reference) ?? []);
    return namedBills.map(({ partyId }) => partyId);
  };
}
