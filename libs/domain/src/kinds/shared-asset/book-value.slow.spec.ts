import { addTo, daysAfter, instant, type Instant } from '@jointly/kernel';
import type { Posting } from '../../accounts/events';
import { localTime } from '../../parts/time-zone';
import { AssetStory, coordinator, etb, supplierId, treasurer } from '../../testing';
import { ApproveAssetPrice, RecordAcquisition, RetireAsset } from './commands';

const newYear = (year: number) => instant(`${year - 1}-12-31T21:00:00.000Z`);
const press = { price: etb(8000), salvage: etb(0), lifeYears: 8 };
const reason = 'It is no longer needed.';

function acquire(story: AssetStory, details: object = {}, at?: Instant): AssetStory {
  story.does(RecordAcquisition, { ...press, ...details }, coordinator, at);
  if (story.asset.recorded) story.does(ApproveAssetPrice, {}, treasurer);
  return story;
}

const registered = () => new AssetStory({ until: 'REGISTERED' });
const boughtIn2027 = (details: object = {}) => acquire(registered().at(newYear(2027)), details);
const balanceOf = (story: AssetStory, account: string) => story.balance(new RegExp(`^${account}`)) / 100;

/** What was posted to an account in each local year, in birr. */
function byYear(story: AssetStory, name: string) {
  const sums = new Map<number, number>();
  for (const { data, occurredAt } of story.world.log.filter(({ type }) => type === 'ItemPosted')) {
    const { lines, datedAt = occurredAt } = data as unknown as Posting;
    const { year } = localTime(datedAt, story.asset.timeZone);
    for (const { account, minor } of lines) if (account.startsWith(name)) addTo(sums, year, minor);
  }
  return Object.fromEntries([...sums].filter(([, minor]) => minor !== 0).map(([year, minor]) => [year, minor / 100]));
}

describe('The books of a machine', () => {
  it('give each year the same depreciation, also a leap year and years in which nothing happens', () => {
    const story = boughtIn2027().at(newYear(2030));
    expect(byYear(story, 'cost')).toEqual({ 2027: 1000, 2028: 1000, 2029: 1000 });
    expect(balanceOf(story, 'asset')).toBe(5000);
  });

  it.each(['granted', 'donated'])('take the wear of the %s part from the grants, until nothing is left', (field) => {
    const story = boughtIn2027({ [field]: etb(4000) }).at(newYear(2029));
    expect([byYear(story, 'grant')[2028], balanceOf(story, 'asset')]).toEqual([500, 9000]);
    story.does(RetireAsset, { reason });
    expect([byYear(story, 'grant')[2029], byYear(story, 'cost')[2029]]).toEqual([3000, 6000]);
    expect(balanceOf(story, 'asset')).toBe(0);
  });

  it('owe nobody anything for a gift', () => {
    const story = boughtIn2027({ price: etb(0), donated: etb(4000) });
    expect(['asset', 'grant', 'party'].map((account) => balanceOf(story, account))).toEqual([4000, -4000, 0]);
  });

  it('count the wear before the registration as an opening value', () => {
    const story = registered();
    acquire(story, {}, daysAfter(story.world.now, -365));
    expect(['asset', 'opening', 'cost'].map((account) => balanceOf(story, account))).toEqual([7000, 1000, 0]);
    story.does(RetireAsset, { reason });
    expect(balanceOf(story, 'cost')).toBe(7000);
  });

  it('count the whole price as a cost if the machine was bought shortly before its registration', () => {
    const story = registered();
    acquire(story, {}, daysAfter(story.world.now, -10)).does(RetireAsset, { reason });
    expect(balanceOf(story, 'cost')).toBe(8000);
  });

  it.each([
    [{ price: etb(80_000) }, 2027],
    [{ lifeYears: 1 }, 2027],
    [{ salvage: etb(800) }, 2027],
    [{ granted: etb(900) }, 2027],
    [{ donated: etb(900) }, 2020],
  ])('keep no trace in any year of a corrected purchase with %j in %i', (mistake, year) => {
    const story = acquire(registered().at(newYear(2027)), mistake, newYear(year));
    acquire(story.at(daysAfter(newYear(2029), 45)), {}, newYear(2027)).at(newYear(2030));
    const right = boughtIn2027().at(newYear(2030));
    for (const account of ['asset', 'cost', 'grant', 'opening'])
      expect(byYear(story, account)).toEqual(byYear(right, account));
    expect(story.world.startOver()).toEqual([]);
  });
});

