import { days, later, systemActor, type EnterpriseId, type Money, type PersonId } from '@jointly/kernel';
import { IssueShare, RetireAsset, TransferShare } from '../kinds/shared-asset';
import { accountStream } from '../framework/streams';
import {
  AssetStory,
  cda,
  coordinator,
  delegateOf,
  idIn,
  memberId,
  monday,
  paper,
  testAssociation,
  supplierId,
  treasurer,
} from '../testing';
import {
  CloseFunding,
  OpenFunding,
  Pledge,
  RecordContributionStanding,
  RecordGrant,
  WithdrawGrant,
  WithdrawPledge,
} from '.';
import { maxContributions } from './rules';

const etb = (birr: number): Money => ({ minor: birr * 100, currency: 'ETB' });
const closesAt = later(monday('12:00'), days(30));
const eventsOfType = (story: AssetStory, type: string) => story.world.log.filter((event) => event.type === type);

/** 1000 birr are wanted within thirty days. */
function opened(members = 3): AssetStory {
  const story = new AssetStory({ members, shareCapital: { shares: 100, capPercent: 40 } });
  story.at(monday('09:00')).does(OpenFunding, { target: etb(1000), closesAt });
  return story;
}

describe('a pledge', () => {
  it('is given by the member’s delegate, and a later one replaces it', () => {
    const story = opened();
    expect(story.pledges(1, 300).events[0]).toMatchObject({
      type: 'ContributionPledged',
      data: { enterpriseId: memberId(1), amount: etb(300), consent: { how: 'DELEGATE' } },
    });
    story.pledges(1, 400);
    expect(story.funding.contributions.get(memberId(1))?.pledged).toEqual(etb(400));
  });

  it('lapses if it is on paper and the funding closes before another person has confirmed it', () => {
    const story = opened();
    const onPaper = { enterpriseId: memberId(1), amount: etb(300), evidence: paper };
    const { events } = story.does(Pledge, onPaper, coordinator);
    const { wordId } = events[0]!.data as { wordId: string };
    story.at(closesAt);
    expect(eventsOfType(story, 'WordTurnedDown')).toMatchObject([{ data: { wordId, enterpriseId: memberId(1) } }]);
    expect(eventsOfType(story, 'ContributionCalled')).toEqual([]);
  });

  it('can’t be made without a mandate, or by a cluster development agent', () => {
    const story = opened();
    expect(story.pledges(1, 300, delegateOf(memberId(2))).refusal?.code).toBe('NO_MANDATE');
    story.grant(delegateOf(memberId(1)), 'CDA');
    expect(story.pledges(1, 300).refusal?.code).toBe('CDA_IS_IMPARTIAL');
  });

  it('is only for members', () => {
    const story = opened();
    story.admit(memberId(9));
    expect(story.pledges(9, 300).refusal?.code).toBe('NOT_A_MEMBER');
  });

  it('must be a positive amount in the asset’s currency, made while the funding is open', () => {
    expect(new AssetStory().pledges(1, 300).refusal?.code).toBe('FUNDING_CLOSED');
    const story = opened();
    expect(story.pledges(1, 0).refusal?.code).toBe('AMOUNT_NOT_POSITIVE');
    expect(story.pledges(1, 10 ** 12).refusal?.code).toBe('AMOUNT_TOO_LARGE');
    const foreign = { enterpriseId: memberId(1), amount: { minor: 5, currency: 'XOF' } };
    expect(story.tries(Pledge, foreign, delegateOf(memberId(1))).refusal?.code).toBe('WRONG_CURRENCY');
    story.at(closesAt);
    expect(story.pledges(1, 300).refusal?.code).toBe('FUNDING_CLOSED');
  });

  it('is refused beyond the limit on the number of pledges', () => {
    const story = opened(maxContributions + 1);
    for (let member = 1; member <= maxContributions; member++) story.pledges(member, 1);
    expect(story.pledges(maxContributions + 1, 1).refusal?.code).toBe('TOO_MANY_PLEDGES');
    expect(story.pledges(1, 2).refusal).toBeUndefined();
  });

  it('can be taken back while funding is open', () => {
    const story = opened();
    const withdraws = (by = delegateOf(memberId(1))) =>
      story.tries(WithdrawPledge, { enterpriseId: memberId(1) }, by).refusal?.code;
    expect(withdraws()).toBe('NOT_FOUND');
    story.pledges(1, 300);
    expect(withdraws(delegateOf(memberId(2)))).toBe('NO_MANDATE');
    expect(withdraws()).toBeUndefined();
    expect(story.funding.contributions.size).toBe(0);
    story.pledges(1, 300);
    story.at(closesAt);
    expect(withdraws()).toBe('FUNDING_CLOSED');
  });
});

