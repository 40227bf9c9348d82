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
import { entriesOf, exported, verified } from './testing/story-log';

const findFaults = async ({ world }: AssetStory) => (await verified(exported(entriesOf(world.log)))).faults;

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
