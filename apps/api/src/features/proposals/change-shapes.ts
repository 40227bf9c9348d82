// A proposal is an entry that waits for a second person's approval. The API shows it as a list of changed fields, each
// with its old and its new values. This file declares these GraphQL types and converts the domain's changes into them.
import { Type, type Static } from '@sinclair/typebox';
import {
  idSchema,
  instantSchema,
  unitPriceSchema,
  valueTypeSchema,
  type FieldChange,
  type TypedValue,
} from '@jointly/domain';
import { described, moneySchema, optional, quantitySchema } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';

const label = described(Type.String(), 'The field in English words, for clients that have no label of their own.');

export const valueShape = defineDocument(
  'ChangeValue',
  'An old or a new value. Its type says which field contains it.',
  {
    field: described(Type.String(), 'Its name. It differs from the change’s if the value is one part of a row.'),
    label,
    type: described(valueTypeSchema, 'Says which of the other fields holds the value.'),
    text: optional(Type.String(), 'A text, a code, a number or a name. Null for a text that was erased.'),
    at: optional(instantSchema, 'A point in time.'),
    money: optional(moneySchema, 'An amount.'),
    unitPrice: optional(unitPriceSchema, 'The value if `type` is UNIT_PRICE. Otherwise null.'),
    isBeforeTax: optional(Type.Boolean(), 'True for a proposed maximum price to which the association adds tax.'),
    quantity: optional(quantitySchema, 'The value if `type` is QUANTITY. Otherwise null.'),
    subjectId: optional(idSchema, 'A person, a party or another thing. Null if the viewer may not see it.'),
  },
);
type ChangeValue = Static<typeof valueShape>;

export const changeShape = defineDocument('ProposalChange', 'A field that takes effect if a proposal is approved.', {
  field: described(
    Type.String(),
    'Its name, such as "costLimit" or "scope.end". A list of rows, such as the lines of an invoice, has one change for each row.',
  ),
  label,
  before: described(
    Type.Array(valueShape),
    'The value that it replaces. Empty if there is none, and once the proposal is decided.',
  ),
  after: described(
    Type.Array(valueShape),
    'The new value. Several for a list or a row. Empty if the old value is removed.',
  ),
});
type ProposalChange = Static<typeof changeShape>;

/** "maximumLandedUnitPrice" → "Maximum landed unit price", "supplierId" → "Supplier". */
export function fieldLabel(field: string): string {
  const withoutId = field.replace(/Id(s?)$/, '$1');
  // A capital or a dot begins a new word.
  const words = withoutId.replace(/[A-Z.]/g, (start) => (start === '.' ? ' ' : ` ${start.toLowerCase()}`));
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** The field of a `ChangeValue` that holds a figure or a time. Other values are in `text`. */
const fieldOfType: Readonly<Record<string, string>> = {
  TIME: 'at',
  MONEY: 'money',
  UNIT_PRICE: 'unitPrice',
  QUANTITY: 'quantity',
};

/** What is shown of a value that is neither a figure nor a time. */
export interface ValueContent extends Partial<Pick<ChangeValue, 'type' | 'subjectId'>> {
  readonly text: string | null | undefined;
}

type ToContent = (value: TypedValue) => ValueContent | undefined;

/**
 * Converts values into the API's type `ChangeValue`. A figure or a time is passed on as it is. Any other value gets its
 * text from `toContent`, and is left out if `toContent` returns undefined.
 */
export function showValues(values: readonly TypedValue[], toContent: ToContent, toLabel = fieldLabel): ChangeValue[] {
  const shownValues: object[] = [];
  for (const typedValue of values) {
    const { field, type, value, text } = typedValue;
    const valueField = fieldOfType[type];
    const content = valueField ? { text, [valueField]: value } : toContent(typedValue);
    if (content) shownValues.push({ field, label: toLabel(field), type, ...content });
  }
  return shownValues as ChangeValue[];
}

const maximumPriceFields = ['maximumLandedUnitPrice', 'maximumUnitPrice', 'defaultMaximum'];

/** Marks members' maximum prices, for a purchase in which the association adds tax on top of them. */
export function markPricesBeforeTax(change: ProposalChange): ProposalChange {
  const mark = (value: ChangeValue) =>
    maximumPriceFields.includes(value.field) ? { ...value, isBeforeTax: true } : value;
  return { ...change, before: change.before.map(mark), after: change.after.map(mark) };
}

/** Converts changes into the API's type `ProposalChange`. A change that has no value to show is left out. */
export function showChanges(
  changes: readonly FieldChange[],
  toContent: ToContent,
  toLabel = fieldLabel,
): ProposalChange[] {
  const show = (values: readonly TypedValue[]) => showValues(values, toContent, toLabel);
  return changes
    .map(({ field, before, after }) => ({ field, label: toLabel(field), before: show(before), after: show(after) }))
    .filter(({ before, after }) => before.length + after.length > 0);
}
