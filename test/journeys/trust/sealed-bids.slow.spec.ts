import { hash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSchema, getNamedType } from 'graphql';
import { archivePath } from '@jointly/console-contract';
import { openArchive } from '../../../apps/verifier/src/archive/open';
import { startBucket } from '../../storage/papers/bucket-stand-in';
import { everyField, writeArguments, type Given } from '../../released/every-field';
import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { signedIn } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { demanded } from '../../support/scenes/tender';
import { found, type Village } from '../../support/scenes/village';

const schema = buildSchema(readFileSync(resolve(__dirname, '../../../schema.graphql'), 'utf8'));
const deadline = '2026-01-12T15:00:00Z';

/** Documents that together ask every field of every query. */
function everyQuestion(ids: Readonly<Record<string, string>>): string[] {
  const quoted = Object.entries({
    ...{ ...ids, priceListIds: 'priceList_1', text: '18/01/27;80000.00;REOP', date: '2026-01-12' },
    ...{ asOf: deadline, at: '2026-01-12T00:00:00Z', start: '2025-12-31T21:00:00Z', end: '2026-01-31T21:00:00Z' },
  }).map(([name, value]) => [name, JSON.stringify(value)]);
  const given = {
    ...Object.fromEntries(quoted),
    first: '10',
    lines: '[]',
    members: '[]',
    minutes: '60',
    year: '2025',
    terms: `{ title: "Dues", periodStartsAt: "2026-01-01T00:00:00Z", periodEndsAt: "2027-01-01T00:00:00Z", dueAt: "2027-02-01T00:00:00Z", rates: [{ amount: { amount: "100", currency: "ETB" } }] }`,
    sequence: '1',
    amount: '"10"',
    direction: 'IN',
    figure: 'SAVINGS',
    code: '"F1"',
    list: '"members"',
  } as object as Given;
  const { calendarFeed: _newSecretEachTime, ...queries } = schema.getQueryType()!.getFields();
  return Object.values(queries).flatMap((field) =>
    everyField(schema, getNamedType(field.type), given, 1).map(
      (selection) => `{ ${field.name}${writeArguments(field, given)} { ${selection} } }`,
    ),
  );
}

/** Opens both halves of a supplier's link, and sends a bid with its paper if a price is given. */
async function visits(server: SpawnedServer, [path, other]: readonly string[], price?: string): Promise<string> {
  const url = `${server.url}${path}&other=${other!.split('?')[0]}`;
  const form = new FormData();
  const tier = { from: '0', 'unitPrice.amount': price ?? '', 'unitPrice.currency': 'ETB' };
  for (const [name, value] of Object.entries(tier)) form.append(`tiers.0.${name}`, value);
  form.append('charges.0.kind', 'FREIGHT');
  form.append('charges.0.amount.currency', 'ETB');
  form.append('expiresAt.end', '2026-03-01');
  form.append('evidence', new File([`%PDF-1.7 ${price} each`], 'offer.pdf'));
  const answer = await fetch(url, {
    headers: { origin: server.url },
    ...(price !== undefined && { method: 'POST', body: form }),
  });
  return answer.text();
}

/** Invites the suppliers to bid until the deadline. Resolves to both halves of the first one's link. */
async function invited({ by }: Village, purchaseId: string, supplierIds: readonly string[]): Promise<string[]> {
  const { coordinator, approver } = by;
  const invitation = { purchaseId, supplierIds, closesAt: deadline, delivery: 'Our store' };
  await approver.does('decide', verdict(await coordinator.does('inviteSuppliers', invitation, proposals)));
  const linkOf = async (who: Client): Promise<string> => {
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { tender { invited { link } } } }';
    return (await who.ask(query, { id: purchaseId })).bulkPurchase.tender.invited[0].link;
  };
  return [await linkOf(coordinator), await linkOf(approver)];
}

