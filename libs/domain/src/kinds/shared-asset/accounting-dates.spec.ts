import { daysAfter, sumMinor, type Instant, type RecordedEvent } from '@jointly/kernel';
import type { AccountEvent } from '../../accounts/events';
import { getAccountingDate } from '../../accounts/state/dates';
import { AssetStory, coordinator, etb, idIn, supplierId, treasurer } from '../../testing';
import { ApproveAssetCost, ApproveAssetPrice, RecordAcquisition, RecordAssetCost, VoidAssetCost } from './commands';

/** What the supplier is owed in birr, by accounting date. */
function owedByDate({ world }: AssetStory): Record<string, number> {
  const postings = (world.log as RecordedEvent<AccountEvent>[]).flatMap((event) =>
    event.type === 'ItemPosted' && event.data.party.id === supplierId
      ? { date: getAccountingDate(event), minor: -event.data.amount.minor }
      : [],
  );
  const owedOn = (day: Instant) => sumMinor(postings.filter(({ date }) => date === day)) / 100;
  return Object.fromEntries(postings.map(({ date }) => [date, owedOn(date)]));
}

describe.each([
  ['one person enters', 600],
  ['a second person approves later', 2_600],
])('An amount for a shared asset that %s', (_title, birr) => {
  const waitDays = (story: AssetStory, count: number) => story.at(daysAfter(story.world.now, count));

  it('is entered in the accounts on the day it was incurred, if it is a cost', () => {
    const story = new AssetStory();
    const incurredAt = story.world.now;
    const cost = { category: 'MAINTENANCE', variable: false, amount: etb(birr), supplierId } as const;
    const costId = idIn(waitDays(story, 5).does(RecordAssetCost, cost, treasurer, incurredAt), 'costId');
    waitDays(story, 5).tries(ApproveAssetCost, { costId }, coordinator);
    expect(owedByDate(story)).toEqual({ [incurredAt]: birr });
    waitDays(story, 5).does(VoidAssetCost, { costId, reason: 'It was entered twice.' }, treasurer);
    expect(owedByDate(story)).toEqual({ [incurredAt]: 0 });
  });

  it('is entered in the accounts on the day of purchase, if it is the asset’s price', () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    const acquiredAt = story.world.now;
    for (const price of [birr, birr + 100]) {
      const bought = { price: etb(price), salvage: etb(0), lifeYears: 10, supplierId };
      waitDays(story, 5).does(RecordAcquisition, bought, coordinator, acquiredAt);
      waitDays(story, 5).tries(ApproveAssetPrice, {}, treasurer);
      expect(owedByDate(story)).toEqual({ [acquiredAt]: price });
    }
  });
});
