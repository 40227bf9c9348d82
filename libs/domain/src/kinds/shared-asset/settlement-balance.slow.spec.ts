import * as fc from 'fast-check';
import { incomeAndCostAccounts, custodian, memberId, AssetStory, price, tomorrow } from '../../testing';
import * as commands from './commands';

const member = memberId(1);
const tariff = { basis: 'METER', member: price('5000') } as const;
const rate = 5_000_00;

/** Two uses one after the other, each of four hours on the meter. */
function used(): { story: AssetStory; readings: string[] } {
  const story = new AssetStory({ meterUnit: 'h', tariff });
  const uses = [
    story.uses(1, tomorrow(4), tomorrow(8), ['100', '104']),
    story.uses(1, tomorrow(8), tomorrow(12), ['104', '108']),
  ];
  return { story, readings: uses.map((bookingId) => story.booking(bookingId)!.usage!.inReadingId!) };
}

describe('a member’s debt for its uses', () => {
  it('equals its bills by the corrected meter readings minus its payments, after any corrections', async () => {
    const correction = fc.record({ of: fc.constantFrom(0, 1), tenths: fc.integer({ min: 1000, max: 1090 }) });
    const payment = fc.record({ birr: fc.integer({ min: 1, max: 30_000 }) });
    const steps = fc.array(fc.oneof(correction, payment), { maxLength: 12 });
    await fc.assert(
      fc.property(steps, (scenario) => {
        const { story, readings } = used();
        let paid = 0;
        for (const step of scenario)
          if ('birr' in step) {
            const entered = story.enter(member, step.birr * 100);
            if (!entered.refusal && !story.confirm(entered).refusal) paid += step.birr * 100;
          } else {
            const reading = { readingId: readings[step.of]!, reading: String(step.tenths / 10), reason: 'Misread.' };
            story.tries(commands.CorrectMeterReading, reading, custodian);
          }
        const shown = new Map(story.asset.readings.map(({ readingId, value }) => [readingId, Number(value)]));
        const out = 100;
        const between = 104;
        const hours = shown.get(readings[0]!)! - out + (shown.get(readings[1]!)! - between);
        expect(story.owes(member)).toBe(Math.round(hours * rate) - paid);
        expect(story.balance(incomeAndCostAccounts)).toBe(0 - Math.round(hours * rate));
        expect(story.entries.reduce((sum, { minor }) => sum + minor, 0)).toBe(0);
      }),
      { numRuns: 60 },
    );
  });
});
