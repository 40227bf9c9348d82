import * as fc from 'fast-check';
import { ApproveAssetCost, RecordAssetCost, RetireAsset } from '../kinds/shared-asset';
import { unsharedSurplus } from '../accounts/pool';
import { supplierStream } from '../framework/streams';
import {
  AssetStory,
  incomeAndCostAccounts,
  etb,
  idIn,
  memberId,
  testAssociation,
  supplierId,
  supplierRegistered,
  treasurer,
} from '../testing';
import { CancelFunding, CloseFunding } from '.';
import { lossesAlreadyCovered } from './rules';

const programme = 'supplier_programme';
const first = memberId(1);
const sixth = memberId(6);
const paying = [1, 2, 3, 4, 5].map(memberId);

/** A machine for 900,000: a programme gives 300,000, six members pledge 100,000 each, and all but the sixth have paid. */
function raised(grant: object = {}): AssetStory {
  const story = new AssetStory({ members: 6, until: 'REGISTERED' });
  story.world.tell(supplierStream(testAssociation, programme), supplierRegistered(programme));
  story.opensFunding(900_000);
  for (const member of [1, 2, 3, 4, 5, 6]) story.pledges(member, 100_000);
  story.grants(300_000, { grantorId: programme, ...grant });
  story.does(CloseFunding, {});
  for (const member of paying) story.pay(member, 100_000_00);
  story.pay(programme, 300_000_00, { direction: 'IN' });
  return story;
}

const cancels = (story: AssetStory, more: object = {}) =>
  story.tries(CancelFunding, { reason: 'The dealer is bankrupt.', ...more }, treasurer);

/** The dealer got so much in advance and will never deliver: two people say so. */
function loses(story: AssetStory, birr: number): string {
  const advanceFor = { kind: 'sharedAsset', id: story.id } as const;
  return idIn(
    story.writeOff(supplierId, idIn(story.pay(supplierId, Math.round(birr * 100), { advanceFor }), 'itemId')),
    'itemId',
  );
}

const owed = (story: AssetStory) => [first, sixth, programme].map((party) => story.owes(party) / 100);

describe('money that was raised for an asset that was never delivered', () => {
  it('is refunded to the grantor in full, while the members share the loss', () => {
    const story = raised();
    loses(story, 150_000);
    expect(cancels(story).refusal).toBeUndefined();
    expect(owed(story)).toEqual([-75_000, 25_000, -300_000]);

    story.pay(programme, 300_000_00, { direction: 'OUT' });
    for (const member of paying.slice(1)) story.pay(member, 75_000_00, { direction: 'OUT' });
    expect(story.balance('bank')).toBe(50_000_00);
    story.pay(sixth, 25_000_00);
    story.pay(first, 75_000_00, { direction: 'OUT' });
    expect([...owed(story), story.balance('bank'), story.balance(incomeAndCostAccounts)]).toEqual([0, 0, 0, 0, 0]);
  });

  it('is divided among the givers again when the loss is corrected up or down', () => {
    const story = raised();
    const after = () => {
      cancels(story);
      return owed(story);
    };
    const first = loses(story, 90_000);
    expect(after()).toEqual([-85_000, 15_000, -300_000]);
    loses(story, 60_000);
    expect(after()).toEqual([-75_000, 25_000, -300_000]);
    story.reverse(supplierId, first);
    expect(after()).toEqual([-90_000, 10_000, -300_000]);
  });

  it('is refunded less confirmed payments to the supplier, but not less costs that are only recorded', () => {
    const story = raised();
    const cost = { category: 'OTHER', variable: false, amount: etb(500_000), supplierId } as const;
    const costId = idIn(story.does(RecordAssetCost, cost, treasurer), 'costId');
    cancels(story);
    expect(owed(story)).toEqual([-100_000, 0, -300_000]);
    story.does(ApproveAssetCost, { costId });
    story.pay(supplierId, 150_000_00);
    cancels(story);
    expect(owed(story)).toEqual([-75_000, 25_000, -300_000]);
  });

  it('costs members no more than they pledged, however large the loss', () => {
    const story = raised();
    loses(story, 10_000_000);
    cancels(story);
    expect(owed(story)).toEqual([0, 100_000, -300_000]);
  });

  it('covers the loss first from a grant that need not be repaid', () => {
    const story = raised({ goesBack: 'NEVER' });
    loses(story, 150_000);
    cancels(story);
    expect(owed(story)).toEqual([-100_000, 0, 0]);
    loses(story, 210_000);
    cancels(story);
    expect(owed(story)).toEqual([-90_000, 10_000, 0]);
  });

  it('can’t be refunded while the asset that it bought is in use', () => {
    const story = raised().wait(1);
    story.acquire({ price: etb(900_000) });
    expect(cancels(story).refusal?.code).toBe('MONEY_IN_ASSET');
    story.does(RetireAsset, { reason: 'Worn out.' });
    expect(cancels(story).refusal).toBeUndefined();
    expect(owed(story)).toEqual([0, 100_000, -300_000]);
  });

  it('gives back only what a retired asset was sold for, also if a grant paid a part of it', () => {
    const story = raised().acquire({ price: etb(600_000), granted: etb(300_000) });
    story.does(RetireAsset, { reason: 'Sold.', salePrice: etb(90_000), buyerId: supplierId });
    story.pay(supplierId, 90_000_00, { direction: 'IN' });
    cancels(story);
    expect(story.funding.lost).toEqual(etb(810_000));
    expect(unsharedSurplus(story.pool, lossesAlreadyCovered(story.fund))).toBe(0);
  });

  it('can’t be refunded while the asset is in use, even if the asset was bought before the money was raised', () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    story.acquire({ price: etb(900) });
    story.wait(24 * 365).funds(300);
    expect(cancels(story).refusal?.code).toBe('MONEY_IN_ASSET');
  });

  it('is refunded if other fundings cover the price of the asset', () => {
    const story = raised();
    story.pay(sixth, 100_000_00);
    story.acquire({ price: etb(900_000) });
    const { fundingId } = story.funding;
    story.funds(300);
    expect([cancels(story, { fundingId }).refusal?.code, cancels(story).refusal]).toEqual([
      'MONEY_IN_ASSET',
      undefined,
    ]);
  });

  it('is refunded only once a second person has approved it', () => {
    const story = raised();
    story.approvesChanges = false;
    const proposed = cancels(story);
    expect(owed(story)).toEqual([0, 100_000, 0]);
    story.world.approved(proposed);
    expect(owed(story)).toEqual([-100_000, 0, -300_000]);
  });

  it('blocks retiring the asset until it is refunded', () => {
    const story = raised();
    const retires = () => story.tries(RetireAsset, { reason: 'The dealer is bankrupt.' }).refusal?.code;
    expect(retires()).toBe('FUNDING_HELD');
    cancels(story);
    expect(retires()).toBeUndefined();
    const came = raised();
    came.acquire({ price: etb(900_000) });
    expect(came.tries(RetireAsset, { reason: 'Worn out.' }).refusal).toBeUndefined();
  });
});

