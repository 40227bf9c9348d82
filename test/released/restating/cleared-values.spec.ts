// With JOINTLY_ABSENT_FIELDS=clear, the fields that 0.6 had mean what they meant there when they are absent.
import { readFileSync } from 'node:fs';
import { lowerFirst } from 'es-toolkit';
import { get } from 'es-toolkit/compat';
import { buildSchema, getNamedType, type GraphQLInputField, type GraphQLInputObjectType } from 'graphql';
import type { GraphQLArgument, GraphQLSchema } from 'graphql';
import { restatingCommands } from '@jointly/domain';
import { clearedUpTo06 } from '../../../apps/api/src/core/commands/cleared-fields';
import { listKeptPatterns } from '../../../apps/api/src/core/commands/kept-fields';
import { releasedSchema } from '../release';
import { restate } from './restate';

const cleared = Object.entries(clearedUpTo06).flatMap(([type, fields]) => fields.map((field) => ({ type, field })));

/** A row of `enterPayments` becomes one of three commands. absent-fields.slow.spec.ts sends such rows to a server. */
const clearedOfCommands = cleared.filter(({ type }) => type !== 'EnterPayments');

/**
 * The code of 0.6 was given the same entries, with one field absent. Its last event lacked that field, except in these
 * cases. Each says where to look in the last event or the refusal, and what 0.6 had there.
 */
const otherResultsOf06: Readonly<Record<string, readonly [place: string, value: unknown]>> = {
  'ChangeAccessRules rules.isBilledAsBooked': ['said.rules.isBilledAsBooked', undefined],
  'ChangeAccessRules rules.isInvoicedMonthly': ['said.rules.isInvoicedMonthly', undefined],
  'EnterIncomeOrExpense bankAccount': ['against', 'bank'],
  // Both sides of these transfers are then the main account.
  'EnterTransfer fromBankAccount': ['refusal.code', 'SAME_ACCOUNT'],
  'EnterTransfer toBankAccount': ['refusal.code', 'SAME_ACCOUNT'],
  // Without its goods, this credit note credits nothing.
  'RecordRoundInvoice returned': ['refusal.code', 'CREDIT_NOT_LOWER'],
  // The contract's rate of 60 applies to 100 kg at 2 euros.
  'RecordSaleLotResult exchange': ['amount.minor', 1_200_000],
};

it.each(clearedOfCommands)(
  '$type clears an absent $field as 0.6 did, but only if it is asked to',
  ({ type, field }) => {
    const path = field.replace('*', '0');
    const [place, valueOf06] = otherResultsOf06[`${type} ${field}`] ?? [path, undefined];
    const withKeep = restate(type, { [path]: undefined }, field, 'keep');
    const withClear = restate(type, { [path]: undefined }, field, 'clear');
    const read = ({ refusal, recorded }: typeof withKeep) => get({ ...recorded.at(-1), refusal }, place);
    expect(read(withClear)).toEqual(valueOf06);
    expect(read(withKeep)).not.toEqual(valueOf06);
    expect(withClear).toEqual(restate(type, { [path]: null }, field, 'keep'));
  },
);

const newerFields = restatingCommands
  .filter(({ type }) => type !== 'EnterPayment')
  .flatMap(({ type, fields }) => fields.map((field) => ({ type, field })))
  .filter(({ type, field }) => !clearedUpTo06[type]?.includes(field));

it.each(newerFields)('$type keeps the newer field $field, even if it is asked to clear', ({ type, field }) => {
  expect(restate(type, { [field.replace('*', '0')]: undefined }, field, 'clear')).toEqual(restate(type, {}, field));
});

const withoutStar = (pattern: string): string => pattern.replace('.*', '');

function findInputField(schema: GraphQLSchema, mutation: string, pattern: string) {
  let field: GraphQLArgument | GraphQLInputField | undefined = schema.getMutationType()!.getFields()[mutation]?.args[0];
  for (const name of withoutStar(pattern).split('.'))
    field = field && (getNamedType(field.type) as GraphQLInputObjectType).getFields()[name];
  return field;
}

describe('The fields that can be cleared', () => {
  const present = buildSchema(readFileSync('schema.graphql', 'utf8'), { assumeValid: true });
  const kept = Object.keys(present.getMutationType()!.getFields()).flatMap((mutation) =>
    listKeptPatterns(mutation).map((field) => ({ mutation, field })),
  );
  const names = cleared.map(({ type, field }) => `${lowerFirst(type)} ${withoutStar(field)}`).toSorted();

  it('are exactly the kept fields that the schema of 0.6 has', () => {
    const released = releasedSchema('0.6.0');
    const old = kept.filter(({ mutation, field }) => findInputField(released, mutation, field));
    expect(old.map(({ mutation, field }) => `${mutation} ${withoutStar(field)}`).toSorted()).toEqual(names);
    expect(names).toHaveLength(28);
  });

  it('are listed in the notes on upgrading', () => {
    const [, section] = /^## Absent fields(.*?)^## /ms.exec(readFileSync('docs/upgrading.md', 'utf8'))!;
    const listed = [...section!.matchAll(/^\| `(\w+)` +\|(.*)\|$/gm)].flatMap(([, mutation, fields]) =>
      fields!.match(/[\w.]+/g)!.map((field) => `${mutation} ${field}`),
    );
    expect(listed.toSorted()).toEqual(names);
  });

  it('do not say what they mean when absent, since that depends on the request, and neither do newer kept fields', () => {
    const descriptions = kept.map(({ mutation, field }) => findInputField(present, mutation, field)!.description);
    expect(descriptions.filter((description) => /absent/i.test(description ?? ''))).toEqual([]);
  });
});
