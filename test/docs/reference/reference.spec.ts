import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import { allRefusals } from '@jointly/domain';
import { referenceFolder, requireListed } from './listed';

const schema = buildSchema(readFileSync(join(__dirname, '../../../schema.graphql'), 'utf8'));
const roots = [schema.getQueryType()!, schema.getMutationType()!, schema.getSubscriptionType()!];
const operations = roots.flatMap((root) => Object.values(root.getFields()));
const text = readdirSync(referenceFolder)
  .map((file) => readFileSync(join(referenceFolder, file), 'utf8'))
  .join('');

describe('The reference of the API', () => {
  it('has each query, mutation and subscription once', () => {
    const names = operations.map(({ name }) => name);
    expect(text.match(/(?<=^### ).*/gm)!.sort()).toEqual(names.sort());
  });

  it('sets the deprecated operations apart, each with its successor', () => {
    const apart = text
      .split(/^##? /m)
      .filter((section) => section.startsWith('Deprecated'))
      .join('');
    const deprecated = operations.filter(({ deprecationReason }) => deprecationReason);
    const expected = deprecated.map(({ name, deprecationReason }) => `${name}\n\nDeprecated. ${deprecationReason}`);
    expect(apart.match(/(?<=^### ).*\n\n.*/gm)!.sort()).toEqual(expected.sort());
  });

  it('mentions every refusal code, apart from five known exceptions', () => {
    const codes = Object.values(allRefusals).flatMap(Object.keys);
    expect(codes.filter((code) => !text.includes(`\`${code}\``)).sort()).toEqual([
      'BID_IS_LATE',
      'CODE_NOT_GOOD',
      'CODE_USED',
      // Every proposal can be rejected now. Released programs know this code, so it stays in the schema.
      'NOT_TURNED_DOWN',
      'OUTSIDE_PERMIT',
    ]);
  });

  it('is enforced in tests: a refusal that it does not list for a mutation fails the test', () => {
    expect(() => requireListed('reportPayment', 'PAYMENT_REPORTED')).not.toThrow();
    expect(() => requireListed('setBasket', 'PAYMENT_REPORTED')).toThrow('does not list');
  });
});