/** Two installations with the same history. A supplier bids in one of them, and in the other it only looks. */
test('No role learns anything about sealed bids before they are opened', async () => {
  const servers: SpawnedServer[] = [];
  const first = await SpawnedServer.here();
  const village = await found(first, 'village', 3);
  const { supplierId: rival } = await village.by.coordinator.does('registerSupplier', { name: 'Rival' }, 'supplierId');
  const purchaseId = await demanded(village);
  const links = await invited(village, purchaseId, [village.supplierId, rival]);
  await first.stop();
  const questions = everyQuestion({
    ...{ id: purchaseId, purchaseId, actionId: purchaseId, book: 'none' },
    ...{ enterpriseId: village.members[0]!.enterpriseId, partyId: village.supplierId },
  });
  const copy = freshDirectory();
  cpSync(first.directory, copy, { recursive: true });
  const settings = { JOINTLY_WORK_PER_PERSON: '1000000' };
  for (const directory of [first.directory, copy]) servers.push(await SpawnedServer.here(directory, settings));
  afterTest(() => Promise.all(servers.map((server) => server.discard())));

  /** All that people and programs can find out. */
  async function known(server: SpawnedServer, people: readonly string[]): Promise<Record<string, unknown>> {
    const answers: Record<string, unknown> = {};
    const clients = new Map<string, Client>();
    for (const who of people) clients.set(who, await Client.of(server, `${who}@village`, 'village'));
    // All ask one question before the next, while the server still has its document.
    for (const question of questions)
      for (const [who, client] of clients) answers[`${who} ${question}`] = (await client.send(question)).body;
    for (const [who, client] of clients)
      for (const verb of ['openBids', 'confirmPurchase'])
        answers[`${who} ${verb}`] = (await client.say(verb, { purchaseId })).userErrors;
    const metrics = await (await fetch(`${server.url}/metrics`)).text();
    const bids = join(server.directory, 'bids');
    return {
      ...answers,
      page: await visits(server, links),
      routes: metrics.split('\n').filter((line) => line.includes('/enter/bid')),
      files: readdirSync(bids).map((name) => [name, statSync(join(bids, name)).size]),
      log: (await jointly(server.directory, ['audit', 'export', 'village'])).out,
    };
  }

  /** What differs between the two. */
  async function differing(people: readonly string[]): Promise<string[]> {
    const one = await known(servers[0]!, people);
    const other = await known(servers[1]!, people);
    return Object.keys(one).filter((name) => JSON.stringify(one[name]) !== JSON.stringify(other[name]));
  }

  await step('no role can tell from any answer or file whether, when or what a supplier bid', async () => {
    const [here, there] = servers as [SpawnedServer, SpawnedServer];
    expect(await visits(here, links, '590')).toMatch(/Your bid is sealed/);
    await visits(there, links);
    const everyRole = ['coordinator', 'approver', 'treasurer', 'verifier', 'inspector', 'agent', 'delegate0'];
    expect(await differing(everyRole)).toEqual([]);
  });

  await step('the same comparison does find a difference in the log once the bids are opened', async () => {
    for (const server of servers) {
      await moveClock(server, '2026-01-12T16:00:00Z');
      for (const who of ['coordinator', 'approver'])
        await (await Client.of(server, `${who}@village`, 'village')).does('openBids', { purchaseId });
    }
    expect(await differing(['coordinator'])).toEqual(expect.arrayContaining(['log']));
  });
});

it('A supplier’s repeated visits to its bid page add only one version to a versioned bucket', async () => {
  const store = await startBucket();
  const server = await SpawnedServer.here(undefined, { JOINTLY_PAPERS_DIR: store.setting });
  try {
    const village = await found(server, 'village', 3);
    const links = await invited(village, await demanded(village), [village.supplierId]);
    const versions = (): number => store.versions.filter((name) => name.startsWith('/papers/bids/village.')).length;
    expect(versions()).toBe(1);
    await Promise.all([visits(server, links), visits(server, links)]);
    expect(await visits(server, links)).toContain('Our store');
    expect(versions()).toBe(2);
    store.faults.afterWrites = ['drop'];
    expect(await visits(server, links, '590')).toMatch(/Your bid is sealed/);
    await visits(server, links);
    expect(versions()).toBe(3);
  } finally {
    await server.discard();
    store.stop();
  }
});

