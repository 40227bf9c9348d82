// Documents that follow an invoice without a new billing: its replacement, and the credit note for a dispute's decision.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, described, moneySchema, partId, refusals, type Policy } from '@jointly/kernel';
import { mayKeepBooks, type AssociationLookups } from '../authority';
import { withAssociation } from '../framework/lookups';
import { idSchema, objectSchema } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import { ofMember, type InvoiceBookEvent } from './events';
import { numbering, numbersOfAction, withLog, type InvoiceNumbers, type LogLookups } from './numbers';

export const invoiceRefusals = {
  INVOICE_REPLACED: ['This invoice was replaced already. Open the new one.', 'invoiceId', 'REFRESH'],
} as const;
const refusal = refusals(invoiceRefusals);

const replacement = objectSchema({
  ...ofMember,
  invoiceId: described(idSchema, 'The invoice, as `memberInvoices` lists it.'),
});
type Replacement = Static<typeof replacement>;

const replacementId = ({ invoiceId }: Replacement): string => partId('billing', invoiceId, 'replacement');

const isNotReplaced: Policy<Replacement, InvoiceNumbers, unknown> = ({ data }, { billings }) =>
  billings.has(replacementId(data)) ? refusal('INVOICE_REPLACED') : undefined;

export const ReplaceMemberInvoice = defineCommand<
  Replacement,
  InvoiceNumbers,
  AssociationLookups & LogLookups,
  InvoiceBookEvent
>({
  type: 'ReplaceMemberInvoice',
  description:
    'A treasurer or coordinator replaces a member’s invoice, so that it states the present details of both parties. A credit note cancels it, and the new one gets a new number. What the member owes stays the same. One person is enough: no amount or debtor changes, and issued invoices stay on record.',
  input: replacement,
  stream: numbersOfAction,
  lookups: (command) => ({ ...withAssociation(command), ...withLog(command) }),
  policies: [...mayKeepBooks, isNotReplaced],
  decide: ({ data }, numbers, known) => {
    const billingId = replacementId(data);
    return accept<InvoiceBookEvent>(
      { type: 'MemberInvoiceReplaced', data: { ...data, billingId } },
      numbering({ action: data.action, billingId, count: 2 }, numbers, known),
    );
  },
});

const change = objectSchema({ ...ofMember, itemId: idSchema, undoes: idSchema, amount: moneySchema });

/** Does nothing if the item has its document, or if the joint action has issued no invoices. */
export const InvoiceDecision = defineCommand<Static<typeof change>, InvoiceNumbers, LogLookups, InvoiceBookEvent>({
  type: 'InvoiceDecision',
  description: 'The system issues a credit note for what a decision on a dispute takes off a bill, or the opposite.',
  input: change,
  stream: numbersOfAction,
  lookups: withLog,
  policies: [systemOnly],
  decide: ({ data: { amount: total, ...data }, now }, numbers, known) => {
    const billingId = partId('billing', data.itemId, data.enterpriseId);
    if (numbers.billings.has(billingId) || !numbers.actions.has(data.action.id)) return accept();
    const lines = [{ kind: 'DECISION' as const, minor: total.minor }];
    const memberInvoice = { billingId, deliveredAt: now, dueAt: now, lines, taxes: [], total };
    return accept<InvoiceBookEvent>(
      { type: 'DecisionInvoiced', data: { ...data, memberInvoice } },
      numbering({ action: data.action, billingId, count: 1 }, numbers, known),
    );
  },
});
