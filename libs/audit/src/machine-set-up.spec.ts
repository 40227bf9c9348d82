import { RecordPastUse, RegisterAsset, WithdrawUse } from '@jointly/domain';
import {
  AssetStory,
  custodian,
  easyRules,
  etb,
  hourlyTariff,
  idIn,
  memberId,
  oilCluster,
  paper,
  price,
  tomorrow,
} from '@jointly/domain/testing';
import { daysBefore } from '@jointly/kernel';
import { bookings } from './checks/bookings';
import { entriesOf, exported, verified } from './testing/story-log';

const findFaults = async ({ world }: AssetStory) => (await verified(exported(entriesOf(world.log)))).faults;

describe('The audit finds that more than 20 tables', () => {
  /** One member has 12 tables from 8 to 10, and keeps them. Another has booked 8 of them, and 12 more from 10 on. */
  function lend() {
    const story = new AssetStory({ rules: { pieces: 20 } });
    story.handsOver(story.book(1, tomorrow(8), tomorrow(10), { pieces: 12 }), tomorrow(8));
    story.book(2, tomorrow(9), tomorrow(10), { pieces: 8 });
    const nextId = story.book(2, tomorrow(10), tomorrow(12), { pieces: 12 });
    return { story, ids: { assetId: story.id, ...story.naming(nextId) } };
  }
  const listFaults = ({ events }: AssetStory, stateAfter: unknown) => bookings(events.at(-1)!, stateAfter);

  it('were booked', () => {
    const { story } = lend();
    const { data } = story.events.findLast(({ type }) => type === 'BookingRequested')!;
    expect(listFaults(story, story.asset)).toEqual([]);
    story.tell({ type: 'BookingRequested', data: { ...data, bookingId: 'booking_forged', pieces: 9 } });
    expect(listFaults(story, story.asset)).toEqual([expect.stringContaining('it overlaps with')]);
  });

  it('were out', () => {
    const { story, ids } = lend();
    story.at(tomorrow(10)).tell({ type: 'AssetHandedOver', data: { ...ids, at: tomorrow(10), condition: 'GOOD' } });
    expect(listFaults(story, story.asset)).toEqual(['more pieces were out than exist']);
  });

  it('would be needed after their number was lowered', () => {
    const { story } = lend();
    const rules = { ...story.asset.rules, pieces: 19 };
    story.tell({ type: 'AccessRulesChanged', data: { assetId: story.id, rules, rulesVersion: 2 } });
    expect(listFaults(story, story.asset)).toEqual(['it leaves fewer pieces than are booked or out']);
  });
});

describe('The audit finds no fault', () => {
  it('in a machine that was registered and set up with one approval', async () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    const { now } = story.world;
    story.does(RegisterAsset, {
      clusterId: oilCluster,
      title: 'Old press',
      kind: 'EQUIPMENT',
      owner: { kind: 'ASSOCIATION' },
      custodians: [custodian],
      rules: easyRules,
      acquisition: {
        price: etb(3000),
        salvage: etb(0),
        lifeYears: 10,
        acquiredAt: daysBefore(now, 731),
        isAlreadyOwned: true,
      },
      tariff: hourlyTariff,
      hireRate: { per: 'HOUR', rate: price('300'), quotedAt: now },
      comparisonEvidence: paper,
    });
    expect(story.types()).toContain('HireBaselineVerified');
    expect(await findFaults(story)).toEqual([]);
  });

  it('in a no-show that the logbook replaced, and that came back', async () => {
    const story = new AssetStory();
    story.book(1, tomorrow(10), tomorrow(12));
    const entry = { enterpriseId: memberId(1), startsAt: tomorrow(10), endsAt: tomorrow(12) };
    const entered = story.at(tomorrow(20)).does(RecordPastUse, entry, custodian);
    const useId = idIn({ ...entered, events: entered.events.slice(-1) }, 'bookingId');
    story.does(WithdrawUse, { ...story.naming(useId), reason: 'Wrong day' }, custodian);
    expect(await findFaults(story)).toEqual([]);
  });
});
