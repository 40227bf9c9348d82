import { anonymousHolder, WorkBudget } from '../../../apps/api/src/core/graphql/limits/work-budget';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';

describe('Sign-in codes by message', () => {
  let receivers: Receivers;
  let server: SpawnedServer;
  let village: Village;

  beforeAll(async () => {
    receivers = await Receivers.start();
    server = await SpawnedServer.here(undefined, receivers.settings);
    village = await found(server, 'village', 3);
    const [one, other, third] = village.members;
    await isReachedBy(village, one!.personId, { phone: '+251911000001' });
    await isReachedBy(village, other!.personId, { phone: '+251911000001' });
    await village.by.coordinator.does('correctEntry', { id: third!.personId, phone: '+251911000003' });
  });
  afterAll(async () => {
    await server?.discard();
    await receivers?.stop();
  });

  const send = (path: string, fields: Record<string, string>, cookie = ''): Promise<Response> =>
    fetch(`${server.url}${path}`, {
      method: 'POST',
      redirect: 'manual',
      headers: { origin: receivers.settings['JOINTLY_PUBLIC_URL']!, cookie },
      body: new URLSearchParams(fields),
    });
  const then = '/village/purchases?for=firm';
  const ask = (to: string): Promise<Response> => send('/enter', { to, then });

  it('are sent separately for each person on a shared telephone, and lead back to the page that was asked for', async () => {
    expect(await (await ask('0911 00 00 01')).text()).toContain('a code is on its way');
    await receivers.have(2);
    expect(new Set(receivers.posts.map(({ type, to }) => `${type} ${to}`))).toEqual(
      new Set(['sign_in.code +251911000001']),
    );
    for (const { parts } of receivers.posts) {
      const page = await (await fetch(`${server.url}${new URL(parts['link']!).pathname}`)).text();
      expect(page).toContain(parts['code']);
      const entered = await send('/enter', { code: parts['code']!, then });
      expect([entered.status, entered.headers.get('location')]).toEqual([303, then]);
      const cookie = entered.headers.getSetCookie()[0]!.split(';')[0]!;
      expect(await (await fetch(`${server.url}/village`, { headers: { cookie } })).text()).toContain(parts['person']);
    }
  });

  it('are never sent to an unconfirmed or unknown number', async () => {
    const before = receivers.posts.length;
    const answers = await Promise.all(['+251911000003', '+251911000009'].map(async (to) => (await ask(to)).text()));
    expect(answers[0]).toBe(answers[1]!.replaceAll('000009', '000003'));
    await ask('+251911000001');
    await receivers.have(before + 2);
    expect(receivers.posts.every(({ to }) => to === '+251911000001')).toBe(true);
  });

  it('can be requested on the first page, which names no association', async () => {
    const page = await (await fetch(`${server.url}/enter`)).text();
    expect(page).toMatch(/name="then" value="\/".*Send me a code/);
    const before = receivers.posts.length;
    await send('/enter', { to: '+251911000001', then: '/' });
    await receivers.have(before + 2);
    expect(receivers.posts.slice(before).map(({ type }) => type)).toEqual(['sign_in.code', 'sign_in.code']);
  });

  it('reach every association of a contact from the first page, also after a correction', async () => {
    const town = await found(server, 'town', 1, ['coordinator', 'treasurer']);
    const city = await found(server, 'city', 1, ['coordinator', 'treasurer'], { timeZone: 'Africa/Nairobi' });
    const askFor = async (to: string, count: number) => {
      const before = receivers.posts.length;
      await send('/enter', { to, then: '/' });
      await receivers.until(() => receivers.posts.length >= before + count, `code for ${to}`);
      return receivers.posts.slice(before).map((post) => post.to);
    };
    await isReachedBy(town, town.members[0]!.personId, { phone: '+251711000031' });
    await isReachedBy(city, city.members[0]!.personId, { phone: '+254711000031' });
    // Each association completes the number with its own country's code.
    expect((await askFor('0711 000 031', 2)).sort()).toEqual(['+251711000031', '+254711000031']);
    await isReachedBy(town, town.members[0]!.personId, { phone: '+251911000032' });
    await send('/enter', { to: '+251711000031', then: '/' });
    expect(await askFor('+251911000032', 1)).toEqual(['+251911000032']);
  });

  it('cost one charge, however many associations there are', async () => {
    const spend = jest.spyOn(WorkBudget.prototype, 'spend');
    const before = receivers.posts.length;
    const { by, members } = await found(server, 'ward', 1, ['coordinator', 'treasurer']);
    await isReachedBy({ ...village, by }, members[0]!.personId, { phone: '+251911000041' });
    await send('/enter', { to: '+251911000041', then: '/' });
    await receivers.told('+251911000041', 'Your code', before);
    const charges = spend.mock.calls.filter(([holder]) => holder === anonymousHolder);
    spend.mockRestore();
    expect(charges).toHaveLength(1);
  });

  it('go by e-mail to somebody who types their e-mail address, since the telephone may be lost', async () => {
    await isReachedBy(village, village.members[0]!.personId, { email: 'one@example.org' });
    const before = receivers.posts.length;
    await ask('one@example.org');
    await receivers.have(before + 1);
    expect(receivers.mails.map(({ to }) => to)).toEqual(['one@example.org']);
  });

  it('can be requested from a message whose link leads to Home', async () => {
    const { personId } = village.members[2]!;
    await isReachedBy(village, personId, { email: 'third@example.org' });
    await send('/enter', { to: 'third@example.org', then: `/village?to=${personId.slice(-8)}` });
    await eventually(async () => receivers.mails.length > 1, Boolean);
    expect(receivers.mails.at(-1)!.to).toBe('third@example.org');
  });

  it('are sent automatically to people with a known contact once two officers approve a sign-in sheet', async () => {
    const { by, members } = await found(server, 'hamlet', 2, ['coordinator', 'treasurer']);
    await isReachedBy({ ...village, by }, members[0]!.personId, { phone: '+251911000021' });
    const personIds = members.map(({ personId }) => personId);
    await by.treasurer.does(
      'decide',
      verdict(await by.coordinator.does('prepareSignInSheet', { personIds }, proposals)),
    );
    const sent = () => receivers.posts.filter(({ type, to }) => type === 'sign_in.code' && to === '+251911000021');
    await eventually(async () => sent().length, Boolean);
    const { signInSheets } = await by.coordinator.ask('{ signInSheets { codes { isSent } } }');
    expect(signInSheets).toEqual([{ codes: [{ isSent: true }, { isSent: false }] }]);
    expect((await send('/enter', { code: sent()[0]!.parts['code']!, then: '/hamlet' })).status).toBe(303);
    expect(sent()).toHaveLength(1);
    const progress = () => by.coordinator.ask('{ signInSheets { codes { isUsed hasSignedIn } } }');
    const later = await eventually(progress, (answer) => answer.signInSheets[0].codes[0].hasSignedIn);
    expect(later.signInSheets[0].codes).toEqual([
      { isUsed: false, hasSignedIn: true },
      { isUsed: false, hasSignedIn: false },
    ]);

    await moveClock(server, '2026-01-12T08:00:00Z');
    // A new sheet makes the server forget the sent codes that have expired.
    const { me } = await by.treasurer.ask('{ me { person { id } } }');
    await by.coordinator.does('prepareSignInSheet', { personIds: [me.person.id] }, proposals);
    const { expiredSignInCodes } = await by.coordinator.ask('{ expiredSignInCodes { persons { id } } }');
    expect(expiredSignInCodes.persons).toEqual([{ id: personIds[1] }]);
  });
});
