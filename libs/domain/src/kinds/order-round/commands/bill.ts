// A treasurer bills the members of an order round for the goods that they took, and bills them again after a
// correction. Most rules here make sure that two people have seen every quantity and price that is billed.
import { Type } from '@sinclair/typebox';
import { accept, optional } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, getRules } from '../../../authority';
import type { AccountLookups } from '../../../accounts/lookups';
import { idSchema, listSchema } from '../../../framework/schemas';
import { bookOf, ownAccountStream } from '../../../framework/streams';
import { acceptanceEvents, acceptsAllFigures, mostFiguresAtOnce } from '../extras/accepting';
import { getRoundArticles } from '../extras/articles';
import { refusal } from '../refusals';
import { requireReceipt } from '../required-parts';
import { billingEvents } from '../rules/billing';
import { awaitsInvoice } from '../rules/invoice';
import { exceedsAgreed } from '../rules/invoice-approval';
import { noInvoiceWaits } from './invoice-rules';
import { identifyBilling, lookUpBook } from './own-book';
import { isNotBusy, isReceived, roundCommand, withRound, type RoundLookups, type RoundRule } from './round-command';

const hasUnbilledChanges: RoundRule = ({ isUnbilled }) => (isUnbilled ? undefined : refusal('NOTHING_TO_BILL'));

const billingFields = {
  isBeforeInvoice: optional(
    Type.Boolean(),
    'True to bill at the agreed prices although the supplier has not invoiced yet. The biller must not have recorded the receipt.',
  ),
  accepts: optional(
    listSchema(idSchema, mostFiguresAtOnce),
    'The `key` of each of the `figuresToAccept`: prices that are not on the list, and goods taken beyond what arrived. The biller must not have recorded them.',
  ),
};

/**
 * Requires the supplier's invoice, since whoever records it is a second witness of what arrived. To bill without an
 * invoice, the biller has to be that witness, and so must not have recorded the receipt.
 */
const hasInvoice: RoundRule<{ readonly isBeforeInvoice?: boolean }> = (round, { actor, data }, known) => {
  if (!awaitsInvoice(round, getRoundArticles(round, known))) return undefined;
  const wasBilledWithoutInvoice = round.billing?.awaited !== undefined;
  const mayBillWithoutInvoice = data.isBeforeInvoice || round.hasLateGoods || wasBilledWithoutInvoice;
  if (!mayBillWithoutInvoice) return refusal('INVOICE_MISSING');
  return requireReceipt(round).recordedBy === actor ? refusal('SAME_PERSON') : undefined;
};

/**
 * Refuses the billing if the invoices ask for more than the received goods are worth at agreed prices, unless a second
 * person approved that. This is checked again here, since the receipt may have been corrected after the last invoice.
 */
const isInvoicedAsAgreed: RoundRule = (round, { actor }, known) => {
  const { invoiceTolerance } = getRules(known.association);
  if (!exceedsAgreed(round, getRoundArticles(round, known), invoiceTolerance)) return undefined;
  // Credit notes are skipped. They have the id of their invoice in `credits`.
  const lastInvoice = round.invoices.findLast(({ owed }) => !owed.credits);
  if (lastInvoice?.approval !== 'GIVEN') return refusal('INVOICE_ABOVE_RECEIPT');
  // The invoice's approver did not see a later count of the goods. So the person who counted again must not bill.
  const hasRecounted = round.receipt?.isRecounted && round.receipt.recordedBy === actor;
  return hasRecounted ? refusal('SAME_PERSON') : undefined;
};

/** The person who bills must not have recorded any of the hand-outs or empties that are billed now. */
const recordedNoHandOut: RoundRule = ({ handOuts, empties }, { actor }) => {
  const hasEntryByActor = (entries: typeof empties) => entries?.some((lines) => lines.some(({ by }) => by === actor));
  return hasEntryByActor(handOuts) || hasEntryByActor(empties) ? refusal('SAME_PERSON') : undefined;
};

export const BillRound = roundCommand<RoundLookups & AccountLookups, typeof billingFields>({
  type: 'BillRound',
  description:
    'A treasurer who recorded none of the hand-outs bills the members for what they took. After a correction, only members whose invoice changed get the difference. It takes two people.',
  fields: billingFields,
  lookups: withRound,
  lookupsOf: ({ roundId }, association) => ({ account: ownAccountStream(association, bookOf(roundId)) }),
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: [
    isReceived,
    isNotBusy,
    hasUnbilledChanges,
    noInvoiceWaits,
    hasInvoice,
    isInvoicedAsAgreed,
    recordedNoHandOut,
    acceptsAllFigures,
  ],
  decide: (command, round, known) => {
    const book = lookUpBook(command, round, known);
    return accept(
      ...acceptanceEvents(round, command, known),
      ...billingEvents(round, getRoundArticles(round, known), book, identifyBilling(command, known)),
    );
  },
});
