import { daysAfter } from '@jointly/kernel';
import { AssetStory, delegateOf, etb, idIn, kg, memberId } from '../../../../testing';
import { CorrectAssetDetails, CorrectRunTerms, IssueShare, JoinRun, ScheduleRun } from '..';

const details = { kind: 'EQUIPMENT', owner: { kind: 'ASSOCIATION' } } as const;
const corrects = (story: AssetStory, more: object = {}) => story.tries(CorrectAssetDetails, { ...details, ...more });
const chamber = { owner: { kind: 'INSTITUTION', name: 'The chamber' } };

describe('The details of an asset', () => {
  it('can be changed by one person alone before the asset is acquired', () => {
    const story = new AssetStory({ until: 'REGISTERED', meterUnit: 'kg' });
    story.approvesChanges = false;
    corrects(story, chamber);
    expect([story.asset.meterUnit, story.asset.owner]).toEqual([undefined, chamber.owner]);
  });

  it('change only after a second person approves, once the asset is in service', () => {
    const story = new AssetStory({ meterUnit: 'kg' });
    story.approvesChanges = false;
    const refused = [corrects(story), corrects(story, chamber)].map(({ refusal }) => refusal?.code);
    const proposed = corrects(story, { meterUnit: 'l' });
    expect([...refused, story.asset.meterUnit]).toEqual(['METER_IS_FIXED', 'OWNER_HAS_PAID', 'kg']);
    story.world.approved(proposed);
    expect(story.asset.meterUnit).toBe('l');
  });

  it('can’t allow fewer shares than are issued', () => {
    const story = new AssetStory({ until: 'REGISTERED', shareCapital: { shares: 100, capPercent: 50 } });
    story.does(IssueShare, { enterpriseId: memberId(1), shares: 40 });
    const tries = (shares: number) => corrects(story, { shareCapital: { shares, capPercent: 50 } }).refusal?.code;
    expect([tries(60), tries(80)]).toEqual(['SHARES_ARE_ISSUED', undefined]);
  });
});

it('The estimated cost of a joint run can be raised only while no member has joined', () => {
  const story = new AssetStory({ rules: { openingHours: [] } });
  const start = daysAfter(story.world.now, 2);
  const terms = { capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(30) } as const;
  const times = { start, end: daysAfter(start, 0.125), joiningEndsAt: start };
  const runId = idIn(story.does(ScheduleRun, { title: 'Pressing', ...times, ...terms }), 'runId');
  const estimates = (birr: number) =>
    story.tries(CorrectRunTerms, { runId, ...terms, estimatedCost: etb(birr) }).refusal?.code;
  expect(estimates(300)).toBeUndefined();
  story.does(JoinRun, { runId, enterpriseId: memberId(1), quantity: kg(40) }, delegateOf(memberId(1)));
  expect([estimates(301), estimates(299)]).toEqual(['RUN_WAS_JOINED', undefined]);
});
