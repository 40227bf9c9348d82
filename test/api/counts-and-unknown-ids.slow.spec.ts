// Two promises of every query: `totalCount` is what the viewer may see, and an unknown id gets no plausible answer.
import {
  getNamedType,
  isLeafType,
  isObjectType,
  isRequiredArgument,
  type GraphQLArgument,
  type GraphQLField,
} from 'graphql';
import { findIdKind } from '../../apps/api/src/core/fields/known-ids';
import { queries } from '../security/permissions/questions';
import { schema } from '../security/permissions/requests';
import { villageWithSecrets } from '../security/permissions/secrets';
import { caughtUp } from '../support/harness/caught-up';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { giveRole } from '../support/scenes/village';

type Field = GraphQLField<unknown, unknown>;

const idArguments = (field: Field) => field.args.filter(({ type }) => getNamedType(type).name === 'ID');

/** The ids that the general check leaves alone. Any `id` is the thing that its query looks up. */
const reasonsForNoCheck: Readonly<Record<string, string>> = {
  assetId: 'Its query looks it up.',
  priceListIds: 'Its query looks it up.',
  purchaseId: 'Its query looks it up.',
  roundId: 'Its query looks it up.',
  credits: 'Its field looks it up.',
  tariffId: 'Its field looks it up.',
  inFavourOf: 'It is a value of the same answer.',
  placeId: 'It is a value of the same answer.',
  about: 'It is only a hint for `outlooks`.',
  chosenId: 'It only adds an entry to a list.',
  enterpriseIds: 'It describes a record that is being typed.',
  ids: '`partyNames` says that it leaves unknown ones out.',
  exceptId: 'It names something to leave out.',
  replacesId: 'It names something to leave out.',
  without: 'It names something to leave out.',
};

it('Each argument that takes an id is checked, or has a reason why not', () => {
  const types = Object.values(schema.getTypeMap()).filter(isObjectType);
  const fields = types.filter(({ name }) => name !== 'Mutation').flatMap((type) => Object.values(type.getFields()));
  const unchecked = fields.flatMap((field) =>
    idArguments(field)
      .filter(({ name }) => name !== 'id' && !findIdKind(field.name, name) && !(name in reasonsForNoCheck))
      .map(({ name }) => `${field.name}.${name}`),
  );
  expect(unchecked).toEqual([]);
});

