import { ApproveAssetPrice, CloseYear, CommissionAsset, ConfirmYearChange, RecordAcquisition } from '@jointly/domain';
import { AssetStory, coordinator, etb, hourlyTariff, idIn, treasurer } from '@jointly/domain/testing';
import { daysAfter, instant, type Instant } from '@jointly/kernel';
import { lookAt } from '../../testing/look-at';

const yearEndsAt = instant('2026-12-31T21:00:00Z');
const today = daysAfter(yearEndsAt, 10);
const acquiredAt = instant('2024-01-05T08:00:00Z');
const press = { price: etb(3000), salvage: etb(0), lifeYears: 10, isAlreadyOwned: true };

const setUp = (story: AssetStory, price = press.price) =>
  story.does(CommissionAsset, { acquisition: { ...press, price, acquiredAt }, tariff: hourlyTariff });

function correctValue(story: AssetStory): void {
  story.does(RecordAcquisition, press, coordinator, acquiredAt);
  if (story.asset.recorded) story.does(ApproveAssetPrice, {}, treasurer);
}

const readBalances = (story: AssetStory, datedUntil: Instant) =>
  lookAt(story, async ({ accounts }) => {
    const balances = (await accounts.balances({ datedUntil })).filter(({ balance }) => balance.minor !== 0);
    return Object.fromEntries(balances.map(({ account, balance }) => [account, balance.minor]));
  });

it.each([
  ['set up', undefined, setUp],
  ['corrected', etb(5000), correctValue],
])('An owned machine that is %s after a closing changes only the open year', async (_title, wrongPrice, enter) => {
  const story = new AssetStory({ until: 'REGISTERED' });
  if (wrongPrice) setUp(story, wrongPrice);
  const closing = story.at(today).does(CloseYear, { yearEndsAt, cashCounted: etb(0) }, treasurer);
  story.does(ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') }, coordinator);
  const closedBalances = await readBalances(story, yearEndsAt);
  enter(story);
  expect(await readBalances(story, yearEndsAt)).toEqual(closedBalances);

  const timely = new AssetStory({ until: 'REGISTERED' });
  setUp(timely);
  const balances = await readBalances(story, today);
  expect(balances).toEqual(await readBalances(timely.at(today), today));
  expect(balances['opening']).toBe(-2400_00);
});
