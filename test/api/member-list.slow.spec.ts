import { CommandExecutor, LogUnreachable } from '@jointly/event-store';
import { eventually, moveClock, proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { evidence, found } from '../support/scenes/village';

describe('Importing a list of members', () => {
  let server: SpawnedServer;
  beforeAll(async () => {
    server = await SpawnedServer.here();
  });
  afterAll(() => server.discard());

  it('can add a delegate to a former member, and does not renew its membership', async () => {
    const { by, members } = await found(server, 'village', 1);
    const id = members[0]!.enterpriseId;
    await by.coordinator.doesApproved('endMembership', { enterpriseId: id, reason: 'Moved away.' });
    const member = { id, name: 'Presser 0', person: 'Sara', phones: ['0911223344'] };
    await by.coordinator.does('registerEnterprises', { members: [member], evidence });
    const { enterprise } = await by.coordinator.ask(
      `{ enterprise(id: "${id}") { membership mandates { person { name } } } }`,
    );
    expect(enterprise.membership).toBe('FORMER');
    expect(enterprise.mandates).toContainEqual({ person: { name: 'Sara' } });
  });

  it('appoints nobody without the paper, says so, and appoints them when the paper follows', async () => {
    const { by } = await found(server, 'guder', 0);
    const members = [{ name: 'Alder' }, { name: 'Cedar', person: 'Sara' }];
    const enter = (paper: object) =>
      by.coordinator.does(
        'registerEnterprises',
        { members, ...paper },
        'listed { entered unappointed } proposals { kind }',
      );
    expect(await enter({})).toMatchObject({ listed: { entered: 2, unappointed: 1 }, proposals: [] });
    expect(await enter({ evidence })).toMatchObject({
      listed: { entered: 0, unappointed: 0 },
      proposals: [{ kind: 'MANDATE' }],
    });
  });

  it('returns a proposal that awaits approval for each imported member', async () => {
    const { by } = await found(server, 'holeta', 0);
    const members = ['Hawi', 'Sara', 'Tola'].map((name, n) => ({ name, phones: [`091122334${n}`] }));
    const { proposals } = await by.coordinator.does(
      'registerEnterprises',
      { members, evidence },
      'proposals { kind enterprise { name } }',
    );
    const names = (proposals as { enterprise: { name: string } }[]).map(({ enterprise }) => enterprise.name);
    expect(names.sort()).toEqual(['Hawi', 'Sara', 'Tola']);
  });

  it('gives each member a different number, also while other members are registered concurrently', async () => {
    const { by, clusterId } = await found(server, 'adama', 1);
    const artisan = { kind: 'ARTISAN', size: 'MICRO', sector: 'Oil', clusterId, isMember: true };
    const entered = await Promise.all(
      ['Hawi', 'Sara', 'Tola', 'Almaz'].map((name) =>
        by.coordinator.does('registerEnterprise', { ...artisan, name }, 'enterprise { memberNumber }'),
      ),
    );
    const numbers = entered.map(({ enterprise }) => enterprise.memberNumber as string);
    expect(numbers.sort()).toEqual(['M-1', 'M-2', 'M-3', 'M-4']);
  });

  it('keeps the association’s own member numbers, and gives none of them twice', async () => {
    const { coordinator, treasurer } = (await found(server, 'numbers', 0)).by;
    const enter = async (...members: object[]) =>
      (await coordinator.say('registerEnterprises', { members, evidence })).userErrors;
    const list = async (search = '', searchesNumbers = true) => {
      const { enterprises } = await coordinator.ask(
        `{ enterprises(first: 20, byName: true, search: "${search}", searchesNumbers: ${searchesNumbers}) { nodes { id name memberNumber } } }`,
      );
      return enterprises.nodes as Record<'id' | 'name' | 'memberNumber', string>[];
    };
    const taken = [{ code: 'NUMBER_OF_ANOTHER' }];
    const ivy = { name: 'Ivy', memberNumber: 'M-1' };
    const elms = ['007', '8'].map((memberNumber) => ({ name: 'Elm', memberNumber }));
    await enter({ name: 'Alder' }, { name: 'Oak', registrationNumber: '215' });
    expect(await enter(ivy)).toMatchObject(taken);
    expect(
      await enter({ name: 'Larch' }, { ...ivy, isNew: true }, { name: 'Juniper', memberNumber: 'M002' }, ...elms),
    ).toEqual([]);
    expect(await enter(ivy, ...elms, { name: 'Oak', memberNumber: '215' }, { name: 'Pine' })).toEqual([]);
    expect(await enter({ name: 'Yew', memberNumber: '7', isNew: true })).toMatchObject(taken);
    expect(await enter({ name: 'Yew', memberNumber: '9' }, { name: 'Fir', memberNumber: '09' })).toMatchObject(taken);
    expect(await enter({ name: 'Elm', memberNumber: '9' })).toMatchObject([{ code: 'SAME_NAME' }]);
    expect(await list('M-3', false)).toEqual([]);
    const id = (await list('0215'))[0]?.id;
    expect((await coordinator.say('correctEntry', { id, memberNumber: '08' })).userErrors).toMatchObject(taken);
    expect((await treasurer.say('correctEntry', { id, memberNumber: '216' })).userErrors).toHaveLength(1);
    await coordinator.does('correctEntry', { id, memberNumber: '216' });
    expect(
      (await list())
        .map(({ name, memberNumber }) => `${name} ${memberNumber}`)
        .sort()
        .join(', '),
    ).toBe('Alder M-4, Elm 007, Elm 8, Ivy M-1, Juniper M002, Larch M-3, Oak 216, Pine M-5');
  });

  it('names the holder of a member number that an unclear row would take', async () => {
    const { coordinator } = (await found(server, 'holders', 0)).by;
    const members = [{ name: 'Alder' }, { name: 'Ivy', memberNumber: '107' }];
    await coordinator.does('registerEnterprises', { members, evidence });
    const { memberListChanges } = await coordinator.ask(
      '{ memberListChanges(members: [{ name: "Ivy", memberNumber: "M-1" }]) { outcome enterprises { name } } }',
    );
    expect(memberListChanges).toEqual([{ outcome: 'UNCLEAR', enterprises: [{ name: 'Ivy' }, { name: 'Alder' }] }]);
  });

  it('asks before a member with its own member number gets a second registration number', async () => {
    const { coordinator } = (await found(server, 'twice', 0)).by;
    const enter = async (numbers: object) => {
      const members = [{ name: 'Ivy', phones: ['0911223344'], ...numbers }];
      return (await coordinator.say('registerEnterprises', { members, evidence })).userErrors;
    };
    for (const registrationNumber of ['0555', '0555', '555'])
      expect(await enter({ memberNumber: '107', registrationNumber })).toEqual([]);
    expect(await enter({ memberNumber: '107', registrationNumber: '666' })).toMatchObject([{ code: 'SAME_NAME' }]);
    expect(await enter({ registrationNumber: '777' })).toMatchObject([{ code: 'SAME_NAME' }]);
  });

  it('hides the signed list from a member if other members are on it too', async () => {
    const { by, members } = await found(server, 'ambo', 2);
    const appoints = async (enterpriseId: string, name: string) => {
      const { personId } = await by.coordinator.does('registerPerson', { person: { name } }, 'personId');
      await by.coordinator.does('appointDelegate', { enterpriseId, personId, scopes: ['COMMIT'], evidence: list });
    };
    const list = { ...evidence, sha256: 'b'.repeat(64) };
    const seen = () => members[0]!.by.ask('{ proposals { evidence { sha256 } } }');
    await appoints(members[0]!.enterpriseId, 'Sara');
    expect(await seen()).toEqual({ proposals: [{ evidence: { sha256: list.sha256 } }] });
    await appoints(members[1]!.enterpriseId, 'Tola');
    const withoutPaper = await eventually(seen, ({ proposals }) => proposals[0].evidence === null);
    expect(withoutPaper).toEqual({ proposals: [{ evidence: null }] });
  });

  it('tells a namesake from an existing member by telephone and registration number', async () => {
    const { by } = await found(server, 'valley', 0);
    const enter = (...members: object[]) => by.coordinator.say('registerEnterprises', { members, evidence });
    const abebe = { name: 'Abebe Kebede', village: 'Ambo', phones: ['0911223344'] };
    const another = { name: 'ABEBE KEBEDE', village: 'Holeta', phones: ['0922334455'] };
    const refused = [{ code: 'SAME_NAME', path: 'members.0' }];
    expect(
      (await enter({ ...abebe, name: 'Sara Alemu' }, { ...another, name: 'Sara Alemu' })).userErrors,
    ).toMatchObject([{ code: 'SAME_NAME', path: 'members.1' }]);
    expect((await enter(abebe)).userErrors).toEqual([]);
    expect((await enter({ ...another, name: abebe.name })).userErrors).toMatchObject(refused);
    expect((await enter({ ...another, name: abebe.name, registrationNumber: 'ID 7' })).userErrors).toEqual([]);
    expect((await enter({ ...abebe, village: 'Guder' })).userErrors).toEqual([]);
    const { enterprises } = await by.coordinator.ask('{ enterprises(first: 9) { nodes { village } } }');
    expect(enterprises.nodes.map(({ village }: { village: string }) => village)).toEqual(['Guder', 'Holeta']);
  });

  it('has a preview of its changes, which flags rows that may be an existing member', async () => {
    const { by } = await found(server, 'hills', 0);
    const enter = (...members: object[]) => by.coordinator.say('registerEnterprises', { members, evidence });
    const query = `query ($members: [ListedMemberInput!]!) {
      memberListChanges(members: $members) { outcome enterprises { id } differences { field before after } }
    }`;
    const preview = async (member: object) =>
      (await by.coordinator.ask(query, { members: [member] })).memberListChanges[0];
    const mill = { name: 'Ambo Mill', registrationNumber: '0045871', person: 'Yusuf', email: 'yusuf@example.org' };
    const sara = { name: 'Sara Alemu', village: 'Ambo', phones: ['0911223344'] };
    const tola = { name: 'Tola Press', registrationNumber: '7' };
    await enter(mill, sara, tola);
    const [{ id }] = (await preview(tola)).enterprises;
    await by.coordinator.doesApproved('endMembership', { enterpriseId: id, reason: 'Expelled.' });
    const outcomes: [object, string][] = [
      [{ name: ' \u200fAmbo Mill' }, 'UNCHANGED'],
      [{ ...mill, registrationNumber: '45871' }, 'UNCHANGED'],
      [{ name: 'Holeta Bakery', registrationNumber: '0045871' }, 'UNCLEAR'],
      [{ name: 'Holeta Bakery', registrationNumber: 'M-1' }, 'UNCLEAR'],
      [{ name: 'Sara Alemu', person: 'Hawi' }, 'UNCLEAR'],
      [{ ...sara, name: 'Sarah Alemu' }, 'UNCLEAR'],
      [{ ...sara, name: 'Sara’s Second Shop' }, 'NEW'],
      [tola, 'LEFT'],
    ];
    for (const [row, outcome] of outcomes) expect([row, (await preview(row)).outcome]).toEqual([row, outcome]);
    expect((await preview({ ...mill, person: 'Yussuf' })).differences).toEqual([
      { field: 'person', before: 'Yusuf', after: 'Yussuf' },
    ]);
    const bakery = { name: 'Holeta Bakery', registrationNumber: '0045871' };
    expect((await enter(bakery)).userErrors).toMatchObject([{ code: 'NUMBER_OF_ANOTHER' }]);
    expect((await enter(tola)).userErrors).toMatchObject([{ code: 'FORMER_MEMBER' }]);
    const namesake = { name: 'Sara Alemu', village: 'Guder', isNew: true };
    const numbered = { ...sara, registrationNumber: 'ET 9' };
    expect((await enter(tola, numbered, namesake, { ...bakery, isNew: true })).userErrors).toEqual([]);
    expect((await preview({ name: 'Sara Alemu', registrationNumber: 'ET9' })).outcome).toBe('UNCHANGED');
    const { enterprises } = await by.coordinator.ask(
      '{ enterprises(first: 9, byName: true, membership: MEMBER) { nodes { name } } }',
    );
    expect(enterprises.nodes.flatMap(Object.values)).toEqual([
      'Ambo Mill',
      'Holeta Bakery',
      'Sara Alemu',
      'Sara Alemu',
    ]);
    expect((await by.treasurer.send(query, { members: [mill] })).body.data).toEqual({ memberListChanges: null });
  });

  it('completes an earlier import that was cut off before it granted the mandates, and enters no person twice', async () => {
    const { coordinator } = (await found(server, 'sebeta', 0)).by;
    const namesake = await coordinator.does('registerPerson', { person: { name: 'Sara' } }, 'personId');
    const list = { members: ['Mill', 'Bakery'].map((name) => ({ name, person: 'Sara' })), evidence };
    const people: string[] = [];
    const { execute } = CommandExecutor.prototype;
    const cutOff = jest.spyOn(CommandExecutor.prototype, 'execute').mockImplementation(function (
      this: CommandExecutor,
      request,
    ) {
      if (request.type !== 'AppointDelegate') return execute.call(this, request);
      people.push(request.data['personId'] as string);
      return Promise.reject(new LogUnreachable('the test cut it off'));
    });
    await expect(coordinator.say('registerEnterprises', list)).rejects.toThrow();
    cutOff.mockRestore();
    expect(await coordinator.ask('{ memberImport { status } }')).toEqual({ memberImport: { status: 'STOPPED' } });

    // This request has another idempotency key, like a list that is uploaded again.
    const answer = await coordinator.does('registerEnterprises', list, 'proposals { person { id } }');
    const holders = (answer['proposals'] as { person: { id: string } }[]).map(({ person }) => person.id);
    expect(holders.sort()).toEqual(people.sort());
    expect(holders).toHaveLength(2);
    expect(holders).not.toContain(namesake['personId']);
  });

  it('gives a new mandate to a person whose mandate has expired', async () => {
    // It moves the clock, so it has a server of its own.
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const { by, members } = await found(server, 'guder', 1);
    const enterpriseId = members[0]!.enterpriseId;
    const { personId } = await by.coordinator.does('registerPerson', { person: { name: 'Sara' } }, 'personId');
    const mandate = { enterpriseId, personId, scopes: ['COMMIT'], end: '2100-01-01T00:00:00.000Z', evidence };
    await by.treasurer.does('decide', verdict(await by.coordinator.does('appointDelegate', mandate, proposals)));
    const enter = async () => {
      const listed = { id: enterpriseId, name: 'Presser 0', person: 'Sara' };
      const answer = await by.coordinator.does('registerEnterprises', { members: [listed], evidence }, proposals);
      return (answer['proposals'] as object[]).length;
    };
    expect(await enter()).toBe(0);
    await moveClock(server, '2100-01-02T00:00:00.000Z');
    expect(await enter()).toBe(1);
  });
});