test('Every query counts what the viewer may see, and gives no plausible answer for an unknown id', async () => {
  const server = await SpawnedServer.here(freshDirectory(), { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { village, readers, purchaseId, orderedRoundId, splitId } = await villageWithSecrets(server);
  const { coordinator } = village.by;
  const { enterpriseId } = village.members[0]!;
  await caughtUp(server);

  const known: Record<string, string> = {
    ...Object.fromEntries(['enterpriseId', 'partyId'].map((name) => [name, `"${enterpriseId}"`])),
    ...Object.fromEntries(['id', 'purchaseId', 'actionId'].map((name) => [name, `"${purchaseId}"`])),
    supplierId: `"${village.supplierId}"`,
    roundIds: `["${orderedRoundId}"]`,
    start: '"2026-01-01"',
    end: '"2026-01-31"',
    figure: 'SAVINGS',
    text: '"Presser"',
  };
  /** Undefined if a required argument has no value here. */
  function writeCall(field: Field, values: Record<string, string>): string | undefined {
    const isNeeded = (arg: GraphQLArgument) => isRequiredArgument(arg) || arg.name in values;
    const args = field.args.filter(isNeeded).map(({ name }) => [name, values[name] ?? known[name]]);
    if (args.some(([, value]) => value === undefined)) return undefined;
    return `answer: ${field.name}(${args.map(([name, value]) => `${name}: ${value}`).join(', ')})`;
  }

  await step('gives null for an unknown id, or names the value of a filter', async () => {
    const outcomes: Record<string, string[]> = { null: [], named: [], refused: [], plausible: [] };
    for (const field of queries)
      for (const { name } of idArguments(field).filter(
        (arg) => !/hint|adds|leave/.test(reasonsForNoCheck[arg.name] ?? '') || findIdKind(field.name, arg.name),
      ))
        for (const id of ['nobody', 'purchase_0123', 'consortium_0123', 'batch_0123']) {
          const call = writeCall(field, {
            [name]: `"${id}"`,
            first: '5',
            ...(name === 'about' && { statuses: '[OPEN]' }),
          });
          if (!call) continue;
          const { body } = await coordinator.send(
            `{ ${call} ${isLeafType(getNamedType(field.type)) ? '' : '{ __typename }'} }`,
          );
          const isNamed = body.extensions?.unknownValues?.[0].value === id;
          const withoutError = body.data?.answer === null ? 'null' : isNamed ? 'named' : 'plausible';
          outcomes[body.errors ? 'refused' : withoutError]!.push(`${field.name}.${name}`);
        }
    expect([...new Set(outcomes['plausible'])]).toEqual([]);
    expect(outcomes['null']).toEqual(
      expect.arrayContaining(['reliability.enterpriseId', 'cashBook.book', 'savings.actionId', 'history.id']),
    );
    expect(outcomes['named']).toEqual(
      expect.arrayContaining(['jointActions.clusterId', 'jointActions.supplierId', 'logEntries.aboutId']),
    );
  });

  await step('answers a member alike for a split that it may not see and for one that does not exist', async () => {
    const outsider = village.members[2]!;
    const ask = async (call: (id: string) => string | undefined, id: string) => {
      const { body } = await outsider.by.send(`{ ${call(id)} }`);
      return JSON.stringify([body.data, body.extensions, body.errors?.[0].message]).replaceAll(id, 'ID');
    };
    expect((await outsider.by.ask(`{ node(id: "${splitId}") { id } }`)).node).toBeNull();
    const own = { enterpriseId: `"${outsider.enterpriseId}"`, first: '5', statuses: '[OPEN]' };
    for (const field of queries)
      for (const { name } of idArguments(field).filter((arg) => !(arg.name in own))) {
        const selection = isLeafType(getNamedType(field.type)) ? '' : '{ __typename }';
        const call = (id: string) => `${writeCall(field, { ...own, [name]: `"${id}"` }) ?? '__typename'} ${selection}`;
        const missingId = splitId.replace(/.$/, (last: string) => (last === '0' ? '1' : '0'));
        expect([field.name, name, await ask(call, splitId)]).toEqual([field.name, name, await ask(call, missingId)]);
      }
  });

  await step('names an unknown type without an error, and nothing else', async () => {
    const { body } = await coordinator.send(
      '{ jointActions(first: 1, types: ["Purchase", "Campaign"]) { totalCount } }',
    );
    expect(body).toEqual({
      data: { jointActions: { totalCount: 2 } },
      extensions: {
        unknownValues: [
          {
            field: 'jointActions',
            argument: 'types',
            value: 'Purchase',
            message: expect.stringContaining('BULK_PURCHASE'),
          },
        ],
      },
    });
    const empty = `{ jointActions(first: 1, clusterId: "${village.clusterId}", types: ["JOINT_SALE"]) { totalCount } }`;
    expect((await coordinator.send(empty)).body).toEqual({ data: { jointActions: { totalCount: 0 } } });
  });

  await step('has the same count on a page of one entry as the whole list has entries, for every reader', async () => {
    const lists = queries.filter(({ name, type }) => String(type).endsWith('Connection') && name !== 'eventFeed');
    const uncounted = new Set<string>();
    const wrong: string[] = [];
    for (const field of lists)
      for (const [who, reader] of Object.entries(readers)) {
        const [whole, one] = ['100', '1'].map((first) => writeCall(field, { first }));
        const { body } = await reader.send(
          `{ whole${whole} { totalCount edges { cursor } pageInfo { hasNextPage } } one${one} { totalCount } }`,
        );
        const { wholeanswer: all, oneanswer: first } = body.data ?? {};
        if (!all || all.pageInfo.hasNextPage) continue;
        if (first.totalCount === null) uncounted.add(field.name);
        const counts = [all.totalCount, first.totalCount ?? all.edges.length];
        if (counts.some((count) => count !== all.edges.length))
          wrong.push(`${field.name} for ${who}: ${counts.join()} of ${all.edges.length}`);
      }
    expect(wrong).toEqual([]);
    // These read events of the log for each entry.
    expect([...uncounted].sort()).toEqual(['explanation', 'history']);
  });

  await step('does not tell a former member the whole total on the page after the last', async () => {
    const former = readers['former member']!;
    const { edges } = (await coordinator.ask('{ bulkPurchases(first: 100) { edges { cursor } } }')).bulkPurchases;
    const { seen, after } = await former.ask(`{
      seen: bulkPurchases(first: 100) { nodes { id } }
      after: bulkPurchases(first: 1, after: "${edges.at(-1).cursor}") { totalCount }
    }`);
    expect(seen.nodes.length).toBeLessThan(edges.length);
    expect(after.totalCount).toBe(seen.nodes.length);
  });

  await step('records no look when an auditor only counts', async () => {
    const looks = async () =>
      (await coordinator.ask('{ logEntries(first: 1, topics: [LOOKS]) { totalCount } }')).logEntries.totalCount;
    const auditor = await giveRole(server, village, 'counter', {
      role: 'AUDITOR',
      scope: { purpose: 'Grant' },
      end: '2026-12-01',
    });
    await caughtUp(server);
    const before = await looks();
    expect((await auditor.ask('{ campaigns(first: 1) { totalCount } }')).campaigns.totalCount).toBe(2);
    await caughtUp(server);
    // The one look is at the campaign on the page.
    expect(await looks()).toBe(before + 1);
  });
});
