// A payer quotes a payment reference, which is eight digits that identify a member or a bill. Banks put it in many
// fields of a statement, such as an "end-to-end id". Most of the time these fields hold only codes that nobody wants to
// read. So they are no part of a row's text, and are only searched for payment references.
import { findPaymentReferences } from '@jointly/kernel';
import type { BankRow } from './list';

/** Finds the payment references in a bank's text, which may have zeros in front of them. */
export const findReferences = (text: string): string[] =>
  findPaymentReferences(text.replace(/(?<!\d)0{2,}(?=[1-9]\d{7}(?!\d))/g, ' '));

/** Two groups of an IBAN can look like a reference. */
const spacedIban = /\b[A-Z]{2}\d\d( [A-Z\d]{4}){3,}/g;

/** Dates such as 20270118 or 31012027 begin so, and no reference does. */
const startOfDate = /^([0-2]|3[01])/;

/** Returns the field `otherReferences` of a row, if these further fields of its booking have any. */
export function readOtherReferences(fields: readonly string[]): Pick<BankRow, 'otherReferences'> {
  const otherReferences = fields
    .filter((field) => /\d\d/.test(field))
    .flatMap((field) => findReferences(field.replace(spacedIban, ' ')))
    .filter((reference) => !startOfDate.test(reference));
  return otherReferences.length > 0 ? { otherReferences } : {};
}
