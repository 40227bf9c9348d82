import type { TSchema } from '@sinclair/typebox';
import { allEvents } from '@jointly/domain';
import { fieldsInMinorUnits, withAmounts } from './minor-units';

/** The names of the whole numbers that can be as large as an amount, outside amounts with a currency. */
function listLargeNumbers(schema: TSchema, name = ''): string[] {
  if (schema.type === 'integer') return (schema.maximum ?? Infinity) > 1e9 ? [name] : [];
  if (schema.properties?.minor && schema.properties.currency) return [];
  const inner = [schema.items, ...(schema.anyOf ?? [])].filter(Boolean).flatMap((part) => listLargeNumbers(part, name));
  const fields = Object.entries<TSchema>(schema.properties ?? {}).filter(([field]) => field !== 'standing');
  return [...inner, ...fields.flatMap(([field, part]) => listLargeNumbers(part, field))];
}

/** A share of a surplus has a `weight`, which is an amount only under one of the rules. */
const counts =
  /^(\w*(members|votes|version|revision|days|hours|minutes|number)\w*|approvals\w+|released|memberCount|parts|lastOf|electorate|present|abstained|weight|instalments|count|first|epoch|keepsTextsOf|checksNeeded)$/i;

test('Every event field for large whole numbers is classified as either money in minor units or a count', () => {
  const names = new Set(allEvents.flatMap(({ schema }) => listLargeNumbers(schema)));
  expect(names).toContain('minor');
  expect([...names].filter((name) => !fieldsInMinorUnits.has(name) && !counts.test(name))).toEqual([]);
});

test('An event’s amounts in minor units are shown as money, and its percentages are left unchanged', () => {
  const goods = { field: 'sums.goods', type: 'NUMBER', value: 94_000 } as const;
  const fee = { field: 'fee', type: 'SHARE', value: '0.02' } as const;
  expect(withAmounts([{ field: 'sums', before: [], after: [goods, fee] }], 'ETB')[0]?.after).toEqual([
    { field: 'sums.goods', type: 'MONEY', value: { minor: 94_000, currency: 'ETB' }, text: '94000' },
    fee,
  ]);
});
