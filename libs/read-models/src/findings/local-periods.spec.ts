import { RecordMeterReading } from '@jointly/domain';
import { AssetStory, custodian, memberId, Story, World } from '@jointly/domain/testing';
import { daysBefore, instant, later } from '@jointly/kernel';
import { hasId } from './documents';
import { foundBy } from './findings.fixture';

/** Each of these begins a story, and returns a function that adds one case to the finding. */
const stories = {
  LATE_PAYMENTS(world: World) {
    const story = new Story({}, world);
    return (index: number) => story.pay(memberId(1), 5_000 + index, { paidAt: daysBefore(world.now, 20) });
  },
  UNBOOKED_USE(world: World) {
    const story = new AssetStory({ meterUnit: 'h' }, world);
    return (index: number) => story.does(RecordMeterReading, { reading: `${110 + index}` }, custodian);
  },
};

describe.each([
  ['America/Guayaquil', '2027-01-01T05:00Z'],
  ['Africa/Addis_Ababa', '2026-12-31T21:00Z'],
])('In %s', (timeZone, newYear) => {
  function findIn(zone: string, rule: keyof typeof stories, hoursAfterNewYear: number[]) {
    const world = Object.assign(new World(), { timeZone: zone });
    const addCase = stories[rule](world);
    for (const [index, hours] of hoursAfterNewYear.entries()) {
      world.now = later(instant(newYear), hours * 3_600_000);
      addCase(index);
    }
    return foundBy(rule, { world });
  }

  describe.each(['LATE_PAYMENTS', 'UNBOOKED_USE'] as const)('the finding %s', (rule) => {
    it('begins anew at local midnight', async () => {
      expect(await findIn(timeZone, rule, [-48, -1, 1, 48])).toMatchObject([{ count: 2 }, { count: 2 }]);
    });

    it.each([[[-1]], [[-1, 1]], [[-48, -1, 1, 48]]])(
      'answers to each id that it had by UTC, with cases %j hours after New Year',
      async (hours) => {
        const findings = await findIn(timeZone, rule, hours);
        expect(new Set(findings.map(({ id }) => id)).size).toBe(findings.length);
        for (const { id } of await findIn('UTC', rule, hours))
          expect(findings.filter((finding) => hasId(finding, id))).toHaveLength(1);
      },
    );
  });
});
