import { CloseYear } from '@jointly/domain';
import { etb } from '@jointly/domain/testing';
import { daysBefore } from '@jointly/kernel';
import { omit, range } from 'es-toolkit';
import fc from 'fast-check';
import { withFigures } from './figures';
import { yearEndsAt } from './founding';
import { anyHistory, playHistory, tours, type History } from './history';
import { explainedSavings, signedYear } from './laws/signed-year';
import { Play } from './play';

/** Begins so many days before the year's end, so that bills, payments and corrections come after it. */
function playLate(history: History, days: number): Play {
  const play = new Play(history.seed);
  play.world.passTime(daysBefore(yearEndsAt, days));
  return playHistory(history, play);
}

const checkLaws = (history: History, play: Play) =>
  withFigures(play.world, async (figures) => {
    for (const law of [explainedSavings, signedYear]) await law.check({ history, play, figures });
  });

describe('Closed statements and explained savings', () => {
  it.each(Object.entries(tours))('follow from the events in the tour of %s', async (_name, tour) => {
    await expect(checkLaws(tour, playLate(tour, 20))).resolves.toBeUndefined();
  });

  it.each(range(1, 9))('follow from the events in the random history of seed %i', async (seed) => {
    const history = fc.sample(anyHistory, { seed, numRuns: 1 })[0]!;
    await expect(checkLaws(history, playLate(history, 4 * seed))).resolves.toBeUndefined();
  });

  it.each([['resultsVersion'], ['resultsVersion showsResults isGross']])(
    'follow from the events if an earlier release closed the year without %s',
    async (fields) => {
      const history = { seed: 0, steps: tours['all kinds']!.steps.slice(0, 4) };
      const play = playLate(history, 60);
      play.step('the year is closed', () => play.officer(CloseYear, { yearEndsAt, cashCounted: etb(0) }));
      const index = play.world.log.findIndex(({ type }) => type === 'YearClosed');
      const closing = play.world.log[index]!;
      play.world.log[index] = { ...closing, data: omit(closing.data, fields.split(' ')) };
      await expect(checkLaws(history, play)).resolves.toBeUndefined();
    },
  );
});
