// What a treasurer enters of a supplier's invoice or credit note, and the amounts that follow from it.
import { described, money, optional, subtractMoney, type Money } from '@jointly/kernel';
import {
  amountSchema,
  idSchema,
  instantSchema,
  nameSchema,
  nonEmptyListSchema,
  type FieldValues,
} from '../../../../framework/schemas';
import { evidenceSchema } from '../../../../parts/evidence';
import { newInvoiceLineSchema, returnedField } from '../../events/schemas';
import { type AssociationRules } from '../../../../party-states/association/rules';
import { convertToPurchaseCurrency } from '../../rules/foreign-invoice';
import { findOutputTax, sumGrossOfLines, sumNetOfLines, withTotal } from '../../rules/tax';
import type { Purchase } from '../../state/purchase';

export const purchaseInvoiceFields = {
  supplierId: described(
    idSchema,
    'The supplier; "association" for the association’s own fee, which goes into its reserve.',
  ),
  number: described(nameSchema, 'The number that the supplier printed on it. A supplier uses each only once.'),
  credits: optional(idSchema, 'For a credit note: the invoice that it reduces.'),
  returned: returnedField,
  corrects: optional(
    idSchema,
    'An invoice or credit note that was entered wrongly. It is voided once this one counts, and members are billed again. Its dates stay unless new ones are given.',
  ),
  lines: described(
    nonEmptyListSchema(newInvoiceLineSchema, 50),
    'Its lines. If the awarded offer is in another currency, they can all be in that one, and count at the offer’s rate.',
  ),
  total: optional(
    amountSchema,
    'The invoice’s total with tax, if it rounds tax in another way than line by line. It can differ from the sum by the currency’s smallest unit for each taxed line.',
  ),
  invoicedAt: optional(instantSchema, 'The invoice’s date, on which it counts in the books. Absent for now.'),
  dueAt: optional(
    instantSchema,
    'When it is due. By default, as the supplier’s offer says or, if it says nothing, after the association’s usual payment period.',
  ),
  evidence: described(evidenceSchema, 'A photo or PDF of the supplier’s invoice.'),
};
export type InvoiceInput = FieldValues<typeof purchaseInvoiceFields>;

/** The lines and totals in the purchase's currency. Those of a credit note are negative. */
export function calculateRecordedAmounts(purchase: Purchase, input: InvoiceInput, rules: AssociationRules) {
  const data = convertToPurchaseCurrency(purchase, input);
  const isCreditNote = data.credits !== undefined;
  const sign = isCreditNote ? -1 : 1;
  const withSign = (amount: Money): Money => money(sign * amount.minor, amount.currency);
  const numberedLines = data.lines.map((line, index) => ({
    lineId: `line_${index + 1}`,
    ...line,
    amount: withSign(line.amount),
  }));
  const lines = data.total ? withTotal(numberedLines, withSign(data.total)) : numberedLines;
  const total = sumGrossOfLines(lines, purchase.currency);
  const tax = subtractMoney(total, sumNetOfLines(lines, purchase.currency));
  // An association that adds tax to its members' charges gets the tax on its invoices back.
  const getsTaxBack = findOutputTax(purchase, rules) !== undefined;
  const recovered = getsTaxBack && tax.minor !== 0 && { recovered: tax };
  const foreignAmountField = data.foreignAmount && { foreignAmount: withSign(data.foreignAmount) };
  return { lines, total, ...recovered, ...foreignAmountField };
}