it('An opened bid is in the association’s archive, as the text whose hash is the supplier’s receipt', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { coordinator, approver } = village.by;
  const purchaseId = await demanded(village);
  const receipt = await visits(server, await invited(village, purchaseId, [village.supplierId]), '590');
  await moveClock(server, '2026-01-12T16:00:00Z');
  for (const officer of [coordinator, approver]) await officer.does('openBids', { purchaseId });
  await coordinator.doesApproved('allowArchive', {});
  const download = await (await signedIn(server, coordinator))(`/village/${archivePath.join('/')}`);
  const { passphrase } = (await coordinator.ask('{ archive { passphrase } }')).archive;

  const archive = await openArchive(new File([await download.arrayBuffer()], 'village.age'), passphrase, () => {});

  const bid = await archive.papers.find(({ name }) => name.endsWith('.txt'))!.text();
  expect(bid).toContain('"amount":"590"');
  expect(receipt.replaceAll(/[\s-]/g, '').toLowerCase()).toContain(hash('sha256', bid).slice(0, 12));
  expect(archive.missingPapers).not.toMatch(/bid:|no intact copy/);
});

it('Opening sealed bids fails while a bid’s file is missing, and works again after a backup is restored', async () => {
  const backups = freshDirectory();
  let server = await SpawnedServer.here();
  const village = await found(server, 'village', 3);
  const purchaseId = await demanded(village);
  const links = await invited(village, purchaseId, [village.supplierId]);
  expect(await visits(server, links, '590')).toMatch(/Your bid is sealed/);
  expect(await visits(server, links)).not.toContain('restored');
  const backup = join(backups, 'monday');
  expect((await jointly(server.directory, ['store', 'backup', backup])).code).toBe(0);
  const { directory } = server;
  const opens = async (who: string) => {
    const opening = 'mutation ($input: OpenBidsInput!) { openBids(input: $input) { userErrors { message } } }';
    const client = await Client.of(server, `${who}@village`, 'village');
    return (await client.send(opening, { input: { purchaseId, idempotencyKey: who } })).body;
  };
  await server.stop();
  rmSync(join(directory, 'bids'), { recursive: true });
  server = await SpawnedServer.here(directory);
  await moveClock(server, '2026-01-12T16:00:00Z');
  expect((await opens('coordinator')).errors[0].message).toMatch(/copy the missing files of the folder bids/);
  await server.stop();
  const restored = await jointly(directory, ['store', 'restore', backup, '--replace']);
  expect([restored.code, restored.out]).toEqual([0, expect.stringContaining('bids from after the backup may be lost')]);
  expect((await jointly(directory, ['projections', 'rebuild'])).code).toBe(0);
  server = await SpawnedServer.here(directory);
  try {
    expect(await visits(server, links)).toMatch(/restored from a backup.*Please send your bid again/);
    const officer = await Client.of(server, 'coordinator@village', 'village');
    const page = await (await signedIn(server, officer))(`/village/purchases/${purchaseId}`);
    expect(await page.text()).toMatch(/restored from a backup.*Ask every supplier to bid again/);
    await moveClock(server, '2026-01-12T16:00:00Z');
    for (const who of ['coordinator', 'approver']) expect((await opens(who)).errors).toBeUndefined();
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { offers { paper { path } } } }';
    // The offers were opened in the requests of other clients, for which this one does not wait.
    const [offer] = await eventually(
      async () => (await coordinator.ask(query, { id: purchaseId })).bulkPurchase.offers,
      (offers) => offers.length > 0,
    );
    expect(await (await fetch(`${server.url}${offer.paper.path}`)).text()).toBe('%PDF-1.7 590 each');
    expect(readdirSync(join(directory, 'bids'))).toEqual([]);
  } finally {
    await server.discard();
    rmSync(backups, { recursive: true });
  }
});
