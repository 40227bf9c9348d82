import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { range } from 'es-toolkit';
import { moveClock, proposals, repeatLater, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { step } from '../../support/harness/story';
import {
  Applicant,
  approve,
  findRequest,
  listRequests,
  openLink,
  passOn,
  toDecision,
} from '../../support/scenes/joining';
import { evidence } from '../../support/scenes/village';
import { ask, exchange, whoHas } from './app';
import { openVillage } from './joining-village';

const anyOtherNumber = ({ answer }: Applicant): string => (answer['number'] === '1000' ? '1001' : '1000');

describe('People ask to join with an app', () => {
  it('two officers let a new firm in, and the code works once', async () => {
    const { server, asks, signIn, coordinator, treasurer } = await openVillage();
    const repeatAll = repeatLater(() => server);
    const dan = await asks('Dan Reed', 'Damson', { phone: '0911 22 33 44', email: ' Dan@Example.org' });
    expect(dan.answer).toEqual({
      status: 'WAITING',
      association_name: 'Village',
      number: expect.stringMatching(/^\d{4}$/),
    });
    const { number } = dan.answer;
    expect(await dan.send({ name: 'Dan again', firm: 'Damson' })).toMatchObject({ number });
    expect(await listRequests(coordinator)).toMatchObject([
      { name: 'Dan Reed', phone: '+251911223344', email: 'dan@example.org' },
    ]);
    expect(await passOn(treasurer, dan)).toBe('NOT_PERMITTED');
    expect(await passOn(coordinator, dan)).toBeUndefined();
    expect(await approve(coordinator, dan)).toBe('SAME_PERSON');
    expect(await exchange(server, `join.village.${dan.secret}`)).toMatchObject({ reason: 'CODE_NOT_GOOD' });
    expect(await approve(treasurer, dan)).toBeUndefined();
    const tokens = await signIn(dan);
    const { data } = await ask(
      server,
      tokens,
      '{ me { person { name confirmedContacts } enterprises { name membership } } }',
    );
    expect(data.me).toEqual({
      person: { name: 'Dan Reed', confirmedContacts: ['PHONE', 'EMAIL'] },
      enterprises: [{ name: 'Damson', membership: 'MEMBER' }],
    });
    expect(await exchange(server, `join.village.${dan.secret}`)).toMatchObject({ reason: 'CODE_USED' });
    expect(
      (await ask(server, tokens, 'mutation { addDevice(input: { idempotencyKey: "a" }) { secret } }')).data.addDevice
        .secret,
    ).toBeNull();
    const { auditAccess } = await treasurer.ask(
      '{ auditAccess { joinedByLink { person { name } givenBy { name } confirmedBy { name } } } }',
    );
    expect(auditAccess.joinedByLink).toEqual([
      { person: { name: 'Dan Reed' }, givenBy: { name: 'Almaz' }, confirmedBy: { name: 'treasurer' } },
    ]);
    await expectSoundLog(server, 'village');
    await repeatAll();
  });

  it('another person’s number lets nobody in, and five wrong numbers end the request', async () => {
    const { server, asks, coordinator, treasurer } = await openVillage();
    const dan = await asks('Dan', 'Damson');
    const eve = await asks('Eve', 'Elm');
    for (const applicant of [dan, eve]) await passOn(coordinator, applicant);
    expect(await approve(treasurer, dan, eve.answer['number'])).toBe('INVALID_INPUT');
    // The same number again, a text that is no number, and a try by the first officer don't count.
    await approve(treasurer, dan, eve.answer['number']);
    await approve(treasurer, dan, '12');
    await approve(coordinator, dan, anyOtherNumber(dan));
    expect((await findRequest(treasurer, dan)).match.triesLeft).toBe(4);
    const rightDecision = await toDecision(treasurer, dan);
    const wrongDecisions = await Promise.all(range(8).map((nth) => toDecision(treasurer, dan, 'FOR', `000${nth}`)));
    await Promise.all(wrongDecisions.map((decision) => treasurer.say('decide', decision)));
    expect(await treasurer.isRefused('decide', rightDecision)).toBe('NOT_FOUND');
    expect(await dan.status()).toBe('WRONG_NUMBER');
    expect(await approve(treasurer, eve)).toBeUndefined();
    await expectSoundLog(server, 'village');
  });

  it('a firm’s signed-in delegate is told, and can agree or refuse', async () => {
    const { server, village, asks, signIn, coordinator, treasurer } = await openVillage();
    const { enterpriseId, by: owner } = village.members[0]!;
    const { by: neighbour } = village.members[1]!;
    const rival = await asks('Rival', 'presser 0', { phone: '0911000111' });
    expect((await findRequest(coordinator, rival)).suggestion).toMatchObject({
      enterprises: [{ id: enterpriseId }],
      hasSignedInDelegate: true,
    });
    await passOn(coordinator, rival, { enterpriseId });

    await step('the request waits, and only that delegate sees it, without its contacts', async () => {
      expect(await approve(treasurer, rival)).toBe('NOTICE_RUNS');
      expect((await owner.ask('{ me { toDo { command } } }')).me.toDo).toEqual([{ command: 'agreeToJoinRequest' }]);
      expect(await listRequests(owner)).toMatchObject([
        { name: 'Rival', phone: null, suggestion: null, match: { waitEndsAt: expect.any(String) } },
      ]);
      expect(await coordinator.ask('{ proposals(first: 5, statuses: [OPEN]) { noApprover } }')).toEqual({
        proposals: [{ noApprover: null }],
      });
      expect(await listRequests(neighbour)).toEqual([]);
    });

    await step('a refusal stands until both officers overrule it', async () => {
      const { number } = rival.answer;
      await owner.does('decide', await toDecision(owner, rival, 'AGAINST'));
      expect(await rival.send()).toMatchObject({ status: 'WAITING', number });
      expect(await passOn(coordinator, rival, { enterpriseId })).toBe('ALREADY_DECIDED');
      expect(await passOn(coordinator, rival, { enterpriseId, overrules: true })).toBeUndefined();
      expect(await approve(treasurer, rival, number)).toBeUndefined();
      expect(await whoHas(server, await signIn(rival))).toBe('Rival');
    });

    await step('an agreement ends the wait, and so does a day', async () => {
      const son = await asks('Son', 'Presser 0');
      const daughter = await asks('Daughter', 'Presser 0');
      for (const applicant of [son, daughter]) await passOn(coordinator, applicant, { enterpriseId });
      await owner.does('agreeToJoinRequest', {
        enterpriseId,
        mandateId: (await findRequest(owner, son)).match.mandate.id,
      });
      expect([await approve(treasurer, son), await approve(treasurer, daughter)]).toEqual([undefined, 'NOTICE_RUNS']);
      await moveClock(server, (await findRequest(treasurer, daughter)).match.waitEndsAt);
      expect(await approve(treasurer, daughter)).toBeUndefined();
    });
    await expectSoundLog(server, 'village');
  });

  it('only a contact person without a role who has never signed in is signed in as an existing person', async () => {
    const { server, village, asks, signIn, coordinator, treasurer, verifier } = await openVillage();
    const members = [{ name: 'Fir Café', person: 'Fay Lund', phones: ['0911555666'] }];
    await treasurer.does(
      'decide',
      verdict(await coordinator.does('registerEnterprises', { members, evidence }, proposals)),
    );

    await step('the listed contact person gets the session, and no second entry', async () => {
      const fay = await asks('fay lund', 'Fir', { phone: '0911777888' });
      const { enterprises, candidates } = (await findRequest(coordinator, fay)).suggestion;
      expect(candidates).toMatchObject([{ signsIn: true, isLikely: true }]);
      await passOn(coordinator, fay, { enterpriseId: enterprises[0].id });
      expect((await findRequest(treasurer, fay)).match.replacedContacts).toEqual(['+251911555666']);
      await approve(treasurer, fay);
      const { data } = await ask(
        server,
        await signIn(fay),
        '{ me { person { id phone } enterprises { mandates { endedAt } } } }',
      );
      expect(data.me.person).toEqual({ id: candidates[0].id, phone: '+251911777888' });
      expect(data.me.enterprises[0].mandates.filter(({ endedAt }: { endedAt: string }) => !endedAt)).toHaveLength(1);
    });

    await step('an officer, and a delegate who has signed in, get only the mandate', async () => {
      const { enterpriseId, personId } = village.members[0]!;
      const officer = await asks('Almaz', 'Acacia', { phone: '0911000111' });
      const delegate = await asks('Somebody', 'Presser 0');
      expect(await passOn(coordinator, officer)).toBe('INVALID_INPUT');
      await passOn(coordinator, officer, {
        personId: (await findRequest(coordinator, officer)).suggestion.candidates[0].id,
      });
      expect(await passOn(coordinator, delegate, { enterpriseId, personId: village.members[1]!.personId })).toBe(
        'NOT_FOUND',
      );
      await passOn(coordinator, delegate, { enterpriseId, personId });
      for (const applicant of [officer, delegate]) {
        expect(await approve(verifier, applicant)).toBeUndefined();
        expect(await applicant.send()).toEqual({ status: 'APPROVED', association_name: 'Village' });
        expect(await exchange(server, `join.village.${applicant.secret}`)).toMatchObject({ reason: 'CODE_NOT_GOOD' });
      }
      const { me } = await coordinator.ask('{ me { person { phone } enterprises { name } } }');
      expect(me).toEqual({ person: { phone: null }, enterprises: [{ name: 'Acacia' }] });
    });
    await expectSoundLog(server, 'village');
  });

  it('a link and a request last 14 days, and a request outlasts its link', async () => {
    const { server, link, asks, coordinator, treasurer } = await openVillage();
    const dan = await asks('Dan', 'Damson');
    const eve = await asks('Eve', 'Elm');
    const fay = await asks('Fay', 'Fir');
    const newLink = await openLink(treasurer);
    const statusAt = (path: string) => new Applicant(server, path).status();
    const paths = [link, newLink, newLink.slice(0, -1), newLink.replace('village', 'nobody')];
    expect(await Promise.all(paths.map(statusAt))).toEqual(['NO_LINK', 'OPEN', 'NO_LINK', 'NO_LINK']);
    for (const applicant of [dan, eve]) await passOn(coordinator, applicant);
    await treasurer.does('decide', await toDecision(treasurer, eve, 'AGAINST'));
    expect([await dan.status(), await eve.status()]).toEqual(['WAITING', 'REFUSED']);
    await moveClock(server, '2026-01-20T08:00:00Z');
    expect([await statusAt(newLink), await dan.status(), await fay.status()]).toEqual(['NO_LINK', 'LAPSED', 'LAPSED']);
    expect(await treasurer.ask('{ joinLink { path } joinRequests { id } proposals { id } }')).toEqual({
      joinLink: null,
      joinRequests: [],
      proposals: [],
    });
    await expectSoundLog(server, 'village');
  });

  it('a flood fills the list, writes nothing to the log, and is dismissed at once', async () => {
    const { server, link, asks, coordinator, treasurer } = await openVillage();
    const countEvents = async () => (await treasurer.ask('{ checkpoint { size } }')).checkpoint.size;
    const before = await countEvents();
    const flood = await Promise.all(range(205).map((index) => asks(`Stranger ${index}`, 'Presser 0')));
    const numbers = flood.flatMap(({ answer }) => answer['number'] ?? []);
    expect([numbers.length, new Set(numbers).size]).toEqual([200, 200]);
    expect(await new Applicant(server, link).status()).toBe('FULL');
    const folder = join(server.directory, 'sign-in', 'requests');
    expect(readFileSync(join(folder, readdirSync(folder)[0]!), 'latin1')).not.toContain('Stranger');
    const requestIds = (await listRequests(treasurer)).map(({ id }: { id: string }) => id);
    await treasurer.does('dismissJoinRequests', { requestIds });
    expect([await flood[0]!.status(), await listRequests(coordinator), await countEvents()]).toEqual([
      'REFUSED',
      [],
      before,
    ]);
    expect(await new Applicant(server, link).status()).toBe('OPEN');
  });

  it('refuses what can’t be stored, and a closed association takes no request', async () => {
    const { server, link, asks, coordinator, village } = await openVillage();
    const mistakes = [
      { phone: '12' },
      { email: 'dan at home' },
      { name: 'D'.repeat(201) },
      { secret: randomUUID().slice(0, 8) },
    ];
    for (const mistake of mistakes)
      expect((await asks('Dan', 'Damson', mistake)).answer['error']).toBe('invalid_request');
    const member = village.members[0]!.by;
    expect(await member.isRefused('dismissJoinRequests', { requestIds: [] })).toBe('NOT_PERMITTED');
    expect(await member.ask('{ joinLink { path } joinRequestCount }')).toEqual({ joinLink: null, joinRequestCount: 0 });
    await coordinator.doesApproved('closeAssociation', {});
    expect(await new Applicant(server, link).status()).toBe('NO_LINK');
    expect(await coordinator.isRefused('openJoinLink', {})).toBe('ASSOCIATION_CLOSED');
  });
});
