import { whenHealthIs } from '../../storage/faults/health';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, opening } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

test('A person stops and restarts their messages, and chooses their hour and language', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  const village = await found(server, 'village', 2);
  await isReachedBy(village, village.members[0]!.personId, { email: 'one@example.org' });
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });

  /** Opens a purchase, and lets the next morning come. */
  const invite = async (title: string, morning: string): Promise<void> => {
    const { coordinator } = village.by;
    const { purchaseId } = await coordinator.does('openBulkPurchase', { ...opening(village), title }, 'purchaseId');
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    await moveClock(server, morning);
  };
  const page = async (fields?: Record<string, string>, language = 'en'): Promise<string> => {
    const address = /\/my-messages\/\S+/.exec(receivers.mails[0]!.text)![0];
    const body = fields && new URLSearchParams(fields);
    const headers = { origin: receivers.settings['JOINTLY_PUBLIC_URL']!, cookie: `language=${language}` };
    return (await fetch(`${server.url}${address}`, body ? { method: 'POST', headers, body } : {})).text();
  };

  await step('stops them with the button behind the link, without signing in, and starts them again', async () => {
    await invite('Seed', '2026-01-06T05:00:00.000Z');
    await receivers.have(1);
    // Mail scanners open links.
    expect(await page()).toContain('No more messages');
    expect(await page({ hour: '8', stopped: 'PHONE EMAIL' })).toContain('Messages: No more messages');
    const query = '{ messages { isReached obstacle writtenAt person { id } } }';
    const visible = async () =>
      (await village.by.coordinator.ask(query)).messages.filter(
        ({ person }: { person: { id: string } }) => person.id === village.members[0]!.personId,
      );
    expect(await visible()).toMatchObject([
      { isReached: false, obstacle: 'STOPPED', writtenAt: '2026-01-06T05:00:00.000Z' },
    ]);
    expect(await page({ hour: '8', stopped: '' })).toContain('Messages: By telephone or e-mail');
    // The mail arrives a moment before the server records that.
    const reached = await eventually(visible, ([one]) => one.isReached);
    expect(reached).toMatchObject([{ isReached: true, obstacle: null }]);
  });

  await step('chooses the hour and the language', async () => {
    expect(await page({ hour: '17', stopped: '' }, 'fr')).toContain('Par téléphone ou par e-mail');
    await invite('Sacks', '2026-01-07T05:00:00.000Z');
    await moveClock(server, '2026-01-07T14:00:00.000Z');
    await receivers.have(2);
    expect(receivers.mails[1]!.text).toContain('au plus tard le 20 janvier');
  });

  await step('has the reason shown to the coordinator if messages can’t reach them', async () => {
    const { coordinator, treasurer } = village.by;
    const phone = '+251911000002';
    const { personId } = village.members[1]!;
    const obstacle = async (): Promise<string> => {
      const { messages } = await coordinator.ask('{ messages { obstacle person { id } } }', {}, treasurer.token);
      return messages.find(({ person }: { person: { id: string } }) => person.id === personId).obstacle;
    };
    expect(await obstacle()).toBe('NO_ADDRESS');
    const corrected = await coordinator.does('correctEntry', { id: personId, phone }, proposals);
    treasurer.token = coordinator.token;
    expect(await obstacle()).toBe('UNCONFIRMED');
    receivers.unknown = phone;
    await treasurer.does('decide', verdict(corrected));
    expect(await obstacle()).toBeNull();
    await moveClock(server, '2026-01-08T05:00:00.000Z');
    expect(await eventually(obstacle, (found) => found === 'REFUSED')).toBe('REFUSED');
    const failing = await coordinator.ask('{ messages(failingOnly: true) { obstacle person { id } } }');
    expect(failing.messages).toContainEqual({ obstacle: 'REFUSED', person: { id: personId } });
    expect(failing.messages).not.toContainEqual(expect.objectContaining({ obstacle: 'NO_ADDRESS' }));
    // A wrong number is no fault of the installation.
    await whenHealthIs('ready', server);
  });

  await step('can’t be cut off by the links in old messages after signing out everywhere', async () => {
    const { personId } = village.members[0]!;
    await isReachedBy(village, personId, { phone: '+251911000003' });
    await invite('Salt', '2026-01-09T14:00:00.000Z');
    const sent = () => receivers.posts.find(({ to }) => to === '+251911000003');
    await receivers.until(() => sent() !== undefined, 'text message');
    const shortLink = `${server.url}${/\/-\/village\/\w+/.exec(JSON.stringify(sent()))![0]}?stop`;
    const leadsTo = async () => (await fetch(shortLink, { redirect: 'manual' })).headers.get('location');
    expect(await leadsTo()).toContain('/my-messages/');
    await village.by.coordinator.does('signOutEverywhere', { personId });
    expect(await leadsTo()).toBe('/village');
    expect(await page({ hour: '8', stopped: 'PHONE EMAIL' })).not.toContain('No more messages');
  });

  await step('is shown no page for an address that the server did not issue', async () => {
    const { personId } = village.members[1]!;
    for (const address of [`village.${personId}.AAAAAAAAAAAAAAAA`, `village.${personId}`, 'village'])
      expect((await fetch(`${server.url}/my-messages/${address}`)).status).toBe(404);
  });
});
