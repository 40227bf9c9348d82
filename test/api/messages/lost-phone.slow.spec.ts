import { moveClock } from '../../support/harness/client';
import { signedIn, withCode, type Browsing } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

test('The only coordinator loses her phone, is signed out at once, and signs in again with the help of two people', async () => {
  const page = '/village/people/lost-phone';
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  const origin = receivers.settings['JOINTLY_PUBLIC_URL']!;
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const personId: string = (await by.coordinator.ask('{ me { person { id } } }')).me.person.id;
  await isReachedBy(village, personId, { phone: '+251911000001' });
  await isReachedBy(village, personId, { email: 'almaz@example.org' });
  await isReachedBy(village, members[1]!.personId, { phone: '+251911000002' });
  const lostPhone = await signedIn(server, by.coordinator, origin);
  const treasurer = await signedIn(server, by.treasurer, origin);
  const delegate = await signedIn(server, members[0]!.by, origin);
  const otherDelegate = await signedIn(server, members[1]!.by, origin);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });

  const read = async (who: Browsing, path = page): Promise<string> => (await who(path)).text();
  const halfOf = async (who: Browsing) => /class="figure"><b>(\w{5})</.exec(await read(who))?.[1];

  /** Sends the page's form for this mutation. */
  async function send(who: Browsing, mutation: string, more: Record<string, string> = {}): Promise<number> {
    const form = (await read(who)).split('<form').find((html) => html.includes(`value="${mutation}"`))!;
    const hidden = [...form.matchAll(/type="hidden" name="(\w+)" value="(.*?)"/g)].map(([, name, value]) => [
      name!,
      value!,
    ]);
    return (await who(page, new URLSearchParams({ ...Object.fromEntries(hidden), ...more }))).status;
  }

  await step('The treasurer signs her out at once, in the browser and in the API', async () => {
    expect(await send(treasurer, 'reportLostPhone', { personId })).toBe(303);
    expect((await lostPhone('/village')).status).toBe(401);
    await expect(village.by.coordinator.ask('{ association { name } }')).rejects.toThrow('UNAUTHENTICATED');
  });

  await step('A delegate confirms it, and her old contacts and the other members are told', async () => {
    expect(await read(delegate, '/village')).toContain('treasurer reports that Almaz lost their phone');
    expect(await read(treasurer)).not.toContain('confirmLostPhone');
    expect(await send(delegate, 'confirmLostPhone')).toBe(303);
    await moveClock(server, '2026-01-05T12:00:00Z');
    for (const to of ['+251911000001', 'almaz@example.org', '+251911000002'])
      await receivers.told(to, 'treasurer and Delegate of Presser 0 report that Almaz lost their phone');
    expect(await read(otherDelegate)).toContain('Cancel the report');
    expect([await halfOf(treasurer), await halfOf(delegate)]).toEqual([undefined, undefined]);
  });

  await step('Her old contacts get no code', async () => {
    for (const to of ['+251911000001', 'almaz@example.org', '+251911000002'])
      await lostPhone('/enter', new URLSearchParams({ to, then: '/village' }));
    const codes = () => receivers.posts.filter(({ type }) => type === 'sign_in.code').map(({ to }) => to);
    await receivers.until(() => codes().length > 0, 'code');
    expect(codes()).toEqual(['+251911000002']);
  });

  await step('A day later she signs in with half a code from each of the two', async () => {
    await moveClock(server, '2026-01-06T12:00:00Z');
    expect(await halfOf(otherDelegate)).toBeUndefined();
    const newPhone = await withCode(server, `${await halfOf(delegate)} ${await halfOf(treasurer)}`, origin);
    expect(await read(newPhone, '/village')).toMatch(/Almaz<small>coordinator/i);
  });

  await step('Message forms with a missing or wrong field give no server error', async () => {
    const choice = new URL(receivers.posts.findLast(({ parts }) => parts['stop'])!.parts['stop']!).pathname;
    const forms = [
      ['/enter', { to: '+251911000002' }],
      ['/enter', { then: '/village' }],
      ['/my-messages/x', { hour: '8' }],
      [choice, { hour: '8' }],
      [choice, { stopped: 'EMAIL' }],
      [choice, { stopped: 'POST', hour: '99' }],
    ] as const;
    const statuses = forms.map(async ([path, form]) => (await delegate(path, new URLSearchParams(form))).status);
    expect(await Promise.all(statuses)).toEqual([200, 422, 404, 200, 200, 200]);
  });
});
