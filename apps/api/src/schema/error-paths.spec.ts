import { readFileSync } from 'node:fs';
import { buildSchema } from 'graphql';
import { errorPaths } from '../core/graphql/execution/error-paths';

const schema = buildSchema(readFileSync('schema.graphql', 'utf8'), { assumeValid: true });
const mutations = schema.getMutationType()!.getFields();
for (const mutation of Object.values(mutations)) mutation.resolve = (path: string) => ({ userErrors: [{ path }] });
errorPaths(schema);

const refuseAt = (mutation: string, path: string, input: object) =>
  mutations[mutation]!.resolve!(path, { input }, {}, undefined as never);

it.each<[string, string, string | null, object]>([
  ['recordPhoneOrders', 'rows.0.quantity.value', 'rows.0.quantity.value', { rows: [{}] }],
  ['recordPhoneOrders', 'rows.0.roundId', 'rows.0', { rows: [{}] }],
  ['recordPhoneOrders', 'rows.0.version', 'rows.0', { version: 1, rows: [{}] }],
  ['enterPayments', 'payments.0.datedAt', 'payments.0.paidAt', { payments: [{ paidAt: '' }] }],
  ['enterTransfer', 'amount.minor', 'amount', { amount: {} }],
  ['enterTransfer', 'itemId', 'replaces', { replaces: '' }],
  ['openJointSale', 'promisesDueAt', 'knownBuyer.promisesDueAt', { knownBuyer: { promisesDueAt: '' } }],
  ['buyAtKnownPrice', 'terms.prepayment.dueAt', 'prepayment.dueAt', { prepayment: {} }],
  ['registerEnterprises', 'name', null, { members: [{ name: '' }] }],
  ['importPastActions', 'rows.3', 'rows.3', {}],
])('In %s, a refusal of the field %s has the path %s', async (mutation, field, path, input) => {
  expect(await refuseAt(mutation, field, input)).toEqual({ userErrors: [{ path }] });
});

it('No mutation names a field that its input does not have', async () => {
  for (const name of Object.keys(mutations))
    expect([name, await refuseAt(name, 'lookedUpId', {})]).toEqual([name, { userErrors: [{ path: null }] }]);
});
