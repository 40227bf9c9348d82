import { pino } from 'pino';
import { shareFirstData } from './share-first-data';

it('shareFirstData offers this server’s data to other servers only once it has caught up with the log', async () => {
  const answers = [false, false, true];
  const isComplete = (): boolean => answers.shift()!;
  let sharing!: ReturnType<typeof shareFirstData>;
  await new Promise<void>((resolve) => {
    const data = { share: () => Promise.resolve(true).finally(resolve) };
    sharing = shareFirstData({ data, isComplete, log: pino({ level: 'silent' }), minute: 1 });
  });
  await sharing.stop();
  expect(answers).toEqual([]);
});
