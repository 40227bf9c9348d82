import * as fc from 'fast-check';
import { days, later, type EnterpriseId } from '@jointly/kernel';
import {
  AssetStory,
  cda,
  committee,
  coordinator,
  etb,
  idIn,
  memberId,
  price,
  filterPressId,
  treasurer,
  type AssetSetting,
} from '../testing';
import { IssueShare, RecordAssetCost } from '../kinds/shared-asset';
import { AgreeOnSharing, ApproveDistribution, ProposeDistribution, RejectDistribution, type SharingTerms } from '.';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const hourly: AssetSetting = {
  tariff: { basis: 'HOUR', member: price('1000'), nonMember: price('1000') },
  association: { costLimit: etb(10_000) },
};

const agrees = (story: AssetStory, terms: Partial<SharingTerms>) =>
  story.tries(AgreeOnSharing, { reserves: [], rest: 'USE', ...terms });

/** Members use the press one after another for so many hours each, at 1,000 an hour. */
function uses(story: AssetStory, ...hours: readonly (readonly [member: number, hours: number])[]): AssetStory {
  let at = later(story.world.now, 3_600_000);
  for (const [member, count] of hours) {
    const until = later(at, count * 3_600_000);
    story.uses(member, at, until);
    at = until;
  }
  return story;
}

/** The same, and each pays what it owes. */
function pays(of: AssetStory, ...hours: readonly (readonly [member: number, hours: number])[]): AssetStory {
  const story = uses(of, ...hours);
  for (const id of new Set(hours.map(([member]) => memberId(member))))
    if (story.owes(id) > 0) story.pay(id, story.owes(id));
  return story;
}

const spends = (story: AssetStory, birr: number) =>
  story.does(RecordAssetCost, { category: 'ENERGY', variable: true, amount: etb(birr) }, treasurer);

const proposes = (story: AssetStory, data: { undoes?: string } = {}) =>
  story.tries(ProposeDistribution, data, treasurer);

const decided = (story: AssetStory) => ({ distributionId: story.pool.proposed?.distribution.distributionId ?? 'none' });

const approves = (story: AssetStory, actor = coordinator) => story.tries(ApproveDistribution, decided(story), actor);

/** What each gets, in birr. */
function shared(story: AssetStory): Record<EnterpriseId, number> {
  const { refusal } = proposes(story);
  if (refusal) throw new Error(refusal.code);
  const parts = approves(story).events.filter(({ type }) => type === 'SurplusShared');
  return Object.fromEntries(
    parts.map(({ data }) => [data['enterpriseId'], (data['amount'] as { minor: number }).minor / 100]),
  ) as Record<EnterpriseId, number>;
}

describe('the surplus of a joint action', () => {
  it('is the income that was paid less costs, and leaves out unpaid bills', () => {
    const story = pays(new AssetStory(hourly), [1, 4]);
    uses(story, [2, 3]);
    spends(story, 500);
    expect(proposes(story).events[0]!.data).toMatchObject({
      received: etb(4000),
      spent: etb(500),
      carried: etb(0),
      surplus: etb(3500),
      parts: [{ enterpriseId: first, amount: etb(3500) }],
    });
  });

  it('can’t be proposed if nothing is left, and the refusal gives income and spending', () => {
    const story = uses(new AssetStory(hourly), [1, 4]);
    expect(proposes(story).refusal?.code).toBe('NOTHING_TO_SHARE_OF');
    spends(story, 100);
    expect(proposes(story).refusal).toMatchObject({
      code: 'NO_SURPLUS',
      message: expect.stringContaining(
        '0.00 ETB came in, 100.00 ETB was spent, and 0.00 ETB was left from before',
      ) as string,
    });
  });

  it('is refused before any money came in', () => {
    const story = new AssetStory(hourly);
    agrees(story, {});
    const nothing = { received: etb(0), spent: etb(0), carried: etb(0) };
    expect(proposes(story).refusal).toMatchObject({ code: 'NO_SURPLUS', values: nothing });
  });

  it('is lowered by a payment that bounces after it was shared', () => {
    const story = uses(new AssetStory(hourly), [1, 4]);
    const paid = idIn(story.pay(first, 4000_00), 'itemId');
    expect(shared(story)).toEqual({ [first]: 4000 });
    story.reverse(first, paid);
    pays(story, [2, 5]);
    expect(proposes(story).events[0]!.data).toMatchObject({ carried: etb(-4000 + 4000), surplus: etb(5000) });
  });

  it('is shared by the rule (use, equal parts or shares) that was in force when the income came in', () => {
    const story = pays(new AssetStory({ ...hourly, shareCapital: { shares: 4, capPercent: 100 } }), [1, 1], [2, 3]);
    story.does(IssueShare, { enterpriseId: third, shares: 1 });
    expect(shared(story)).toEqual({ [first]: 1000, [second]: 3000 });
    pays(story, [1, 1], [2, 3]);
    agrees(story, { rest: 'EQUAL' });
    // It was agreed to go by use when this came in.
    expect(shared(story)).toEqual({ [first]: 1000, [second]: 3000 });
    pays(story, [1, 1], [2, 3]);
    agrees(story, { rest: 'SHARES' });
    expect(shared(story)).toEqual({ [first]: 2000, [second]: 2000 });
    pays(story, [1, 2]);
    expect(shared(story)).toEqual({ [third]: 2000 });
  });

  it('goes only to members, and can’t be proposed if only non-members have paid', () => {
    const story = new AssetStory({ ...hourly, rules: { nonMembers: true } });
    story.admit(memberId(9));
    pays(story, [9, 2]);
    expect(proposes(story).refusal).toMatchObject({
      code: 'NOBODY_TO_SHARE',
      message: 'Nobody has a part of this surplus yet. Wait until a member has paid for use.',
      values: { by: 'USE' },
    });
    pays(story, [1, 1]);
    expect(shared(story)).toEqual({ [first]: 3000 });
  });

  it('is credited to members only when a second authorised person approves the proposal', () => {
    const story = pays(new AssetStory(hourly), [1, 4]);
    expect(approves(story).refusal?.code).toBe('NOT_FOUND');
    proposes(story);
    expect(proposes(story).refusal?.code).toBe('SURPLUS_PENDING');
    expect(approves(story, treasurer).refusal?.code).toBe('SAME_PERSON');
    expect(approves(story, cda).refusal?.code).toBe('NOT_PERMITTED');
    expect(approves(story, committee).refusal).toBeUndefined();
    expect(story.owes(first)).toBe(-4000_00);
  });

  it('leaves income that arrives after a distribution was proposed to the next distribution', () => {
    const story = pays(new AssetStory(hourly), [1, 4]);
    proposes(story);
    pays(story, [2, 1]);
    story.does(RejectDistribution, decided(story), treasurer);
    proposes(story);
    pays(story, [3, 2]);
    expect(approves(story).events[0]!.data).toMatchObject({ surplus: etb(5000) });
    expect(shared(story)).toEqual({ [third]: 2000 });
  });
});

