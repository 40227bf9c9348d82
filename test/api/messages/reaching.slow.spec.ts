// People's own contacts and language, and what happens when a channel fails.
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { codesFor, signedIn, type Browsing } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { found, opening, type Village } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

const phone = '+251911000001';
const mail = 'bekele@example.org';

let receivers: Receivers;
let server: SpawnedServer;
let village: Village;
let origin: string;

beforeAll(async () => {
  receivers = await Receivers.start();
  server = await SpawnedServer.here(undefined, receivers.settings);
  origin = receivers.settings['JOINTLY_PUBLIC_URL']!;
  village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  await isReachedBy(village, village.members[1]!.personId, { email: mail });
}, 120_000);

afterAll(async () => {
  await server?.discard();
  await receivers?.stop();
});

/** Sends the page's form that has this field, with its hidden values. */
async function send(who: Browsing, path: string, typed: Record<string, string>): Promise<Response> {
  const forms = (await (await who(path)).text()).split('<form');
  const form = forms.find((html) => html.includes(`name="${Object.keys(typed)[0]}"`))!;
  const hidden = [...form.matchAll(/type="hidden" name="([\w.]+)" value="(.*?)"/g)].map(([, name, value]) => [
    name!,
    value!.replaceAll('&quot;', '"'),
  ]);
  return who(path, new URLSearchParams({ ...Object.fromEntries(hidden), ...typed }));
}

/** Invites all members at night, and lets the morning come. */
async function invite(title: string, day: string): Promise<void> {
  const { coordinator } = village.by;
  await moveClock(server, `2026-01-${day}T01:00:00.000Z`);
  const { purchaseId } = await coordinator.does('openBulkPurchase', { ...opening(village), title }, 'purchaseId');
  await coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: village.members.map((member) => member.enterpriseId),
  });
  await moveClock(server, `2026-01-${day}T05:00:00.000Z`);
}

const post = (path: string, fields: Record<string, string>, cookie = '') =>
  fetch(`${server.url}${path}`, {
    method: 'POST',
    redirect: 'manual',
    headers: { origin, cookie },
    body: new URLSearchParams(fields),
  });
const cookiesOf = ({ headers }: Response): string =>
  headers
    .getSetCookie()
    .map((setCookie) => setCookie.split(';')[0])
    .join('; ');

