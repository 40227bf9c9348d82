import type { History } from './history';
import { laws, quickLaws } from './laws';
import { findBreach } from './search';
import { isLongRun } from '../../support/harness/long-run';

const cases = [
  ['purchase', 'after a rejection', 1],
  ['purchase', 'without approval', 2],
  ['purchase', 'twice', 3],
  ['purchase of a consortium', 'plainly', 4],
] as const;

it.each(isLongRun ? cases.slice(0, -1) : cases.slice(-1))(
  'The laws hold for a %s at a known price, %s',
  async (subject, manner, seed) => {
    const steps: History['steps'] = [
      [subject, 'a known price is corrected after members have ordered', seed, manner],
      [subject, 'runs its course', seed, 'plainly'],
      [subject, 'goods at a known price come with their invoice', seed, manner],
      [subject, 'the baseline is corrected after the bills', seed, 'plainly'],
    ];
    expect((await findBreach({ seed, steps }, seed === 1 ? laws : quickLaws))?.report).toBeUndefined();
  },
);
