import { getNullableType, isInputObjectType, isListType, type GraphQLInputType } from 'graphql';
import { Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { schema } from '../permissions/requests';
import { sample } from '../permissions/samples';

/** Builds one value of this input type for each currency that it contains, at any depth, with the path to it. */
function listMisspelt(name: string, whole: GraphQLInputType): [path: string, value: unknown][] {
  if (name === 'currency') return [[name, 'eur']];
  const type = getNullableType(whole);
  if (isListType(type)) return listMisspelt('0', type.ofType).map(([path, item]) => [`${name}.${path}`, [item]]);
  if (!isInputObjectType(type)) return [];
  const others = sample(name, type, { actionId: 'sale_1' }) as object;
  return Object.values(type.getFields()).flatMap((field) =>
    listMisspelt(field.name, field.type).map(([path, value]): [string, unknown] => [
      `${name}.${path}`,
      { ...others, [field.name]: value },
    ]),
  );
}

test('Every input blames a misspelt currency on the currency, and says what to write', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { coordinator } = (await found(server, 'village', 1)).by;
  const operator = await Client.of(server, 'operator', 'village');
  const advice = 'must be a currency of ISO 4217 in capital letters, such as ETB or EUR.';
  const euros = '{ amount: "5", currency: "eur" }';
  const dues = 'title: "Dues", dueAt: "2026-02-01", periodStartsAt: "2026-01-01", periodEndsAt: "2026-12-31"';
  // `decide` looks for its proposal before it reads an amount.
  const { decide: _, ...fields } = schema.getMutationType()!.getFields();
  const mutations = Object.values(fields).flatMap(({ name, args: [input] }) =>
    listMisspelt('input', input!.type).map(([path, value]) => ({
      query: `mutation ($input: ${String(input!.type)}) { ${name}(input: $input) { userErrors { message } } }`,
      variables: { input: value },
      path: path.replace('input.', ''),
    })),
  );
  const queries = [
    { path: 'total', field: `similarActions(kind: PURCHASE, happenedAt: "2026-01-05", total: ${euros})` },
    { path: 'rates.0.amount', field: `duesPreview(terms: { ${dues}, rates: [{ amount: ${euros} }] })` },
  ].map(({ path, field }) => ({ query: `{ ${field} { __typename } }`, variables: {}, path: `${path}.currency` }));
  expect(mutations.length).toBeGreaterThan(100);

  const faults: string[] = [];
  for (const { query, variables, path } of [...mutations, ...queries]) {
    const sender = query.includes('createAssociation') ? operator : coordinator;
    const answer = JSON.stringify((await sender.inTurn(query, variables)).body);
    if (!answer.includes(`"${path} ${advice}"`)) faults.push(`${path} in ${query}: ${answer}`);
  }
  expect(faults).toEqual([]);
});
