import { Client, eventually, proposals, verdict } from '../../support/harness/client';
import { decide, foundCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { enterWith } from '../../support/harness/sign-in';
import { statutes } from '../../support/scenes/statutes';
import { found } from '../../support/scenes/village';
import { castFor } from './cast';
import { openTo, questionsOpenTo } from './trying';

describe('An association’s data', () => {
  let server: SpawnedServer;
  let cast: Awaited<ReturnType<typeof castFor>>;
  beforeAll(async () => {
    server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
    cast = await castFor(server, ['MEDIATOR']);
  });
  afterAll(() => server.discard());

  const personOf = async (who: Client): Promise<string> => (await who.ask('{ me { person { id } } }')).me.person.id;
  const reads = (who: Client): Promise<readonly string[]> => questionsOpenTo(who, cast.named);

  /** The address of the minutes of a cluster, as somebody gets it who reads them. */
  const paperFor = async (who: Client): Promise<string> => {
    const { coordinator } = cast.village.by;
    const { clusterId } = cast.village;
    const headers = {
      authorization: `Bearer ${await server.token('coordinator@village')}`,
      'content-type': 'application/pdf',
      'jointly-association': 'village',
    };
    const kept = await fetch(`${server.url}/evidence`, { method: 'POST', headers, body: '%PDF-1.7 minutes' });
    const minutes = { clusterId, body: 'COMMISSION', heldAt: '2026-01-04T08:00:00Z', decided: 'To buy seed.' };
    await coordinator.does('recordClusterMinutes', { ...minutes, evidence: await kept.json() });
    const query = 'query ($id: ID!) { cluster(id: $id) { minutes { evidence { path } } } }';
    const { cluster } = await who.ask(query, { id: clusterId }, coordinator.token);
    return server.url + cluster.minutes.at(-1).evidence.path;
  };

  /** What people without a part can do: look at themselves and their sessions, and get codes to sign in with. */
  const nothing = [
    'addedDevices',
    'joinRequestCount',
    'me',
    'myMessages',
    'pushOffer',
    'pushSubscriptions',
    'sessions',
    'signInSheets',
  ];

  it('can be read by a mediator only until the role is revoked', async () => {
    const mediator = cast.by['MEDIATOR']!;
    expect(await reads(mediator)).toContain('enterprises');
    const paper = await paperFor(mediator);
    expect((await fetch(paper)).status).toBe(200);
    const personId = await personOf(mediator);
    await cast.village.by.coordinator.doesApproved('revokeRole', { personId, role: 'MEDIATOR' });
    expect((await fetch(paper)).status).toBe(404);
    expect([...(await openTo(mediator, cast.named, 'former mediator'))]).toEqual([
      ...nothing,
      'changeOwnContacts',
      'chooseMessages',
      'endSession',
      'giveOwnSignInCode',
      'sendTestPush',
    ]);
    expect(await mediator.ask('{ me { roles person { name } toDo { command } associations { id } } }')).toEqual({
      me: { roles: [], person: { name: 'MEDIATOR' }, toDo: [], associations: [] },
    });
    const { signInSheets } = await mediator.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
    const entered = await enterWith(server, signInSheets[0].codes[0].half);
    const cookie = entered.headers
      .getSetCookie()
      .map((setCookie) => setCookie.split(';')[0])
      .join('; ');
    const pageAt = (path: string) => fetch(server.url + path, { headers: { cookie }, redirect: 'manual' });
    const [home, members, day] = await Promise.all(['/village', '/village/members', '/my-day'].map(pageAt));
    expect([home!.status, members!.status, day!.status]).toEqual([403, 403, 200]);
    expect(await home!.text()).toContain('<h1>You have no role in this association at present.');
    await mediator.does('signOutEverywhere', { personId });
    expect((await pageAt('/village')).status).toBe(401);
  });

  it('can be read by a machine’s custodian until another custodian is named', async () => {
    const custodian = cast.by['custodian']!;
    expect(await reads(custodian)).toContain('sharedAssets');
    const { coordinator } = cast.village.by;
    const custodians = [await personOf(coordinator)];
    await coordinator.does('nameCustodians', { assetId: cast.named['assetId'], custodians });
    expect(await reads(custodian)).toEqual(nothing);
  });

  it('can be read by a member’s delegate until their last mandate is ended', async () => {
    const { by: delegate, enterpriseId: id } = cast.village.members[0]!;
    const query = 'query ($id: ID!) { enterprise(id: $id) { mandates { id } } }';
    const [last, ...others] = (await delegate.ask(query, { id })).enterprise.mandates as { id: string }[];
    const { coordinator } = cast.village.by;
    for (const { id: mandateId } of others) await coordinator.does('endMandate', { mandateId });
    expect(await reads(delegate)).toContain('bulkPurchases');
    await coordinator.does('endMandate', { mandateId: last!.id });
    expect(await reads(delegate)).toEqual(nothing);
  });

  it('can be read by a person with a new role once a second person has confirmed the role', async () => {
    const { coordinator, treasurer } = cast.village.by;
    const person = { name: 'Hawi', login: { subject: 'hawi' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    const granted = await coordinator.does('grantRole', { personId, role: 'VERIFIER' }, proposals);
    const hawi = await Client.of(server, 'hawi', 'village');
    expect(await reads(hawi)).toEqual(nothing);
    await treasurer.does('decide', verdict(granted, 'FOR', undefined, { subject: 'hawi' }));
    expect(await reads(hawi)).toContain('bulkPurchases');
  });

  it('can be read by the chair of a consortium that is not yet a legal person', async () => {
    const village = await found(server, 'other', 4);
    const { coordinator } = village.by;
    const company = { clusterId: village.clusterId, title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z' };
    const proposed = { ...company, rulePackId: 'ethiopia_plc', rules: statutes() };
    const { consortiumId } = await coordinator.does('proposeConsortium', proposed, 'consortiumId');
    await foundCompany(village, consortiumId);
    const person = { name: 'Chaltu', login: { subject: 'chaltu' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    const chair = await Client.of(server, 'chaltu', 'other');
    expect((await chair.send('{ consortia(first: 1) { nodes { id } } }')).body.errors[0].extensions.code).toBe(
      'ASSOCIATION_UNKNOWN',
    );
    const agenda = [{ subject: 'ELECT', personId, office: 'CHAIR' }];
    const when = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
    await decide(server, village, { consortiumId, agenda, ...when });
    const read = () => chair.send('{ consortia(first: 1) { nodes { officers { person { id } } } } }');
    const { body } = await eventually(read, (answer) => !answer.body.errors);
    expect(body.data.consortia.nodes).toEqual([{ officers: [{ person: { id: personId } }] }]);
  });
});
