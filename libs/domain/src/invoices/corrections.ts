// Two commands that issue documents after a member got an invoice. One replaces the invoice. The other issues a credit
// note or a further invoice when the decision on a dispute changes the bill. Documents that are numbered together form
// a "billing". The ids of these billings are derived from the input, so no billing can be issued twice.
import {
  accept,
  daysAfter,
  described,
  ifSet,
  inputRefusal,
  moneySchema,
  optional,
  orThrow,
  partId,
  refusals,
  streamId,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { isPrepayment } from '../accounts/state/item-ids';
import { getRules, mayKeepBooks, type AssociationLookups } from '../authority';
import { withAssociation } from '../framework/lookups';
import { idSchema, type FieldValues, optionalFlag } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import { billedAmounts, buildDecisionContent, type TaxedAction } from './decision-lines';
import { incomeField, ofMember, type InvoiceBookEvent } from './events';
import { buildNumberingEvent, withLog, numbersCommand, type InvoiceNumbers, type LogLookups } from './numbers';

export const invoiceRefusals = {
  INVOICE_REPLACED: ['This invoice was replaced already. Open the new one.', 'invoiceId', 'REFRESH'],
} as const;
const refusal = refusals(invoiceRefusals);

const replacementFields = {
  action: ofMember.action,
  enterpriseId: optional(ofMember.enterpriseId),
  buyerId: optional(idSchema, 'The buyer of a sale, in place of a member.'),
  invoiceId: described(idSchema, 'The invoice, as `memberInvoices` lists it.'),
};
type Replacement = FieldValues<typeof replacementFields>;
type ReplacementRule = Policy<Replacement, InvoiceNumbers, AssociationLookups & LogLookups>;

const replacementId = ({ invoiceId }: Replacement): string => partId('billing', invoiceId, 'replacement');

const namesRecipient: ReplacementRule = ({ data: { enterpriseId, buyerId } }) =>
  (enterpriseId ?? buyerId) ? undefined : inputRefusal('enterpriseId', 'must be given unless `buyerId` is');

const isNotReplaced: ReplacementRule = ({ data }, { billings }) =>
  billings.has(replacementId(data)) ? refusal('INVOICE_REPLACED') : undefined;

export const ReplaceMemberInvoice = numbersCommand({
  type: 'ReplaceMemberInvoice',
  description:
    'A treasurer or coordinator replaces the invoice of a member or a buyer, so that it states the present title, name of the goods and details of both parties. A credit note cancels it, and the new one gets a new number. What is owed stays the same. One person is enough: no amount or debtor changes, and issued invoices stay on record.',
  fields: replacementFields,
  lookups: (command) => ({ ...withAssociation(command), ...withLog(command) }),
  rules: [...mayKeepBooks, namesRecipient, isNotReplaced],
  decide: ({ data: { enterpriseId, buyerId, ...data } }, numbers, known) => {
    const billingId = replacementId(data);
    return accept<InvoiceBookEvent>(
      enterpriseId
        ? { type: 'MemberInvoiceReplaced', data: { ...data, enterpriseId, billingId } }
        : { type: 'SaleInvoiceReplaced', data: { ...data, buyerId: orThrow(buyerId, 'the buyer'), billingId } },
      // The credit note and the new invoice each get a number.
      buildNumberingEvent({ action: data.action, billingId, count: 2 }, numbers, known),
    );
  },
});

type DecisionLookups = AssociationLookups & LogLookups & { readonly action: StreamState<TaxedAction> };

/**
 * `itemId` is the posting that the decision made on the member's account, and `undoes` is the item that it changed.
 * The command does nothing if the posting has a document already, or if the joint action was billed without invoices.
 */
export const InvoiceDecision = numbersCommand({
  type: 'InvoiceDecision',
  description: 'The system issues a credit note for what a decision on a dispute takes off a bill, or the opposite.',
  fields: {
    ...ofMember,
    itemId: idSchema,
    undoes: idSchema,
    amount: moneySchema,
    lowersIncrease: optionalFlag(),
    isOnlyIfTaxed: optionalFlag(),
    ...incomeField,
  },
  lookups: (command) => ({
    ...withAssociation(command),
    ...withLog(command),
    action: streamId(command.data.action.kind, command.association, command.data.action.id),
  }),
  rules: [systemOnly],
  decide: (
    { data: { amount: total, lowersIncrease, isOnlyIfTaxed, income, ...data }, now },
    numbers,
    known: DecisionLookups,
  ) => {
    const billingId = partId('billing', data.itemId, data.enterpriseId);
    // A prepayment has no invoice yet. Its later invoice will ignore the decision, so the decision needs a document.
    const hasInvoices = numbers.actions.has(data.action.id) || isPrepayment(data.undoes);
    if (numbers.billings.has(billingId) || !hasInvoices) return accept();
    const rules = getRules(known.association);
    // The total is split among the tax rates of the changed item: an earlier decision's document, or else the bill.
    // With `lowersIncrease`, the dispute was only about a later increase of the bill, whose own rates then apply.
    const amountsByTaxRate =
      numbers.decisions.get(data.undoes) ?? billedAmounts(known.action.state, data, rules, lowersIncrease);
    const isTaxed = amountsByTaxRate.some(({ taxRate }) => taxRate !== undefined);
    if (isOnlyIfTaxed && amountsByTaxRate.length === 0) return accept();
    const dueAt = total.minor > 0 ? daysAfter(now, rules.paymentDueDays) : now;
    const memberInvoice = {
      billingId,
      deliveredAt: now,
      dueAt,
      ...buildDecisionContent(total, amountsByTaxRate),
      total,
    };
    return accept<InvoiceBookEvent>(
      { type: 'DecisionInvoiced', data: { ...data, ...(isTaxed && ifSet({ income })), memberInvoice } },
      buildNumberingEvent({ action: data.action, billingId, count: 1 }, numbers, known),
    );
  },
});
