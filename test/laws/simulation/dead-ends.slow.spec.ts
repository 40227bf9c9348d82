import type { History } from './history';
import { noDeadEnd } from './laws/no-dead-end';
import { replaySaved } from './saved';

const stories: Record<string, History['steps']> = {
  'a consortium’s invoice that nobody may approve has a credit note': [
    ['consortium', 'a member joins', 0, 'plainly'],
    ['purchase', 'the supplier sends a credit note', 204770, 'plainly'],
  ],
};

it.each(Object.entries(stories))(
  'A simulated history leaves no joint action that people can’t finish if %s',
  async (_title, steps) => {
    expect(await replaySaved({ law: noDeadEnd, seed: 0, steps })).toBeUndefined();
  },
);