describe('the order in which a surplus is shared', () => {
  it('covers earlier losses, fills reserves, pays interest on capital, and shares the rest', () => {
    const owner = { kind: 'INSTITUTION', name: 'Chamber of Commerce' } as const;
    const story = new AssetStory({ ...hourly, owner }).funds(10_000);
    for (const member of story.members) story.pay(member, 10_000_00);
    const reserves = [{ reserve: 'legal', share: '0.2', upTo: etb(1_500) }, { share: '0.1' }];
    agrees(story, { reserves, interest: '0.1' });
    spends(story, 2_000);
    pays(story.at(later(story.world.now, days(365))), [1, 12]);
    const { data } = proposes(story).events[0]!;
    expect(data).toMatchObject({
      surplus: etb(10_000),
      putAside: [{ reserve: 'legal', amount: etb(1_500) }, { amount: etb(1_000) }],
    });
    const parts = data['parts'] as unknown as Record<'interest' | 'amount', { minor: number }>[];
    // A tenth of 10,000 each, for a year and some hours.
    expect(parts.map(({ interest }) => Math.round(interest.minor / 1000))).toEqual([100, 100, 100]);
    expect(parts.reduce((sum, { amount }) => sum + amount.minor, 0)).toBe(7_500_00);
    approves(story);
    expect([story.balance('reserve:legal'), story.balance('reserve')]).toEqual([-1_500_00, -1_000_00]);
  });

  it('refuses shares for reserves that add up to more than 100 %', () => {
    const story = new AssetStory();
    const reserves = [{ share: '0.6' }, { reserve: 'legal', share: '0.5' }];
    expect(agrees(story, { reserves }).refusal?.code).toBe('TOO_MUCH_PUT_ASIDE');
  });

  it('pays nothing to members if they agreed to keep the rest in the joint action', () => {
    const story = new AssetStory(hourly);
    agrees(story, { reserves: [{ share: '0.25' }], rest: 'KEPT' });
    pays(story, [1, 4]);
    expect(shared(story)).toEqual({});
    expect([story.balance('reserve'), story.pool.distributed]).toEqual([-1000_00, 1000_00]);
  });
});

describe('a wrong distribution of a surplus', () => {
  it('is reversed by two people, and the surplus can then be shared again', () => {
    const story = pays(new AssetStory(hourly), [1, 1], [2, 3]);
    agrees(story, { rest: 'EQUAL' });
    shared(story);
    const [{ distribution }] = story.pool.distributions as [AssetStory['pool']['distributions'][number]];
    expect(proposes(story, { undoes: 'distribution_none' }).refusal?.code).toBe('NOT_FOUND');
    proposes(story, { undoes: distribution.distributionId });
    approves(story);
    expect([first, second].map((id) => story.owes(id))).toEqual([0, 0]);
    expect(shared(story)).toEqual({ [first]: 2000, [second]: 2000 });
  });
});

it('the parts of a surplus for members and reserves add up to exactly the surplus, for any income and costs', async () => {
  const used = fc.array(fc.tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 3 })), {
    minLength: 1,
    maxLength: 5,
  });
  const rest = fc.constantFrom<SharingTerms['rest']>('USE', 'EQUAL');
  const share = fc.constantFrom('0', '0.2', '0.333333');
  await fc.assert(
    fc.property(used, rest, share, fc.nat(900_00), (hours, by, reserve, spent) => {
      const story = new AssetStory({ ...hourly, members: 4 });
      agrees(story, { rest: by, reserves: [{ share: reserve }] });
      pays(story, ...hours);
      if (spent > 0) spends(story, spent / 100);
      proposes(story);
      approves(story);
      const total = hours.reduce((sum, [, count]) => sum + count * 1000_00, 0) - spent;
      const credited = -story.members.reduce((sum, id) => sum + ('items' in story.account(id) ? story.owes(id) : 0), 0);
      expect(credited - story.balance('reserve')).toBe(total);
      expect(story.balance(`surplus:sharedAsset:${filterPressId}`)).toBe(total);
    }),
    { numRuns: 25 },
  );
});
