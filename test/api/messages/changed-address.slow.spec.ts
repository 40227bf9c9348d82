import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { enterMembers, inviteAll, phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

/** More than are told at the same time. */
const members = 26;

// The members are invited at night, when no message is sent, so that one check in the morning writes to all of them.
// The gateway answers nobody until the number has changed, however long a busy machine takes for that. So the server must
// not give these requests up meanwhile and go on to the next person.
it('A person whose telephone number changes while a batch of messages is being sent gets theirs at the new number', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  let answer = (): void => undefined;
  try {
    const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
    await enterMembers(village, members);
    jest.spyOn(AbortSignal, 'timeout').mockImplementation(() => new AbortController().signal);
    receivers.answersAfter = new Promise<void>((done) => (answer = done));
    await moveClock(server, '2026-01-05T19:00:00.000Z');
    await inviteAll(village, { demandClosesAt: '2026-01-06T18:00:00Z' });
    await caughtUp(server);
    await moveClock(server, '2026-01-06T05:00:00.000Z');
    await receivers.have(24);
    const recipients = receivers.posts.map(({ to }) => to);
    const waits = Array.from({ length: members }, (_, n) => phoneOf(n)).find((phone) => !recipients.includes(phone))!;
    const isTheirs = ({ person }: { person: { phone: string } }) => person.phone === waits;
    // The list of messages may be a moment behind the gateway.
    const { messages } = await eventually(
      () => village.by.coordinator.ask('{ messages { person { id phone } } }'),
      (listed) => listed.messages.some(isTheirs),
    );
    await isReachedBy(village, messages.find(isTheirs).person.id, { phone: '+251922000000' });
    answer();
    await receivers.told('+251922000000', 'Oilseed');
    expect(receivers.posts.map(({ to }) => to)).not.toContain(waits);
  } finally {
    answer();
    jest.restoreAllMocks();
    await server.discard();
    await receivers.stop();
  }
});
