// A client that gets no answer sends its mutation again with the same key, at once or much later.
// Many mutations are refused here, since they need a story. The journeys of the kinds repeat those, with `repeatLater`.
import { proposals, verdict, type Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { castFor } from '../security/permissions/cast';
import { requestsAbout, roles, schema } from '../security/permissions/requests';
import { agreed } from '../support/scenes/mill';
import { birr, evidence, found } from '../support/scenes/village';
import { getNamedType, isLeafType, type GraphQLObjectType } from 'graphql';

/** The ids and the refusals in the payload of a mutation. The consistency token may be a later one. */
function selectionOf(name: string): string {
  const payload = getNamedType(schema.getMutationType()!.getFields()[name]!.type) as GraphQLObjectType;
  const ids = Object.values(payload.getFields()).filter(
    (payloadField) => /Ids?$/.test(payloadField.name) && isLeafType(getNamedType(payloadField.type)),
  );
  return `${ids.map((idField) => idField.name).join(' ')} userErrors { code path }`;
}

/** After these, the sender's token is refused. */
const endsSession = /^(signOutEverywhere|endSession)$/;

test('Each mutation that is repeated with the same idempotency key gets its first answer again', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, named } = await castFor(server, roles);
  const done: { name: string; send: () => Promise<unknown>; first: unknown }[] = [];
  const differences: string[] = [];
  const compare = async ({ name, send, first }: (typeof done)[number]) => {
    const [was, is] = [first, await send()].map((response) => JSON.stringify(response));
    if (was !== is) differences.push(`${name} gave ${was}, and then ${is}`);
  };

  await step('gets it at once, whether it was carried out or refused', async () => {
    for (const { name, query, variables } of requestsAbout(named, 'repeated').flat()) {
      const document = query.replace('userErrors { code path }', selectionOf(name));
      const senders: Client[] = endsSession.test(name)
        ? [by['PROGRAMME']!]
        : [by['COORDINATOR']!, by['TREASURER']!, by['delegate']!, by['AUDITOR']!];
      for (const client of senders) {
        const send = async () => (await client.inTurn(document, variables)).body.data?.[name];
        const first = await send();
        await compare({ name, send, first });
        if (first?.userErrors.length === 0) done.push({ name, send, first });
        if (first?.userErrors[0]?.code !== 'NOT_PERMITTED') break;
      }
    }
    expect(done.length).toBeGreaterThan(50);
  });

  await step('gets it after all the other mutations have changed the data', async () => {
    for (const one of done) await compare(one);
  });
  expect(differences).toEqual([]);

  await step('gets it for a change of prices, which builds on the version that it has proposed itself', async () => {
    const village = await found(server, 'mill', 1);
    const { coordinator, approver } = village.by;
    const { agreementId, priceListId } = await agreed(village);
    const terms = { freight: birr(30), ceiling: birr(100_000_000), expiresAt: '2026-12-31T00:00:00Z' };
    const pricesAlone = { quotedAt: '2025-12-01T00:00:00Z', evidence };
    const version = { supplierId: village.supplierId, code: 'MILL', priceListId, terms, evidence, pricesAlone };
    await approver.does('decide', verdict(await coordinator.does('proposeSupplyTerms', version, proposals)));
    const change = { idempotencyKey: 'no salt', agreementId, withdraws: 'S1' };
    const first = await coordinator.does('proposePriceChange', change, proposals);
    expect((await coordinator.does('proposePriceChange', change, proposals))['proposals']).toEqual(first['proposals']);
  });
});