test('Messages reach a member at the contact that an officer approved', async () => {
  await step('A member enters its phone number on its own page, and an officer approves it', async () => {
    const [{ by }] = village.members as [Village['members'][number]];
    const member = await signedIn(server, by, origin);
    const page = '/village/people/me';
    expect(await (await member('/village')).text()).toContain(`href="${page}"`);
    expect((await send(member, page, { phone: 'none' })).status).toBe(422);
    expect((await send(member, page, { phone: '0911 00 00 01' })).status).toBe(303);
    const shown = await eventually(
      async () => (await member(page)).text(),
      (text) => text.includes(phone),
    );
    expect(shown).toContain(`${phone} is waiting for an officer’s approval.`);
    const proposed = await by.does('changeOwnContacts', { phone }, proposals);
    expect(await by.isRefused('decide', verdict(proposed))).toBeDefined();
    await village.by.treasurer.does('decide', verdict(proposed));
    await send(member, page, { stopped: 'EMAIL', hour: '9' });
    expect((await by.ask('{ myMessages { stopped hour } }')).myMessages).toEqual({ stopped: ['EMAIL'], hour: 9 });
    await send(member, page, { hour: '8' });
    expect((await by.ask('{ myMessages { stopped hour } }')).myMessages).toEqual({ stopped: [], hour: 8 });
  });

  await step('A code is sent again after a failure, and leads to the chosen page and language', async () => {
    const language = cookiesOf(await fetch(`${server.url}/enter?language=fr`, { redirect: 'manual' }));
    receivers.isDown = true;
    const asked = await post('/enter', { to: phone, then: '/village/money' });
    await receivers.until(() => receivers.failures > 0, 'try');
    receivers.isDown = false;
    await receivers.told(phone, 'Your code to sign in to Village is');
    const entered = await post('/enter', { code: receivers.posts.at(-1)!.parts['code']! }, cookiesOf(asked));
    expect(entered.headers.get('location')).toBe('/village/money');
    const cookie = `${language}; ${cookiesOf(entered)}`;
    const chosen = async () => (await village.members[0]!.by.ask('{ myMessages { language } }')).myMessages.language;
    expect(await (await fetch(`${server.url}/village/money`, { headers: { cookie } })).text()).toContain(
      'action="?language=es"',
    );
    await post('/village/money', {}, cookie);
    expect(await chosen()).toBe('fr');
    expect((await post('/village/money?language=es', {}, cookie)).status).toBe(303);
    expect(await chosen()).toBe('es');
  });

  await step('A coordinator changes the language, and a silent mail server delays no text message', async () => {
    const coordinator = await signedIn(server, village.by.coordinator, origin);
    expect((await send(coordinator, '/village/people/messages', { locale: 'fr' })).status).toBe(303);
    expect(await village.by.treasurer.isRefused('changeLanguage', { locale: 'en' })).toBe('NOT_PERMITTED');
    let greet = (): void => undefined;
    receivers.greetsAfter = new Promise<void>((done) => (greet = done));
    await invite('Seed', '06');
    await receivers.told(phone, 'compra conjunta "Seed"');
    await invite('Sacks', '07');
    await receivers.told(phone, 'compra conjunta "Sacks"');
    expect(receivers.mails).toEqual([]);
    greet();
    await moveClock(server, '2026-01-08T05:00:00.000Z');
    await receivers.told(mail, 'achat groupé « Sacks »');
  });

  await step('An address that does not exist is not tried again until it is entered again', async () => {
    const { by, personId } = village.members[1]!;
    receivers.unknown = mail;
    await invite('Bottles', '09');
    const refused = async () => (await by.ask('{ myMessages { refused } }')).myMessages.refused;
    expect(await eventually(refused, (channels) => channels.length > 0)).toEqual(['EMAIL']);
    await invite('Labels', '10');
    await receivers.told(phone, 'Labels');
    expect(receivers.triesOfUnknown).toBe(1);
    receivers.unknown = '';
    await isReachedBy(village, personId, { email: mail });
    await receivers.told(mail, 'Bottles');
    expect(receivers.mails.at(-1)!.text).not.toContain('Sacks');
  });

  await step('Members get no message about a role that an officer can approve', async () => {
    const { coordinator, treasurer } = village.by;
    const { id } = (await treasurer.ask('{ me { person { id } } }')).me.person;
    await coordinator.does('grantRole', { personId: id, role: 'INSPECTOR' });
    const { me } = await village.members[1]!.by.ask('{ me { toDo { command } } }', {}, coordinator.token);
    expect(me.toDo).toContainEqual({ command: 'decide' });
    await invite('Corks', '11');
    await receivers.told(mail, 'Corks');
    expect(receivers.mails.filter(({ text }) => text.includes('tâche'))).toEqual([]);
  });

  await step('Codes for a meeting last until it is over, and are offered to those not signed in', async () => {
    const { coordinator, treasurer } = village.by;
    const officer = await signedIn(server, coordinator, origin);
    const page = '/village/people/codes?all=members';
    const [first, second, third] = village.members.map(({ personId }) => personId) as [string, string, string];
    const offered = await (await officer(page)).text();
    expect([first, second, third].map((id) => offered.includes(id))).toEqual([false, true, true]);
    expect((await send(officer, page, { 'expiresAt.end': '2026-03-20', personIds: third })).status).toBe(422);
    const asked = await coordinator.does(
      'prepareSignInSheet',
      { personIds: [third], expiresAt: '2026-01-20T21:00:00Z' },
      proposals,
    );
    await treasurer.does('decide', verdict(asked));
    const halfOf = async (who: typeof treasurer) =>
      (await who.ask('{ signInSheets { codes { half } } }')).signInSheets.at(-1).codes[0].half;
    const forMeeting = `${await halfOf(coordinator)}${await halfOf(treasurer)}`;
    const [usual] = await codesFor(village, [second]);
    await moveClock(server, '2026-01-20T20:00:00.000Z');
    const statuses = [usual!.join(''), forMeeting].map(async (code) => (await post('/enter', { code })).status);
    expect(await Promise.all(statuses)).toEqual([422, 303]);
  });

  await step('Members are asked to approve what no officer can, and are told why', async () => {
    const { treasurer } = village.by;
    const { id } = (await treasurer.ask('{ me { person { id } } }')).me.person;
    await treasurer.does('revokeRole', { personId: id, role: 'TREASURER' });
    await moveClock(server, '2026-01-21T05:00:00.000Z');
    await receivers.told(mail, 'aucun responsable ne peut la donner');
  });
});
