import { LateEntries } from '@jointly/audit';
import { CloseYear, RecordPastUse } from '@jointly/domain';
import { etb, RecordStory, price, testAssociation } from '@jointly/domain/testing';
import { daysAfter, daysBefore, later } from '@jointly/kernel';
import { omit, range } from 'es-toolkit';
import * as fc from 'fast-check';
import { addUpResultLines, withFigures } from './figures';
import { buyerId, members } from './founding';
import { anyHistory, playHistory, tours, type History } from './history';
import { explainedSavings, signedYear } from './laws/signed-year';
import { toAuditLog } from './laws/period-replay';
import { listActions } from './moves/course';
import { settleAction } from './moves/payments';
import { enterRecord } from './moves/record';
import { Play } from './play';
import { isLongRun, longRounds } from '../../support/harness/long-run';

/** Begins so many days before the year's end, so that bills, payments and corrections come after it. */
function playLate(history: History, days: number): Play {
  const play = new Play(history);
  play.world.passTime(daysBefore(play.world.yearEndsAt, days));
  return playHistory(history, play);
}

const checkLaws = (history: History, play: Play) =>
  withFigures(play.world, async (figures) => {
    for (const law of [explainedSavings, signedYear]) await law.check({ history, play, figures });
  });

/** The tours of one kind repeat the joint actions of these two with more steps. */
const toursInCi = ['all kinds', 'business'];
const chosenTours = Object.entries(tours).filter(([name]) => isLongRun || toursInCi.includes(name));

const seeds = isLongRun ? range(1, 9).slice(0, longRounds) : [4];

describe('Closed statements and explained savings', () => {
  it.each(chosenTours)('follow from the events in the tour of %s', async (_name, tour) => {
    await expect(checkLaws(tour, playLate(tour, 20))).resolves.toBeUndefined();
  });

  it.each(seeds)('follow from the events in the random history of seed %i', async (seed) => {
    const history = (await fc.sample(anyHistory, { seed, numRuns: 1 }))[0]!;
    await expect(checkLaws(history, playLate(history, 4 * seed))).resolves.toBeUndefined();
  });

  it.each(['plainly', 'after a rejection', 'without approval'] as const)(
    'follow from the events if a change is proposed on an account in a consortium’s book, %s',
    async (manner) => {
      const history: History = {
        seed: 0,
        steps: [
          ['machine of a consortium', 'a member uses it', 0, 'plainly'],
          ['payments', 'a payment with a receipt is not found', 0, manner],
          ['payments', 'most debts are paid', 0, 'plainly'],
        ],
      };
      const play = playHistory(history);
      const inConsortiumsBook = play.world.log.filter(({ stream }) => /^account-\w+\.consortium_/.test(stream));
      expect(inConsortiumsBook.map(({ type }) => type)).toContain('ChangeProposed');
      await checkLaws(history, play);
    },
  );

  it('follow from the events if the buyer of a recorded sale pays in the next year', async () => {
    const history = { seed: 0, steps: [] };
    const play = playLate(history, 10);
    const sale = { kind: 'SALE', settlement: 'BILLED', supplierId: buyerId, priceAlone: price('0.5') } as const;
    play.step('a sale of December is paid in January', () => {
      const days = { happenedAt: play.now, comparedAt: play.now };
      const recordId = enterRecord(play, { ...new RecordStory().flour, ...sale, ...days });
      play.wait(20);
      settleAction(play, recordId);
    });
    const lines = await withFigures(play.world, ({ results }) => results.lines());
    expect(addUpResultLines(lines).saved).toEqual(etb(150));
    await checkLaws(history, play);
  });

  it.each([['resultsVersion'], ['resultsVersion showsResults isGross']])(
    'follow from the events if an earlier release closed the year without %s',
    async (fields) => {
      const history = { seed: 0, steps: tours['all kinds']!.steps.slice(0, 4) };
      const play = playLate(history, 60);
      const { yearEndsAt } = play.world;
      play.step('the year is closed', () => play.officer(CloseYear, { yearEndsAt, cashCounted: etb(0) }));
      const index = play.world.log.findIndex(({ type }) => type === 'YearClosed');
      const closing = play.world.log[index]!;
      play.world.log[index] = { ...closing, data: omit(closing.data, fields.split(' ')) };
      await expect(checkLaws(history, play)).resolves.toBeUndefined();
    },
  );
});

test('The late entries of a year have a machine’s use of December, and not that of January', async () => {
  const history: History = { seed: 0, steps: [['machine', 'a member uses it', 0, 'plainly']] };
  const play = playLate(history, 40);
  const { yearEndsAt } = play.world;
  play.world.passTime(daysAfter(yearEndsAt, 8));
  const [inDecember, inJanuary] = [-2, 2].map((days, index) => {
    const startsAt = daysAfter(yearEndsAt, days + 0.5);
    const readings = { firstReading: `${9000 + 2 * index}`, lastReading: `${9002 + 2 * index}` };
    const ids = { assetId: listActions(play, 'sharedAsset')[0]!, enterpriseId: members[3]! };
    const { length } = play.world.log;
    play.step(
      'a use is entered',
      () => play.officer(RecordPastUse, { ...ids, ...readings, startsAt, endsAt: later(startsAt, 7_200_000) }),
      index,
    );
    return play.world.log.slice(length);
  });
  const source = { association: testAssociation, log: toAuditLog(play.world) };
  const lateEvents = await new LateEntries(source, { end: yearEndsAt }).find();
  const listCovered = (events: typeof inDecember = []) =>
    events.filter(({ eventId }) => lateEvents.has(eventId)).map(({ type }) => type);
  expect(listCovered(inDecember)).toEqual(expect.arrayContaining(['UseEntered', 'UsageBilled', 'ItemPosted']));
  expect(inJanuary?.map(({ type }) => type)).toContain('UsageBilled');
  expect(listCovered(inJanuary)).toEqual([]);
  await checkLaws(history, play);
});