describe('a grant', () => {
  it('is due after the funding closes, also if its grantor has no account', () => {
    const [recorded] = opened().grants(5).events;
    expect((recorded!.data as { dueAt: string }).dueAt > closesAt).toBe(true);
  });

  it('needs an amount above zero, and an open funding', () => {
    const story = opened();
    const grant = { grantor: 'Ministry of Industry', goesBack: 'FIRST', evidence: paper } as const;
    const code = (amount: Money) => story.tries(RecordGrant, { ...grant, amount }).refusal?.code;
    expect([code(etb(0)), code(etb(5))]).toEqual(['AMOUNT_NOT_POSITIVE', undefined]);
    expect(story.funding.grants.size).toBe(1);
    story.at(closesAt);
    expect(code(etb(5))).toBe('FUNDING_CLOSED');
  });

  it('is no longer owed once it is withdrawn, and no longer counts towards the target', () => {
    const story = opened();
    story.pledges(1, 700);
    const grantId = idIn(story.grants(300, { grantorId: supplierId }), 'grantId');
    const withdraws = (by = treasurer) =>
      story.tries(WithdrawGrant, { grantId, reason: 'No budget.' }, by).refusal?.code;
    expect(withdraws(cda)).toBe('NOT_PERMITTED');
    expect(withdraws()).toBeUndefined();
    expect([story.owes(supplierId), withdraws()]).toEqual([0, 'NOT_FOUND']);
    expect(story.tries(CloseFunding, {}).refusal?.code).toBe('TARGET_NOT_REACHED');
  });

  it('can’t be withdrawn after the funding has failed', () => {
    const story = opened();
    const grantId = idIn(story.grants(300), 'grantId');
    story.at(closesAt);
    expect(story.tries(WithdrawGrant, { grantId, reason: 'No budget.' }).refusal?.code).toBe('NOT_FOUND');
  });
});

describe('the funding of a joint action', () => {
  it('charges every pledge and grant when the target is reached at the deadline', () => {
    const story = opened();
    story.pledges(2, 250);
    story.pledges(1, 300);
    story.grants(450);
    story.at(closesAt);
    expect(eventsOfType(story, 'FundingClosed')[0]!.data).toMatchObject({
      by: 'DEADLINE',
      reached: true,
      pledged: etb(550),
      granted: etb(450),
    });
    const called = eventsOfType(story, 'ContributionCalled').map(({ data }) => data);
    expect(called).toEqual([
      expect.objectContaining({ enterpriseId: memberId(1), amount: etb(300), dueAt: later(closesAt, days(30)) }),
      expect.objectContaining({ enterpriseId: memberId(2), amount: etb(250) }),
    ]);
  });

  it('charges members only the target less the grants, in proportion to their pledges and exact to the cent', () => {
    const calls = (granted: number) => {
      const story = opened();
      for (const member of [1, 2, 3]) story.pledges(member, 1000);
      if (granted > 0) story.grants(granted);
      story.does(CloseFunding, {});
      return eventsOfType(story, 'ContributionCalled').map(({ data }) => (data['amount'] as Money).minor);
    };
    expect(calls(0).sort()).toEqual([333_33, 333_33, 333_34]);
    expect(calls(700)).toEqual([100_00, 100_00, 100_00]);
    expect(calls(1000)).toEqual([]);
  });

  it('needs a joint action that exists and is not over', () => {
    const story = new AssetStory();
    const funds = (actionId: string) =>
      story.world.ask(OpenFunding, { actionId, target: etb(5), closesAt }, coordinator).refusal?.code;
    expect(funds('asset_none')).toBe('NOTHING_TO_FUND');
    story.does(RetireAsset, { reason: 'Worn out.' });
    expect(funds(story.id)).toBe('NOTHING_TO_FUND');
  });

  it('charges nobody if the target is not reached by the deadline', () => {
    const story = opened();
    story.pledges(1, 999);
    expect(story.tries(CloseFunding, {}).refusal?.code).toBe('TARGET_NOT_REACHED');
    story.at(closesAt);
    expect(eventsOfType(story, 'FundingClosed')[0]!.data).toMatchObject({ reached: false });
    expect(eventsOfType(story, 'ContributionCalled')).toEqual([]);
  });

  it('is closed earlier by a coordinator once the target is reached', () => {
    const story = opened();
    story.pledges(1, 1000);
    const { events } = story.does(CloseFunding, {});
    expect(events.map(({ type }) => type)).toEqual(['FundingClosed', 'ContributionCalled']);
    expect(story.tries(CloseFunding, {}).refusal?.code).toBe('FUNDING_CLOSED');
  });

  it('needs a positive target and a future deadline, and only one can be open at a time', () => {
    const story = new AssetStory().at(monday('09:00'));
    const opens = (target: Money, until = closesAt, actor: PersonId = coordinator) =>
      story.tries(OpenFunding, { target, closesAt: until }, actor).refusal?.code;
    expect(opens(etb(0))).toBe('AMOUNT_NOT_POSITIVE');
    expect(opens(etb(1), monday('09:00'))).toBe('DEADLINE_PASSED');
    expect(opens(etb(1), closesAt, cda)).toBe('NOT_PERMITTED');
    expect(opens(etb(1))).toBeUndefined();
    expect(opens(etb(1))).toBe('FUNDING_OPEN');
  });

  it('can be opened again only once the members have paid all contributions charged so far', () => {
    const story = called();
    const opens = () => story.tries(OpenFunding, { target: etb(5), closesAt }).refusal?.code;
    expect(opens()).toBe('CONTRIBUTIONS_OUTSTANDING');
    expect(story.pay(memberId(1), 1000_00).refusal).toBeUndefined();
    expect(opens()).toBeUndefined();
  });
});

