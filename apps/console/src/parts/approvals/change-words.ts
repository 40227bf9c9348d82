// Puts the fields and values of a proposal's changes into words. A change has a field's values `before` and `after`.
// A list, such as the lines of an invoice, has one change for each row. The values of such a change are the row's
// cells, and each cell has a field name of its own.
import { groupBy } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import { graphql, type ResultRow } from '../../api/graphql';
import { nameWithCode } from '../../texts/article-code';
import { joinWithCommas } from '../../texts/join';
import { isStaff, takesPart, type Visit } from '../../visit';
import { beforeTax } from '../money/registered';

export const valueFields = graphql(`
  fragment ChangeValueFields on ChangeValue {
    field
    label
    type
    text
    at
    isBeforeTax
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

/** The rows that have the same field. A single value has one row, and a list may have several. */
export type FieldGroup<Row> = readonly [Row, ...Row[]];

export function groupByField<Row extends { readonly field: string }>(rows: readonly Row[]): FieldGroup<Row>[] {
  const groups = groupBy(rows, ({ field }) => field).values();
  return [...groups].filter((group): group is FieldGroup<Row> => group.length > 0);
}

/** Finds a field's label. "scope.end" has a label of its own, and "motion.amount" has that of "amount". */
export const getLabel = ({ t }: Visit, { field, label }: Pick<Value, 'field' | 'label'>): string =>
  t.optional(`change.field.${field.replace('.', '_')}`) ??
  t.optional(`change.field.${field.split('.').at(-1)}`) ??
  label;

/** Translates a code, such as an enum's value. A text for the code in this field is preferred to its general text. */
const codeInWords = ({ t }: Visit, field: string, code: string): string =>
  t.optional(`code.${field}.${code}`) ??
  t.optional(`code.${code}`) ??
  (field === 'command' ? t('change.otherCommand') : code.toLowerCase().replaceAll('_', ' '));

/** Matches the fields that refer to a person or a firm, such as "supplierId" or "payer". */
const partyFieldPattern = /(person|enterprise|supplier|buyer|predecessor|holder|seller)Ids?$|^(party|payer)$/;

/** Matches the fields that hold a deadline, such as "end", "scope.end" or "closesAt". */
const deadlineFieldPattern =
  /(^|[._])(end|(ends|yearEnds|closes|commitmentsClose|expires|decidable|due|periodEnds|deliveryDue|promisesDue)At|decideBy)$/;

/** Matches the fields that are shown as they were typed: the invoice 008812 is not 8,812, and grade A is not "a". */
const nameFieldPattern = /(number|reference|article|code|title|name|grades?|plot|currency)$/i;

/** Matches the shares that can have the type NUMBER. */
const shareFieldPattern =
  /([tT]axRate|capitalRate|prepayment\.share|deliveryTolerance|lateReleaseOutcome|associationFee)$/;

/** Formats a moment. Midnight is written as the day that begins then or, for a deadline, as the day that ends then. */
function momentInWords({ format }: Visit, field: string, at: string): string {
  if (!format.isMidnight(at)) return format.dayAndTime(at);
  return deadlineFieldPattern.test(field) ? format.lastDay(at) : format.day(at);
}

/** Formats one value by its type. Returns undefined for a reference to a nameless thing, as ids don't help people. */
export function valueInWords(visit: Visit, value: Value): string | undefined {
  const { t, format } = visit;
  const { field, type, text, at, money, unitPrice, quantity } = value;
  if (at) return momentInWords(visit, field, at);
  const amount = money ?? unitPrice;
  if (amount) return beforeTax(visit, value, format.money(amount));
  if (quantity) return format.quantity(quantity);
  if (text === null) {
    const wasErased = type === 'TEXT' || partyFieldPattern.test(field);
    return wasErased ? t('common.erasedName') : undefined;
  }
  if (type !== 'FLAG' && nameFieldPattern.test(field)) return text;
  if (type === 'CODE' || type === 'FLAG') return codeInWords(visit, field, text);
  if (type === 'SHARE' || (type === 'NUMBER' && shareFieldPattern.test(field)))
    return format.number(text, { style: 'percent' });
  const isReliability = field === 'expected';
  if (isReliability) return format.wholePercent(text, 'floor');
  return type === 'NUMBER' ? format.number(text) : text;
}

/** The values of a field as one text. In a row of several values, those that don't explain themselves get a label. */
export function valuesInWords(visit: Visit, field: string, values: readonly Value[]): string {
  const [, ...furtherQuantities] = values.filter(({ type }) => type === 'QUANTITY');
  const parts = values.map((value) => {
    const words = valueInWords(visit, value);
    const isPlain = ['TEXT', 'CODE', 'REFERENCE', 'QUANTITY'].includes(value.type);
    const needsLabel = value.field !== field && (!isPlain || furtherQuantities.includes(value));
    return words && needsLabel ? visit.t('change.part', { label: getLabel(visit, value), value: words }) : words;
  });
  return joinWithCommas(...parts);
}

/**
 * Merges the cells of a row about an article. The code and the name become "Flour (F1)", or only "Flour" for members.
 * The quantity and the unit become one cell too. Any other row is returned unchanged.
 */
function withArticle(visit: Visit, row: readonly Value[]): Value[] {
  const findText = (fieldName: string) => row.find(({ field }) => field === fieldName)?.text;
  const code = findText('article');
  const name = findText('name');
  const unit = findText('unit');
  const hasQuantity = row.some(({ field }) => field === 'quantity');
  const isAboutArticle = code && name && unit && hasQuantity;
  if (!isAboutArticle) return [...row];
  const isViewedByMember = takesPart(visit) && !isStaff(visit);
  const articleName = isViewedByMember ? name : nameWithCode({ code, name });
  return row
    .filter(({ field }) => field !== 'name' && field !== 'unit')
    .map((value): Value => {
      if (value.field === 'article') return { ...value, text: articleName };
      if (value.field !== 'quantity' || value.text === null) return value;
      return { ...value, type: 'QUANTITY', quantity: { value: value.text, unit } };
    });
}

/**
 * Replaces the three changes `kind`, `direction` and `through` of a bookkeeping entry with one change, `entry`, such as
 * "Payment received in cash". The changes stay as they are if there is no text for their combination.
 */
function withEntryName({ t }: Visit, changes: readonly Change[]): readonly Change[] {
  const findChange = (fieldName: string) => changes.find(({ field }) => field === fieldName);
  const kind = findChange('kind');
  if (!kind) return changes;
  const mergedChanges = [kind, findChange('direction'), findChange('through')];

  const nameEntry = (side: 'before' | 'after'): Value[] => {
    const codes = mergedChanges.map((change) => change?.[side][0]?.text);
    const entryName = t.optional(`change.entry.${codes.join('_')}`);
    const [kindValue] = kind[side];
    if (!kindValue || !entryName) return [];
    return [{ ...kindValue, field: 'entry', type: 'TEXT', text: entryName }];
  };

  const after = nameEntry('after');
  if (after.length === 0) return changes;
  const entryChange: Change = { ...kind, field: 'entry', before: nameEntry('before'), after };
  const otherChanges = changes.filter((change) => !mergedChanges.includes(change));
  return [entryChange, ...otherChanges];
}

function renameField(change: Change, field: string): Change {
  const rename = (value: Value): Value => ({ ...value, field });
  return { ...change, field, before: change.before.map(rename), after: change.after.map(rename) };
}

/** Only a purchase at a known price has `isSavingProven`. Its form calls the comparison price the shop price. */
function withShopPrice(changes: readonly Change[]): readonly Change[] {
  if (!changes.some(({ field }) => field === 'isSavingProven')) return changes;
  const newNames: Partial<Record<string, string>> = { unitPriceAlone: 'shopPrice', comparedAt: 'shopPriceDate' };
  return changes.map((change) => {
    const newName = newNames[change.field];
    return newName ? renameField(change, newName) : change;
  });
}

/** Moves the end of a period directly behind its start, so that the reader sees "From" and then "Until". */
function withTimeInOrder(changes: readonly Change[]): readonly Change[] {
  const start = changes.find(({ field }) => field === 'start' || field === 'startsAt');
  const end = changes.find(({ field }) => field === 'end' || field === 'endsAt');
  if (!start || !end) return changes;
  // The start is renamed to the field `start`, so that it gets that field's label.
  const renamedStart = renameField(start, 'start');
  const changesWithoutEnd = changes.filter((change) => change !== end);
  return changesWithoutEnd.flatMap((change) => (change === start ? [renamedStart, end] : change));
}

/** A campaign that is ended with a reason is called off. This gives the command that name. */
export function withCallOffNamed({ t }: Visit, changes: readonly Change[]): readonly Change[] {
  if (!changes.some(({ field, after }) => field === 'reason' && after.length > 0)) return changes;
  const rename = (value: Value): Value =>
    value.text === 'EndCampaign' ? { ...value, type: 'TEXT', text: t('campaign.callOff') } : value;
  return changes.map((change) =>
    change.field === 'command' ? { ...change, after: change.after.map(rename) } : change,
  );
}

/** Whether a change is the address or the hash of an attached paper. These are hidden, as the page links the paper. */
const isPartOfPaper = ({ field }: Change): boolean => /\b(evidence|comparisonEvidence)\.(sha256|uri)$/.test(field);

/** Combines values that people read as one: the name of an entry, and an article with its code and unit. */
export function combineChanges(visit: Visit, changes: readonly Change[]): Change[] {
  const readableChanges = withTimeInOrder(withCallOffNamed(visit, changes).filter((change) => !isPartOfPaper(change)));
  return withEntryName(visit, withShopPrice(readableChanges)).map((change) => ({
    ...change,
    before: withArticle(visit, change.before),
    after: withArticle(visit, change.after),
  }));
}
