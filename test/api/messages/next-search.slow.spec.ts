import { later, type Instant } from '@jointly/kernel';
import { Outbox } from '../../../apps/api/src/features/messages/outbox';
import { awaitReadModels } from '../../../apps/api/src/features/messages/tasks';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, type Village } from '../../support/scenes/village';
import { local, personOf, pressInService, slot } from '../../support/scenes/workshop';
import { inviteAll, phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

const halfHour = 30 * 60_000;

/** Takes the search for text messages away from the server's loop, so that a test need not wait for its pauses. */
async function takeOverSearch() {
  const { listDue } = Outbox.prototype;
  const spy = jest.spyOn(Outbox.prototype, 'listDue').mockResolvedValue([]);
  afterTest(() => spy.mockRestore());
  const findOutbox = async () => (spy.mock.contexts as Outbox[]).find((outbox) => outbox['channel'] === 'PHONE');
  const scheduled = (await eventually(findOutbox, Boolean))!;
  const { models } = scheduled['parts'].installation;
  const search = async (outbox: Outbox): Promise<string[]> => {
    const head = await models.head();
    await awaitReadModels(models, head);
    const dueIds = await listDue.call(outbox, head);
    await outbox.sendAll(dueIds);
    return dueIds;
  };
  // To a new outbox that is past its start, all associations have changed. So it searches everybody.
  const newOutbox = () => Object.assign(new Outbox('PHONE', scheduled['parts']), { times: new Map([['past', {}]]) });
  return { searchDue: () => search(scheduled), searchAll: () => search(newOutbox()) };
}

/** Each gives an association something that falls due on a later day, without an event at that time. */
const stories: Record<string, (village: Village) => Promise<unknown>> = {
  quiet: () => Promise.resolve(),
  invited: (village) => inviteAll(village, { demandClosesAt: local(8, '15:00') }),
  async booked(village) {
    const { by, enterpriseId } = village.members[0]!;
    const assetId = await pressInService(village, {}, '0');
    await by.does('requestBooking', { assetId, enterpriseId, ...slot(7, '14:00', '16:00') });
  },
  async broken(village) {
    const assetId = await pressInService(village);
    await village.by.inspector.does('reportDowntime', {
      assetId,
      cause: 'BREAKDOWN',
      expectedEndAt: local(7, '11:00'),
    });
  },
};

test('The search by schedule sends every message as early as a search of everybody', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  const { searchDue, searchAll } = await takeOverSearch();
  const villages: Record<string, Village> = {};
  for (const [index, [name, begin]] of Object.entries(stories).entries()) {
    const village = await found(server, name, 1, ['coordinator', 'treasurer', 'inspector']);
    await isReachedBy(village, village.members[0]!.personId, { phone: phoneOf(index) });
    await isReachedBy(village, await personOf(village.by.inspector), { phone: phoneOf(10 + index) });
    await begin(village);
    villages[name] = village;
  }
  const searched: string[] = [];
  const sent: string[] = [];
  let now = '2026-01-05T08:00:00.000Z' as Instant;
  const runUntil = async (end: string): Promise<void> => {
    while (Date.parse(now) < Date.parse(end)) {
      now = later(now, halfHour);
      const isDeepNight = now.slice(11) > '20:30' || now.slice(11) < '03:30';
      if (isDeepNight) continue;
      await moveClock(server, now);
      const before = receivers.posts.length;
      searched.push(...(await searchDue()));
      const { posts, failures } = receivers;
      const count = posts.length;
      sent.push(...posts.slice(before).map(({ to }) => `${now.slice(8, 16)} ${to}`));
      await searchAll();
      expect({ now, missed: posts.slice(count), failures: receivers.failures }).toEqual({ now, missed: [], failures });
    }
  };

  await step('with a notice at night, a gateway that is down for a while, and tasks that begin by time', async () => {
    await runUntil(local(5, '23:00'));
    await villages['broken']!.by.coordinator.does('sendNotice', { text: 'Bring bags.' });
    receivers.isDown = true;
    await runUntil(local(6, '07:30'));
    receivers.isDown = false;
    await runUntil(local(7, '16:00'));
    // The times are in UTC, three hours behind the associations.
    expect(sent).toEqual([
      `06T05:00 ${phoneOf(1)}`, // the invitation, at the hour of the daily message
      `06T06:00 ${phoneOf(3)}`, // the notice, after two failures
      `06T12:00 ${phoneOf(12)}`, // the hand-over, a day before it is due
      `07T08:00 ${phoneOf(13)}`, // the repair that should have ended
      `07T11:30 ${phoneOf(2)}`, // the missed booking
      `07T12:30 ${phoneOf(1)}`, // the invitation again, a day before its deadline
    ]);
  });

  await step('searches a quiet association at the start, and then once a day', () =>
    expect(searched.filter((id) => id === 'quiet')).toHaveLength(3),
  );

  await step('tells a closed association only of its closing', async () => {
    const { by } = villages['quiet']!;
    await runUntil(local(7, '21:00'));
    const before = receivers.posts.length;
    await by.coordinator.does('sendNotice', { text: 'Bring cups.' });
    await by.treasurer.does('decide', verdict(await by.coordinator.does('closeAssociation', {}, proposals)));
    await runUntil(local(8, '07:00'));
    const posts = receivers.posts.slice(before).filter(({ to }) => to === phoneOf(0));
    expect(posts).toMatchObject([{ type: 'tasks.waiting', text: expect.stringContaining('closed') }]);
  });
});