/** Member 1 owes 1000 birr. */
function called(): AssetStory {
  const story = opened();
  story.pledges(1, 1000);
  story.does(CloseFunding, {});
  return story;
}

describe('a member’s contribution to a funding', () => {
  it('is charged to the member’s account, and recorded as received when it is paid', () => {
    const story = called();
    const account = accountStream(testAssociation, memberId(1));
    expect(story.world.log.filter(({ stream }) => stream === account).map(({ type }) => type)).toEqual(['ItemPosted']);
    expect(story.pay(memberId(1), 1000_00).refusal).toBeUndefined();
    expect(eventsOfType(story, 'ContributionSettlementRecorded').map(({ data }) => data['settled'])).toEqual([true]);
  });

  it('must be paid before the member gets shares, by issue or by transfer', () => {
    const open = new AssetStory({ shareCapital: { shares: 100, capPercent: 40 } });
    open.does(IssueShare, { enterpriseId: memberId(2), shares: 20 });
    const gets = (story: AssetStory) => [
      story.tries(IssueShare, { enterpriseId: memberId(1), shares: 10 }).refusal,
      story.tries(TransferShare, { enterpriseId: memberId(2), to: memberId(1), shares: 10 }, delegateOf(memberId(2)))
        .refusal,
    ];
    open.does(OpenFunding, { target: etb(1000), closesAt: later(open.world.now, days(9)) });
    open.does(Pledge, { enterpriseId: memberId(1), amount: etb(1000) }, delegateOf(memberId(1)));
    expect(gets(open)).toMatchObject([
      { code: 'PLEDGE_OPEN', field: 'enterpriseId' },
      { code: 'PLEDGE_OPEN', field: 'to' },
    ]);
    open.does(CloseFunding, {});
    expect(gets(open)).toMatchObject([
      { code: 'CONTRIBUTION_UNPAID', field: 'enterpriseId' },
      { code: 'CONTRIBUTION_UNPAID', field: 'to' },
    ]);
    expect(open.pay(memberId(1), 1000_00).refusal).toBeUndefined();
    expect(gets(open)).toEqual([undefined, undefined]);
  });

  it('blocks the transfer of the member’s shares after it bounced, until it is paid', () => {
    const story = called();
    const paid = idIn(story.pay(memberId(1), 1000_00), 'itemId');
    story.does(IssueShare, { enterpriseId: memberId(1), shares: 30 });
    story.reverse(memberId(1), paid);
    const gift = { enterpriseId: memberId(1), to: memberId(2), shares: 10 };
    const gives = () => story.tries(TransferShare, gift, delegateOf(memberId(1))).refusal;
    expect(gives()).toMatchObject({ code: 'CONTRIBUTION_UNPAID', field: 'enterpriseId' });
    story.pay(memberId(1), 1000_00);
    expect(gives()).toBeUndefined();
  });

  it('is marked as paid only by the system, once, and only for its own charge', () => {
    const story = called();
    const { fundingId, enterpriseId, chargeId } = eventsOfType(story, 'ContributionCalled')[0]!
      .data as unknown as Called;
    const standing = { fundingId, enterpriseId, settled: true };
    const tells = (chargeId: string, actor: PersonId = systemActor) =>
      story.tries(RecordContributionStanding, { ...standing, chargeId }, actor);
    expect(tells(chargeId, coordinator).refusal?.code).toBe('NOT_PERMITTED');
    expect([tells('charge_1').events, tells(chargeId).events]).toEqual([[], []]);
    story.pay(enterpriseId, 1000_00);
    expect(story.world.startOver()).toEqual([]);
    expect(eventsOfType(story, 'ContributionSettlementRecorded').map(({ data }) => data)).toMatchObject([
      { enterpriseId, settled: true },
    ]);
  });
});

interface Called {
  readonly fundingId: string;
  readonly enterpriseId: EnterpriseId;
  readonly chargeId: string;
}
