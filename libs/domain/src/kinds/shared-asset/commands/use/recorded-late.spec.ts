import { AssetStory, custodian, monday } from '../../../../testing';
import {
  CompleteMaintenance,
  EndDowntime,
  RecordMeterReading,
  ScheduleMaintenance,
  SetMaintenancePlan,
  ReportDowntime,
} from '..';

const press = () => new AssetStory({ meterUnit: 'h' });

describe('a backdated record', () => {
  it('can’t end a downtime before it began', () => {
    const story = press().at(monday('11:00'));
    story.does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, custodian);
    const ends = (time: string) => story.at(monday('14:00')).tries(EndDowntime, {}, custodian, monday(time));
    expect(ends('10:59').refusal?.code).toBe('TOLD_OUT_OF_ORDER');
    expect(ends('12:00').events).toMatchObject([{ type: 'DowntimeEnded', data: { end: monday('12:00') } }]);
  });

  it('can’t put a meter reading before the last one', () => {
    const story = press().at(monday('14:00'));
    const reads = (reading: string, time: string) =>
      story.tries(RecordMeterReading, { reading }, custodian, monday(time)).refusal?.code;
    expect([reads('110', '12:00'), reads('120', '11:00'), reads('120', '12:00')]).toEqual([
      undefined,
      'TOLD_OUT_OF_ORDER',
      undefined,
    ]);
  });
});

describe('completed maintenance', () => {
  it('is refused if it names unknown scheduled maintenance, or a meter reading below the last one', () => {
    const code = (done: object) => press().tries(CompleteMaintenance, done, custodian).refusal?.code;
    expect(code({ maintenanceId: 'none' })).toBe('NOT_FOUND');
    expect(code({ reading: '99' })).toBe('READING_FALLS');
  });
});

describe('an asset that is not commissioned', () => {
  it('can’t be maintained or get a maintenance plan', () => {
    const acquired = new AssetStory({ until: 'ACQUIRED' });
    const slot = { start: monday('15:00'), end: monday('16:00') };
    const refused = [
      acquired.tries(SetMaintenancePlan, { everyDays: 9 }),
      acquired.tries(CompleteMaintenance, {}),
      acquired.tries(ScheduleMaintenance, { title: 'Oil', ...slot }),
    ];
    expect(refused.map(({ refusal }) => refusal?.code)).toEqual(Array(3).fill('ASSET_NOT_AVAILABLE'));
  });
});
