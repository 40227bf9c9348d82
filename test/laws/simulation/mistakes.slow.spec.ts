import { daysAfter } from '@jointly/kernel';
import { isLongRun } from '../../support/harness/long-run';
import { isMembersBill, listDebts } from './books';
import { playHistory, playStep } from './history';
import { requireNoTrace } from './laws/mended-mistake';
import { mistakes } from './mistakes';
import { listVariants } from './mistakes/erring';
import { Play } from './play';

// The first variant is the latest one. The long tests play the others too.
const cases = Object.entries(mistakes).flatMap(([name, mistake]) =>
  listVariants(mistake)
    .slice(0, isLongRun ? undefined : 1)
    .map((variant) => [name, variant] as const),
);

/** Jointly refuses the second of these entries, or records nothing for it, so there is no mistake to mend. */
const notEnteredTwice = new Set([
  'a write-off has a wrong reason',
  'dues have a wrong rate',
  'an inspection rejects good goods',
  'an invoice has a wrong amount',
  'a hand-out has wrong quantities',
  'a round’s invoice has too much freight',
  'a booking is made for the wrong member',
  'a member reports wrong sales',
  'a founder signs for a wrong number of shares',
  'a record has a wrong amount, and is withdrawn',
  'a record has a wrong day, and is withdrawn',
  'a record has the wrong supplier, and is withdrawn',
  'a repayment has a wrong amount',
]);

describe('A simulated mistake that is corrected later', () => {
  it.each(cases)('leaves no trace in the figures if %s (%s)', async (name, variant) => {
    const canBeMade = variant !== 'entered twice' || !notEnteredTwice.has(name);
    expect(await requireNoTrace(new Play(), name, variant, 0)).toBe(canBeMade);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'leaves no trace in the figures if a funding target is corrected after its money was spent, with seed %i',
    async (seed) => {
      const name = 'a target was too low when the pledges were called';
      expect(await requireNoTrace(new Play(), name, 'mended late', seed)).toBe(true);
    },
  );

  it('leaves no trace in the figures if a sale’s proceeds went to the wrong member and paid another bill of that member', async () => {
    const seed = 648242;
    const play = playHistory({ seed, steps: [['purchase', 'runs its course', 0, 'plainly']] });
    const name = 'a delivery to a sale moves to the right member';
    expect(await requireNoTrace(play, name, 'mended late', seed)).toBe(true);
  });

  it.each([
    ['a payment is entered for the wrong member', 'is paid in its extra week', 7],
    ['a payment is entered for the wrong member', 'is still in its extra week', 10],
    ['a payment is entered for the wrong member', 'stays unpaid', 35],
    ['a write-off has a wrong reason', 'is written off again', 10],
  ])('leaves only time to pay if %s over a due day, and the bill %s', async (name, _end, seed) => {
    const play = new Play();
    playStep(play, ['purchase', 'runs its course', 0, 'plainly']);
    play.world.passTime(daysAfter(listDebts(play.world).find(isMembersBill)!.dues[0]!.dueAt, -5));
    expect(await requireNoTrace(play, name, 'mended late', seed)).toBe(true);
  });

  it('takes back the loss of kept advances before it refills the reserve', async () => {
    const play = playHistory({ seed: 24, steps: [] });
    expect(await requireNoTrace(play, 'a buyer’s result is wrong', 'mended late', 24)).toBe(true);
  });

  it('does not let the gain of a wrong billing pay for the loss of the right one', async () => {
    const play = playHistory({ seed: 11, steps: [['consortium', 'runs its course', 0, 'plainly']] });
    expect(await requireNoTrace(play, 'goods that are not listed have too high a price', 'mended late', 11)).toBe(true);
  });

  it.each([
    ['a known price is wrong', 'withdrawn while it waits'],
    ['a shop price is wrong', 'sent again while it waits'],
    ['a payment has a wrong amount, and is reversed', 'withdrawn while it waits'],
    ['a payment has a wrong amount, and is reversed', 'entered twice'],
  ] as const)('leaves no trace in the figures if %s (%s)', async (name, variant) => {
    expect(await requireNoTrace(new Play(), name, variant, 0)).toBe(true);
  });
});