describe('A machine that an earlier release recorded', () => {
  function recordedEarlier(days: number, birr: number) {
    const story = registered().at(newYear(2027));
    const { id: assetId, world } = story;
    story.tell({ type: 'AssetAcquired', data: { assetId, ...press, granted: etb(4000), acquiredAt: world.now } });
    world.now = daysAfter(world.now, days);
    story.tell({ type: 'AssetDepreciated', data: { assetId, until: world.now, amount: etb(birr) } });
    world.startOver();
    return story;
  }

  it('gets the missing write-downs with its next entry, each in its own year', () => {
    const story = recordedEarlier(390, 1068.49).wait(29 * 24);
    expect(byYear(story, 'cost')).toEqual({ 2028: 1068.49 });
    story.wait(24);
    expect([byYear(story, 'cost')[2027], byYear(story, 'grant')[2027]]).toEqual([1000, 500]);
  });

  it('loses the granted part that outlasted its retirement', () => {
    const story = recordedEarlier(10, 8000);
    story.tell({ type: 'AssetRetired', data: { assetId: story.id, reason } }).at(newYear(2029));
    expect([balanceOf(story, 'asset'), byYear(story, 'grant')]).toEqual([0, { 2027: 4000 }]);
  });
});

describe('The sale of a machine', () => {
  const sale = (birr: number) => ({ reason, salePrice: etb(birr), buyerId: supplierId });

  it('is income on the day of the retirement, also after it was paid and corrected', () => {
    const story = boughtIn2027().at(newYear(2028));
    story.does(RetireAsset, sale(5200));
    story.pay(supplierId, 2500_00, { direction: 'IN' });
    story.at(newYear(2029)).does(RetireAsset, sale(2500));
    expect([byYear(story, 'income'), story.openOn(supplierId)]).toEqual([{ 2028: -2500 }, {}]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('can be added after the retirement, moved to another buyer and taken back', () => {
    const story = boughtIn2027();
    story.does(RetireAsset, { reason });
    story.does(RetireAsset, { reason, salePrice: etb(300) });
    story.does(RetireAsset, sale(300));
    expect([balanceOf(story, 'income'), story.owes(supplierId)]).toEqual([-300, 300_00]);
    story.does(RetireAsset, sale(0));
    expect([byYear(story, 'income'), story.owes(supplierId)]).toEqual([{}, 0]);
    expect(story.tries(RetireAsset, sale(0)).refusal?.code).toBe('ASSET_RETIRED');
  });

  it('waits for a second person, however cheap the machine was', () => {
    const { world, id: assetId } = boughtIn2027({ price: etb(10) });
    expect(world.ask(RetireAsset, { assetId, ...sale(5) }, coordinator).events).toMatchObject([
      { type: 'ChangeProposed' },
    ]);
  });

  it('is refused for an unknown buyer, without a price, and for somebody else’s machine', () => {
    const lent = new AssetStory({ owner: { kind: 'INSTITUTION', name: 'Chamber of Commerce' } });
    const answers = [
      boughtIn2027().tries(RetireAsset, { ...sale(5), buyerId: 'supplier_unknown' }),
      boughtIn2027().tries(RetireAsset, { reason, buyerId: supplierId }),
      lent.tries(RetireAsset, sale(5)),
    ];
    expect(answers.map(({ refusal }) => refusal?.field)).toEqual(['buyerId', 'salePrice', 'salePrice']);
  });
});
