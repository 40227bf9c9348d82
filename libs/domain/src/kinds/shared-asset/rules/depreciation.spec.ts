import * as fc from 'fast-check';
import { days, instant, later } from '@jointly/kernel';
import { AssetStory, coordinator, etb, monday, supplierId, filterPressId, treasurer } from '../../../testing';
import { ApproveAssetPrice, RecordAcquisition, RetireAsset } from '../commands';
import { depreciation } from './depreciation';

describe('the depreciation of an asset', () => {
  const acquisition = { acquiredAt: instant('2026-01-01'), price: etb(1100), salvage: etb(100), lifeYears: 2 };
  const lost = (from: string, until: string) => depreciation(acquisition, instant(from), instant(until));

  it('is a straight line from the price to the salvage value over its life', () => {
    expect(lost('2026-01-01', '2027-01-01')).toEqual(etb(500));
    expect(lost('2026-01-01', '2026-01-02')).toEqual(etb(1.37));
  });

  it('is zero before the acquisition and after the end of the useful life', () => {
    expect(lost('2025-01-01', '2026-01-01')).toEqual(etb(0));
    expect(lost('2020-01-01', '2099-01-01')).toEqual(etb(1000));
    expect(lost('2028-01-01', '2029-01-01')).toEqual(etb(0));
  });

  it('adds up over consecutive periods to the whole loss of value', async () => {
    const moment = fc.date({ min: new Date('2026-01-01'), max: new Date('2030-01-01'), noInvalidDate: true });
    await fc.assert(
      fc.property(fc.array(moment, { minLength: 1, maxLength: 8 }), (moments) => {
        const cuts = [...moments.map(instant), instant('2025-06-01'), instant('2031-01-01')].sort();
        const sum = cuts
          .slice(1)
          .reduce((total, at, index) => total + depreciation(acquisition, cuts[index]!, at).minor, 0);
        expect(sum).toBe(1000_00);
      }),
    );
  });
});

const worth = (story: AssetStory) => story.balance(`asset:sharedAsset:${filterPressId}`) / 100;

describe('the value of a bought asset', () => {
  it('falls in the accounts month by month, from the price to the salvage value', () => {
    const story = new AssetStory();
    expect([worth(story), story.owes('supplier_dealer')]).toEqual([600_000, -600_000_00]);
    story.at(later(monday('08:00'), days(365)));
    // December ended 360 days and 13 hours after the purchase.
    expect(worth(story)).toBeCloseTo(600_000 - (540_000 * (360 + 13 / 24)) / 3650, 1);
    story.at(later(monday('08:00'), days(4000)));
    expect(worth(story)).toBe(60_000);
    expect(story.balance(`cost:sharedAsset:${filterPressId}`)).toBe(540_000_00);
  });

  it('can be corrected after a wrong price, which needs approval again', () => {
    const story = new AssetStory();
    const corrected = { price: etb(100), salvage: etb(0), lifeYears: 10, supplierId };
    const dealer = 'supplier_dealer';
    const year = later(monday('08:00'), days(365));
    story.pay(dealer, 600_000_00);
    story.at(year).does(RecordAcquisition, corrected);
    expect([story.owes(dealer), story.owes(supplierId)]).toEqual([0, 0]);
    expect(story.tries(ApproveAssetPrice, {}, coordinator).refusal?.code).toBe('SAME_PERSON');
    story.does(ApproveAssetPrice, {}, treasurer);
    // The last entry was due after 360.5 of 3,650 days.
    expect([story.owes(dealer), story.owes(supplierId), worth(story)]).toEqual([600_000_00, -100_00, 90.12]);
    story.at(later(year, days(4000)));
    expect([worth(story), story.balance(`cost:sharedAsset:${filterPressId}`)]).toEqual([0, 100_00]);
    story.does(RecordAcquisition, { ...corrected, price: etb(110) });
    expect([story.owes(supplierId), worth(story)]).toEqual([-110_00, 0]);
  });

  it('is written off when the asset is retired', () => {
    const story = new AssetStory();
    story.does(RetireAsset, { reason: 'Worn out.' });
    expect(worth(story)).toBe(0);
  });

  it('is the price plus the part that a grant paid for', () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    const supplierId = 'supplier_adama';
    story.pay(supplierId, 200_000_00, { advanceFor: { kind: 'sharedAsset', id: story.id } });
    story.acquire({ price: etb(600_000), granted: etb(300_000), supplierId });
    expect([worth(story), story.owes(supplierId)]).toEqual([900_000, -700_000_00]);
  });

  it('is not in the association’s accounts if somebody else owns the asset', () => {
    const owner = { kind: 'INSTITUTION', name: 'Chamber of Commerce' } as const;
    const story = new AssetStory({ owner });
    expect([worth(story), story.owes('supplier_dealer')]).toEqual([0, 0]);
    story.at(later(monday('08:00'), days(100)));
    expect(story.types()).not.toContain('AssetDepreciated');
    expect(story.tries(RetireAsset, { reason: 'Worn out.' }, treasurer).refusal?.code).toBe('NOT_PERMITTED');
  });
});
