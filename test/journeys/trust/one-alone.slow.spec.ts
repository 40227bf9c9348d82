import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import { codesFor, enterWith, type Halves } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg, opening } from '../../support/scenes/village';

/** Sixty-four zeros prove that nobody looked. */
const made = { uri: 'file:nothing.pdf', sha256: '0'.repeat(64) };

test('A coordinator who acts alone cannot avoid a second person’s approval by making up people, firms or documents', async () => {
  let purchaseId: string;
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);

  const ghost = (who: string): Promise<Client> => Client.of(server, who, 'village');
  const person = (who: string) => ({ name: who, login: { subject: who } });

  await step('can’t create a person who approves their proposals', async () => {
    const { coordinator } = village.by;
    const { personId } = await coordinator.does('registerPerson', { person: person('ghost') }, 'personId');
    const given = await coordinator.does('grantRole', { personId, role: 'AWARD_COMMITTEE' }, proposals);
    const approves = verdict(given, 'FOR', undefined, { subject: 'ghost' });
    await expect((await ghost('ghost')).isRefused('decide', approves)).rejects.toThrow('ASSOCIATION_UNKNOWN');
    expect(await coordinator.isRefused('decide', approves)).toBe('SAME_PERSON');
    expect((await (await ghost('ghost')).ask('{ me { roles } }')).me.roles).toEqual([]);
  });

  await step('can’t create a member that they act for', async () => {
    const { coordinator } = village.by;
    const { clusterId } = village;
    const firm = { name: 'Ghosts', registrationNumber: '0', kind: 'FIRM', size: 'MICRO', clusterId, sector: 'Oil' };
    const delegate = { person: person('shade'), scopes: ['COMMIT'], evidence: made };
    const entered = await coordinator.does(
      'registerEnterprise',
      { ...firm, isMember: true, delegate },
      `enterprise { mandates { given confirmedBy { name } } } ${proposals}`,
    );
    expect(entered['enterprise'].mandates).toEqual([{ given: 'RECORDED_ON_BEHALF', confirmedBy: null }]);
    const approves = verdict(entered, 'FOR', undefined, { subject: 'shade' });
    await expect((await ghost('shade')).isRefused('decide', approves)).rejects.toThrow('ASSOCIATION_UNKNOWN');
    expect(await coordinator.isRefused('decide', approves)).toBe('SAME_PERSON');
  });

  await step('can’t sign in as another person, since they have only half of each code', async () => {
    const people = village.members.slice(0, 2).map(({ personId }) => personId);
    const [[asked, approved], [another, its]] = (await codesFor(village, people)) as [Halves, Halves];
    const statusOf = async (code: string) => (await enterWith(server, code)).status;
    const tries = [asked, approved, asked + asked, approved + approved, `${approved} ${asked}`];
    expect(await Promise.all(tries.map(statusOf))).toEqual([422, 422, 422, 422, 303]);

    for (let guess = 10_000; guess < 10_010; guess++) await statusOf(`${its}${guess}`);
    expect(await statusOf(`${another}${its}`)).toBe(422);
  });

  await step('can’t sign in as a delegate whom somebody else confirmed', async () => {
    const { coordinator, treasurer } = village.by;
    const [member] = village.members;
    const { personId } = await coordinator.does(
      'registerPerson',
      { person: { name: 'Hawi Tolosa', login: { subject: 'mine' } } },
      'personId',
    );
    const mandate = { enterpriseId: member!.enterpriseId, personId, scopes: ['COMMIT'], evidence };
    const signed = await coordinator.does('appointDelegate', mandate, proposals);
    const asHawiSays = verdict(signed, 'FOR', undefined, { subject: 'hawi' });
    expect(await treasurer.isRefused('decide', asHawiSays)).toBe('SIGNS_IN_OTHERWISE');
    await treasurer.does('decide', verdict(signed, 'AGAINST', 'Hawi signs in otherwise.'));
  });

  await step('can’t change another person’s login alone, and an approval ends the old login', async () => {
    const { coordinator, treasurer } = village.by;
    const { personId } = await coordinator.does('registerPerson', { person: person('hawii') }, 'personId');
    const isSomebody = async (who: string) => (await (await ghost(who)).ask('{ me { person { id } } }')).me.person.id;
    const corrected = await coordinator.does('correctEntry', { id: personId, login: { subject: 'hawi' } }, proposals);
    await expect(isSomebody('hawi')).rejects.toThrow('ASSOCIATION_UNKNOWN');
    expect(await isSomebody('hawii')).toBe(personId);
    const says = (subject: string) => verdict(corrected, 'FOR', undefined, { subject });
    expect(await coordinator.isRefused('decide', says('hawi'))).toBe('SAME_PERSON');
    expect(await treasurer.isRefused('decide', says('hawii'))).toBe('SIGNS_IN_OTHERWISE');
    await treasurer.does('decide', says('hawi'));
    expect(await isSomebody('hawi')).toBe(personId);
    await expect(isSomebody('hawii')).rejects.toThrow('ASSOCIATION_UNKNOWN');
  });

  await step('can’t change a person’s phone number until a second person confirms it', async () => {
    const { coordinator, treasurer } = village.by;
    const entered = { person: { ...person('almaz'), phone: '+251911000001' } };
    const { personId } = await coordinator.does('registerPerson', entered, 'personId');
    const shown = 'node { ... on Person { id phone newPhone } }';
    const changed = await coordinator.does(
      'correctEntry',
      { id: personId, phone: '+251911000002' },
      `${shown} ${proposals}`,
    );
    expect(changed.node).toEqual({ id: personId, phone: '+251911000001', newPhone: '+251911000002' });
    expect(await coordinator.isRefused('decide', verdict(changed))).toBe('SAME_PERSON');
    await treasurer.does('decide', verdict(changed));
    const { person: now } = await coordinator.ask(`{ person(id: "${personId}") { phone newPhone } }`);
    expect(now).toEqual({ phone: '+251911000002', newPhone: null });
  });

  const recordsCommitment = () => {
    const { enterpriseId } = village.members[0]!;
    const terms = { quantity: kg(500), maximumLandedUnitPrice: birr(99), termsVersion: 1 };
    return village.by.coordinator.does('makeCommitment', { purchaseId, enterpriseId, ...terms, evidence: made });
  };

  const committed = async (by: Client) => {
    const query = `query ($id: ID!) {
      bulkPurchase(id: $id) {
        participants(first: 9) { nodes { commitment { quantity { value } given givenBy { name } confirmedBy { name } } } }
      }
    }`;
    const { bulkPurchase } = await by.ask(query, { id: purchaseId }, village.by.treasurer.token);
    return bulkPurchase.participants.nodes[0]?.commitment ?? null;
  };

  await step('can’t commit a member to a purchase', async () => {
    const { coordinator, approver, verifier } = village.by;
    const [member, ...others] = village.members;
    const enterpriseIds = village.members.map((member) => member.enterpriseId);
    purchaseId = (await coordinator.does('openBulkPurchase', opening(village), 'purchaseId')).purchaseId;
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    for (const one of others)
      await one.by.does('registerDemand', {
        purchaseId,
        enterpriseId: one.enterpriseId,
        quantity: kg(500),
        termsVersion: 1,
      });
    await coordinator.does('closeDemand', { purchaseId });
    const list = { basis: 'STANDALONE', source: 'List', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const schedule = [{ from: '0', unitPrice: birr(90) }];
    const declared = await coordinator.does('declareBaseline', { purchaseId, ...list, schedule }, proposals);
    await verifier.does('decide', verdict(declared));
    const offer = { supplierId: village.supplierId, tiers: schedule, charges: [], expiresAt: '2026-02-01T00:00:00Z' };
    const { offerId } = await coordinator.does('recordOffer', { purchaseId, ...offer, evidence }, 'offerId');
    const award = { offerId, reason: 'The only one.' };
    await approver.does('decide', verdict(await coordinator.does('awardDirectly', award, proposals)));

    await recordsCommitment();
    expect(await committed(member!.by)).toBeNull();
  });

  await step('sees why a paper was rejected, as does its member, but no other member', async () => {
    const { coordinator, treasurer } = village.by;
    const waiting = (await treasurer.ask('{ proposals { id kind } }')).proposals;
    const recorded = waiting.filter(({ kind }: { kind: string }) => kind === 'WORD');
    await treasurer.does('decide', verdict({ proposals: recorded }, 'AGAINST', 'The paper says 50 kg.'));
    const rejected = async (who: Client) => {
      const query = 'query ($id: ID!) { bulkPurchase(id: $id) { rejectedPapers { reason enterprise { name } } } }';
      return (await who.ask(query, { id: purchaseId })).bulkPurchase.rejectedPapers;
    };
    const found = [{ reason: 'The paper says 50 kg.', enterprise: { name: 'Presser 0' } }];
    const [member, other] = village.members;
    expect(await Promise.all([coordinator, member!.by, other!.by].map(rejected))).toEqual([found, found, []]);
    await recordsCommitment();
  });

  await step('binds a member only after another person has seen the paper and confirmed it', async () => {
    const { treasurer } = village.by;
    const [member] = village.members;
    const query = '{ proposals { id kind enterprise { name } terms { field value } evidence { uri sha256 } } }';
    const waiting = await treasurer.ask(query, {}, village.by.coordinator.token);
    const [signedPaper] = waiting.proposals.filter(({ kind }: { kind: string }) => kind === 'WORD');
    expect(signedPaper).toMatchObject({ enterprise: { name: 'Presser 0' }, evidence: made });
    expect(signedPaper.terms).toContainEqual({ field: 'quantity', value: '500 kg' });
    await treasurer.does('decide', verdict({ proposals: [signedPaper] }));
    expect(await committed(member!.by)).toEqual({
      quantity: { value: '500' },
      given: 'CONFIRMED_ON_BEHALF',
      givenBy: { name: 'Almaz' },
      confirmedBy: { name: 'treasurer' },
    });
  });

  await step('is asked for new codes for members whose codes ran out before they signed in', async () => {
    const { coordinator, treasurer, verifier } = village.by;
    const question = '{ expiredSignInCodes { persons { id } } }';
    const { now } = await (
      await fetch(`${server.url}/demo/clock`, {
        headers: { authorization: `Bearer ${await server.token('operator')}` },
      })
    ).json();
    expect(await coordinator.ask(question)).toEqual({ expiredSignInCodes: null });
    await moveClock(server, new Date(Date.parse(now) + 4 * 86_400_000).toISOString());
    const id = village.members[1]!.personId;
    expect(await treasurer.ask(question)).toEqual({ expiredSignInCodes: { persons: [{ id }] } });
    expect(await verifier.ask(question)).toEqual({ expiredSignInCodes: null });
    await codesFor(village, [id]);
    expect(await coordinator.ask(question)).toEqual({ expiredSignInCodes: null });
  });
});
