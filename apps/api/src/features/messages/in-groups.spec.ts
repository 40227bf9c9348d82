import { setImmediate as turn } from 'node:timers/promises';
import { countBy, mapAsync, range } from 'es-toolkit';
import { sendInGroups, Turns } from './in-groups';

test('Messages that are written over several turns are claimed in one turn for each group', async () => {
  const turns = new Turns();
  let writtenCount = 0;
  const writtenBeforeSending: number[] = [];
  await sendInGroups(range(60), (group) =>
    mapAsync(group, async () => {
      await turns.next();
      writtenCount++;
      return async () => writtenBeforeSending.push(writtenCount);
    }),
  );
  expect(countBy(writtenBeforeSending, String)).toEqual({ 24: 24, 48: 24, 60: 12 });
});

test('At most 24 messages are under way, and a silent receiver holds up no other', async () => {
  const answers: ((value?: unknown) => void)[] = [];
  const send = () => new Promise((answer) => answers.push(answer));
  void sendInGroups(range(100), async (group) => group.map(() => send));
  await turn();
  expect(answers).toHaveLength(24);
  for (const answer of answers.slice(1)) answer();
  await turn();
  expect(answers).toHaveLength(47);
});
