import { CommissionAsset, RecordAssetCost, RetireAsset } from '../kinds/shared-asset';
import { AssetStory, etb, supplierId, treasurer } from '../testing';
import { CancelFunding } from '.';

/** The association has bought a machine for 9,000, which has been in service for a year. Three members are then asked to pay. */
function fundedInService(birrEach: number): AssetStory {
  const story = new AssetStory({ members: 3, until: 'REGISTERED' });
  story.acquire({ price: etb(9_000) });
  story.does(CommissionAsset, {});
  story.wait(24 * 365).funds(birrEach);
  return story;
}

const callsOff = (story: AssetStory) => story.tries(CancelFunding, { reason: 'No repair is needed.' }, treasurer);
const debts = (story: AssetStory) => story.members.map((member) => story.owes(member) / 100);

describe('A funding for the repair of a machine that the association paid for', () => {
  it('can be called off, and its contributors then owe nothing for the machine’s loss in value', () => {
    const story = fundedInService(300);
    expect([callsOff(story).refusal, debts(story)]).toEqual([undefined, [0, 0, 0]]);
    story.does(RetireAsset, { reason: 'Worn out.' });
    callsOff(story);
    expect(debts(story)).toEqual([0, 0, 0]);
  });

  it('leaves its contributors owing the cost of the repair if it is called off after the repair was paid', () => {
    const story = fundedInService(300);
    story.does(RecordAssetCost, { category: 'OTHER', variable: false, amount: etb(300), supplierId });
    story.pay(supplierId, 300_00);
    callsOff(story);
    expect(debts(story)).toEqual([100, 100, 100]);
  });
});

it('A funding that paid the whole price of a machine in service can’t be called off', () => {
  expect(callsOff(fundedInService(3_000)).refusal?.code).toBe('MONEY_IN_ASSET');
});
