// Puts the fields and values of a proposal's changes into words.
import type { ResultOf } from 'gql.tada';
import { graphql, type ResultRow } from '../../api/graphql';
import { nameWithCode } from '../../texts/article-code';
import { joinWithCommas } from '../../texts/join';
import { isStaff, takesPart, type Visit } from '../../visit';

export const valueFields = graphql(`
  fragment ChangeValueFields on ChangeValue {
    field
    label
    type
    text
    at
    money {
      amount
      currency
    }
    unitPrice {
      amount
      currency
    }
    quantity {
      value
      unit
    }
  }
`);

export const changeFields = graphql(
  `
    fragment ChangeFields on Proposal {
      changes {
        field
        label
        before {
          ...ChangeValueFields
        }
        after {
          ...ChangeValueFields
        }
      }
    }
  `,
  [valueFields],
);

export type Change = ResultRow<typeof changeFields, 'changes'>;
export type Value = ResultOf<typeof valueFields>;

/** "scope.end" has a label of its own, and "motion.amount" has that of "amount". */
export const getLabel = ({ t }: Visit, { field, label }: Pick<Value, 'field' | 'label'>): string =>
  t.optional(`change.field.${field.replace('.', '_')}`) ??
  t.optional(`change.field.${field.split('.').at(-1)}`) ??
  label;

/** A code that means something else in one field has a text for that field. */
const codeInWords = ({ t }: Visit, field: string, code: string): string =>
  t.optional(`code.${field}.${code}`) ?? t.optional(`code.${code}`) ?? code.toLowerCase().replaceAll('_', ' ');

const namesParty = /(person|enterprise|supplier|buyer|predecessor|holder|seller)Ids?$|^(party|payer)$/;

const isDeadline = /(^|[._])(end|(ends|yearEnds|closes|expires|decidable|due|periodEnds|deliveryDue)At|decideBy)$/;

/** Digits that name something are no figure: the invoice 008812 is not 8,812. */
const isName = /(number|reference|article|code|title|name)$/i;

/** Midnight stands for a whole day: the one that begins, or for a deadline the one that ends. */
function momentInWords({ format }: Visit, field: string, at: string): string {
  if (!format.isMidnight(at)) return format.dayAndTime(at);
  return isDeadline.test(field) ? format.lastDay(at) : format.day(at);
}

/** Undefined for a thing without a name, since an id says nothing to people. */
export function valueInWords(visit: Visit, value: Value): string | undefined {
  const { t, format } = visit;
  const { field, type, text, at, money, unitPrice, quantity } = value;
  if (at) return momentInWords(visit, field, at);
  const amount = money ?? unitPrice;
  if (amount) return format.money(amount);
  if (quantity) return format.quantity(quantity);
  if (text === null) return type === 'TEXT' || namesParty.test(field) ? t('common.erasedName') : undefined;
  if (type === 'CODE' || type === 'FLAG') return codeInWords(visit, field, text);
  if (type === 'SHARE') return format.number(text, { style: 'percent' });
  if (field === 'expected') return format.wholePercent(text, 'floor');
  return type === 'NUMBER' && !isName.test(field) ? format.number(text) : text;
}

/** The values of a field as one text. In a row of several values, those that don't explain themselves get a label. */
export function valuesInWords(visit: Visit, field: string, values: readonly Value[]): string {
  const parts = values.map((one) => {
    const words = valueInWords(visit, one);
    const needsLabel = one.field !== field && !['TEXT', 'CODE', 'REFERENCE', 'QUANTITY'].includes(one.type);
    return words && needsLabel ? visit.t('change.part', { label: getLabel(visit, one), value: words }) : words;
  });
  return joinWithCommas(...parts);
}

/** An article reads as "Flour (F1)", and as "Flour" for members. Its quantity has its unit. */
function withArticle(visit: Visit, row: readonly Value[]): Value[] {
  const [code, name, unit] = ['article', 'name', 'unit'].map((part) => row.find(({ field }) => field === part)?.text);
  if (!code || !name || !unit || !row.some(({ field }) => field === 'quantity')) return [...row];
  return row.flatMap((one): Value | [] => {
    if (one.field === 'article')
      return { ...one, text: takesPart(visit) && !isStaff(visit) ? name : nameWithCode({ code, name }) };
    if (one.field === 'quantity') return { ...one, type: 'QUANTITY', quantity: { value: one.text!, unit } };
    return one.field === 'name' || one.field === 'unit' ? [] : one;
  });
}

/** "Payment received in cash" stands for the kind, the direction and the account of an entry. */
function withEntryName({ t }: Visit, changes: readonly Change[]): readonly Change[] {
  const parts = ['kind', 'direction', 'through'].map((name) => changes.find(({ field }) => field === name));
  const [kind] = parts;
  const nameOf = (side: 'before' | 'after'): Value[] => {
    const text = t.optional(`change.entry.${parts.map((part) => part?.[side][0]?.text).join('_')}`);
    const value = kind?.[side][0];
    return value && text ? [{ ...value, field: 'entry', type: 'TEXT', text }] : [];
  };
  if (!kind || nameOf('after').length === 0) return changes;
  const name: Change = { ...kind, field: 'entry', before: nameOf('before'), after: nameOf('after') };
  return [name, ...changes.filter((change) => !parts.includes(change))];
}

/** A time reads "From" and then "Until", with nothing between them. */
function withTimeInOrder(changes: readonly Change[]): readonly Change[] {
  const [start, end] = [/^start(sAt)?$/, /^end(sAt)?$/].map((name) => changes.find(({ field }) => name.test(field)));
  if (!start || !end) return changes;
  const asStart = <One extends { readonly field: string }>(one: One): One => ({ ...one, field: 'start' });
  const from = { ...asStart(start), before: start.before.map(asStart), after: start.after.map(asStart) };
  return changes.flatMap((change) => (change === start ? [from, end] : change === end ? [] : change));
}

/** The address and the hash of a paper tell a reader nothing. Its page links to the paper. */
const isPartOfPaper = ({ field }: Change): boolean => /\bevidence\.(sha256|uri)$/.test(field);

/** Combines values that people read as one: the name of an entry, and an article with its code and unit. */
export const combineChanges = (visit: Visit, changes: readonly Change[]): Change[] =>
  withEntryName(visit, withTimeInOrder(changes.filter((change) => !isPartOfPaper(change)))).map((one) => ({
    ...one,
    before: withArticle(visit, one.before),
    after: withArticle(visit, one.after),
  }));