describe('cancelling a funding', () => {
  it('leaves nobody owing anything if the funding was still open, and allows opening another one', () => {
    const story = new AssetStory().opensFunding(900);
    story.pledges(1, 900);
    story.grants(300, { grantorId: supplierId });
    expect(story.owes(supplierId)).toBe(300_00);
    cancels(story);
    expect(story.owes(supplierId)).toBe(0);
    expect(story.pledges(1, 900).refusal?.code).toBe('FUNDING_CLOSED');
    expect(story.opensFunding(900).fund.fundings.size).toBe(2);
  });

  it('works for an earlier successful funding named by its id, and is refused for a failed or unknown one', () => {
    const story = new AssetStory({ until: 'REGISTERED' }).opensFunding(900);
    story.pledges(1, 900);
    story.does(CloseFunding, {});
    story.pay(first, 900_00);
    const { fundingId } = story.funding;
    story.opensFunding(50).wait(24 * 10);
    expect(cancels(story).refusal?.code).toBe('NOT_FOUND');
    expect(cancels(story, { fundingId: 'funding_none' }).refusal?.code).toBe('NOT_FOUND');
    expect(cancels(story, { fundingId }).refusal).toBeUndefined();
    expect(story.owes(first)).toBe(-900_00);
  });

  it('refunds a grant if the target is missed, even a grant that is never refunded otherwise', () => {
    const story = new AssetStory().opensFunding(900);
    story.grants(300, { grantorId: supplierId, goesBack: 'NEVER' });
    story.pay(supplierId, 300_00, { direction: 'IN' });
    story.wait(24 * 10);
    expect([story.funding.outcome, story.owes(supplierId)]).toEqual(['FAILED', -300_00]);
  });
});

it('a grant from a grantor without an account is not settled by a cost that has no supplier', () => {
  const story = new AssetStory().opensFunding(900);
  story.grants(500);
  story.does(RecordAssetCost, { category: 'OTHER', variable: false, amount: etb(500) });
  expect(story.funding.grants.first()).toMatchObject({ settled: false });
});

it('for any funding, no member is charged more than it pledged, and the total is no more than is needed', async () => {
  const birr = fc.integer({ min: 1, max: 1000 });
  await fc.assert(
    fc.property(
      fc.array(birr, { minLength: 1, maxLength: 4 }),
      birr,
      fc.nat(1000),
      fc.nat(1500),
      (pledges, target, gift, lost) => {
        const story = new AssetStory({ members: pledges.length, until: 'REGISTERED' });
        story.opensFunding(target / 100);
        for (const [index, minor] of pledges.entries()) story.pledges(index + 1, minor / 100);
        if (gift > 0) story.grants(gift / 100);
        const pledged = pledges.reduce((sum, minor) => sum + minor, 0);
        const isReached = pledged + gift >= target;
        expect(story.tries(CloseFunding, {}).refusal === undefined).toBe(isReached);
        const owes = () => story.members.map((member) => ('items' in story.account(member) ? story.owes(member) : 0));
        const needed = isReached ? Math.max(0, Math.min(pledged, target - gift)) : 0;
        const sum = (parts: readonly number[]) => parts.reduce((total, part) => total + part, 0);
        expect(sum(owes())).toBe(needed);
        owes().forEach((part, index) => expect(part).toBeLessThanOrEqual(pledges[index]!));
        if (lost > 0) loses(story, lost / 100);
        cancels(story);
        expect(sum(owes())).toBe(Math.min(lost, needed));
      },
    ),
    { numRuns: 50 },
  );
});
