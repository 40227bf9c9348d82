import type { JsonObject, PersonId } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';
import { ConfirmPurchase, DeclineInvitation, MakeCommitment, WithdrawFromPurchase } from '../kinds/bulk-purchase';
import { CancelFunding, CloseFunding, OpenFunding, Pledge, WithdrawPledge } from '../funding';
import { RequestBooking } from '../kinds/shared-asset';
import {
  AssetStory,
  cda,
  coordinator,
  delegateOf,
  etb,
  kg,
  memberId,
  monday,
  paper,
  price,
  PurchaseStory,
  stranger,
  treasurer,
  type Answer,
} from '../testing';

const first = memberId(1);
const second = memberId(2);
const commandNamed = (type: string) => allCommands.find((definition) => definition.type === type)!;

/** What another person says to what a coordinator recorded last. */
const decides = (story: PurchaseStory | AssetStory, type: string, { events }: Answer, actor: PersonId, more = {}) => {
  const { wordId, enterpriseId, said } = events.at(-1)!.data as {
    wordId: string;
    enterpriseId: string;
    said: JsonObject;
  };
  const { purchaseId, assetId, actionId } = said;
  const about = Object.fromEntries(
    Object.entries({ purchaseId, assetId, actionId }).filter(([, id]) => id !== undefined),
  );
  return story.world.ask(commandNamed(type), { ...about, enterpriseId, wordId, ...more }, actor);
};

describe('a commitment that a coordinator recorded from a signed paper', () => {
  const commitment = { enterpriseId: first, quantity: kg(500), maximumLandedUnitPrice: price('95'), termsVersion: 1 };
  const recorded = (story = new PurchaseStory().award()) => {
    const answer = story.does(MakeCommitment, { ...commitment, evidence: paper }, coordinator);
    return { story, answer };
  };
  const bound = ({ story }: { story: PurchaseStory }) => story.purchase.commitments.size;

  it('binds nobody, until somebody else with a role has confirmed it', () => {
    const withPaper = recorded();
    expect(withPaper.answer.events).toMatchObject([{ type: 'WordRecorded', data: { command: 'MakeCommitment' } }]);
    expect(bound(withPaper)).toBe(0);
    const confirms = (actor: PersonId) => decides(withPaper.story, 'ConfirmBulkPurchaseWord', withPaper.answer, actor);
    expect([coordinator, stranger, delegateOf(second), cda].map((actor) => confirms(actor).refusal?.code)).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      'NOT_PERMITTED',
      'CDA_IS_IMPARTIAL',
    ]);
    const { events } = confirms(treasurer);
    const consent = { how: 'CONFIRMED_ON_BEHALF', recordedBy: coordinator };
    expect(events).toMatchObject([{ type: 'CommitmentMade', data: { quantity: kg(500), consent } }]);
    expect([bound(withPaper), confirms(treasurer).refusal?.code]).toEqual([1, 'NOT_FOUND']);
  });

  it('can also be confirmed by the member’s own delegate', () => {
    const withPaper = recorded();
    expect(
      decides(withPaper.story, 'ConfirmBulkPurchaseWord', withPaper.answer, delegateOf(first)).refusal,
    ).toBeUndefined();
    expect(bound(withPaper)).toBe(1);
  });

  it('can’t be confirmed once commitments are closed', () => {
    const { story, answer } = recorded(new PurchaseStory().award());
    story.commitmentOf(second, '200');
    story.commitmentOf(memberId(3), '300');
    story.does(ConfirmPurchase, {});
    expect(decides(story, 'ConfirmBulkPurchaseWord', answer, treasurer).refusal?.code).toBe('COMMITMENTS_CLOSED');
  });

  it('can be rejected if the paper says something else, also by the person who recorded it', () => {
    const { story, answer } = recorded();
    const reason = { reason: 'The paper says 50 kg.' };
    const turned = decides(story, 'TurnDownBulkPurchaseWord', answer, coordinator, reason);
    expect(turned.events).toMatchObject([{ type: 'WordTurnedDown', data: reason }]);
    expect(decides(story, 'ConfirmBulkPurchaseWord', answer, treasurer).refusal?.code).toBe('NOT_FOUND');
  });

  it('is replaced if the coordinator records it again, so that nobody can confirm the wrong record', () => {
    const { story, answer } = recorded();
    const corrected = story.does(MakeCommitment, { ...commitment, quantity: kg(50), evidence: paper }, coordinator);
    expect(corrected.events.map(({ type }) => type)).toEqual(['WordTurnedDown', 'WordRecorded']);
    expect(decides(story, 'ConfirmBulkPurchaseWord', answer, treasurer).refusal?.code).toBe('NOT_FOUND');
    const { events } = decides(story, 'ConfirmBulkPurchaseWord', corrected, treasurer);
    expect(events).toMatchObject([{ type: 'CommitmentMade', data: { quantity: kg(50) } }]);
  });

  it('can’t be confirmed after the member has declined the invitation', () => {
    const { story, answer } = recorded();
    story.does(DeclineInvitation, { enterpriseId: first, reason: 'OTHER', evidence: paper }, coordinator);
    expect(decides(story, 'ConfirmBulkPurchaseWord', answer, treasurer).refusal?.code).toBe('NOT_FOUND');
  });
});

describe('a withdrawal that a coordinator recorded from a signed paper', () => {
  const withdrawal = { enterpriseId: first, reason: 'Less needed.', declines: 'OTHER' as const, evidence: paper };

  it('leaves the commitment in force until another person has confirmed it', () => {
    const story = new PurchaseStory().commit();
    const answer = story.does(WithdrawFromPurchase, withdrawal, coordinator);
    expect(story.purchase.commitments.has(first)).toBe(true);
    expect(decides(story, 'ConfirmBulkPurchaseWord', answer, coordinator).refusal?.code).toBe('SAME_PERSON');
    const { events } = decides(story, 'ConfirmBulkPurchaseWord', answer, treasurer);
    expect(events.map(({ type }) => type)).toEqual(['CommitmentWithdrawn', 'InvitationDeclined']);
    expect(story.purchase.commitments.has(first)).toBe(false);
  });

  it('can be confirmed after the deadline, and the goods are not ordered before that', () => {
    const story = new PurchaseStory().commit();
    const answer = story.does(WithdrawFromPurchase, withdrawal, coordinator);
    story.world.now = story.purchase.terms.commitmentsCloseAt;
    story.world.tick(story.stream);
    expect(story.purchase.thresholdMet).toBe(true);
    expect(story.tries(WithdrawFromPurchase, withdrawal, coordinator).refusal?.code).toBe('COMMITMENTS_CLOSED');
    expect(story.tries(ConfirmPurchase, {}).refusal?.code).toBe('WITHDRAWAL_WAITS');
    decides(story, 'ConfirmBulkPurchaseWord', answer, treasurer);
    story.does(ConfirmPurchase, {});
    expect(story.purchase.confirmation?.shares.has(first)).toBe(false);
  });

  it('takes effect at once if the member had a demand but no commitment', () => {
    const { events } = new PurchaseStory().demand().does(WithdrawFromPurchase, withdrawal, coordinator);
    expect(events.map(({ type }) => type)).toEqual(['DemandWithdrawn', 'InvitationDeclined']);
  });
});

it('The record of a signed paper keeps no free text unencrypted', () => {
  const story = new AssetStory();
  const wish = { enterpriseId: first, start: monday('10:00'), end: monday('11:00'), purpose: 'For Hawi’s wedding' };
  const { events } = story.does(RequestBooking, { ...wish, evidence: paper }, coordinator);
  expect(JSON.stringify(events)).not.toContain('Hawi');
});

it('A booking, a place on the waitlist and a pledge that are recorded from a signed paper each need a second person’s confirmation', () => {
  const story = new AssetStory();
  const slot = { start: monday('10:00'), end: monday('11:00') };
  const onPaper = { enterpriseId: first, evidence: paper };
  const booking = story.does(RequestBooking, { ...onPaper, ...slot }, coordinator);
  expect(story.asset.bookings.size).toBe(0);
  expect(decides(story, 'ConfirmSharedAssetWord', booking, treasurer).events).toMatchObject([
    { type: 'BookingRequested', data: { consent: { how: 'CONFIRMED_ON_BEHALF', recordedBy: coordinator } } },
    { type: 'BookingConfirmed' },
  ]);
  const waiting = story.does(RequestBooking, { orWait: true, ...onPaper, enterpriseId: second, ...slot }, coordinator);
  expect(decides(story, 'ConfirmSharedAssetWord', waiting, treasurer).events).toMatchObject([
    { type: 'WaitlistJoined' },
  ]);
  story.does(OpenFunding, { target: etb(300), closesAt: monday('20:00') });
  const pledge = story.does(Pledge, { ...onPaper, amount: etb(100) }, coordinator);
  expect(decides(story, 'ConfirmFundingWord', pledge, treasurer).events).toMatchObject([
    { type: 'ContributionPledged' },
  ]);
});

describe('a pledge recorded from a signed paper', () => {
  const opened = () => {
    const story = new AssetStory();
    story.does(OpenFunding, { target: etb(300), closesAt: monday('20:00') });
    return story;
  };
  const onPaper = { enterpriseId: first, amount: etb(100), evidence: paper };

  it('stands until another person has confirmed its withdrawal', () => {
    const story = opened();
    decides(story, 'ConfirmFundingWord', story.does(Pledge, onPaper, coordinator), treasurer);
    const withdrawal = story.does(WithdrawPledge, { enterpriseId: first, evidence: paper }, coordinator);
    expect(story.funding.contributions.has(first)).toBe(true);
    decides(story, 'ConfirmFundingWord', withdrawal, treasurer);
    expect(story.funding.contributions.has(first)).toBe(false);
  });

  it('is not charged if its withdrawal on paper still awaited confirmation when the funding closed', () => {
    const story = opened();
    for (const enterpriseId of [first, second])
      story.does(Pledge, { enterpriseId, amount: etb(300) }, delegateOf(enterpriseId));
    story.does(WithdrawPledge, { enterpriseId: first, evidence: paper }, coordinator);
    expect(story.tries(CloseFunding, {}).refusal?.code).toBe('WITHDRAWAL_WAITS');
    story.at(monday('20:00'));
    const called = story.world.log.filter(({ type }) => type === 'ContributionCalled');
    expect(called).toMatchObject([{ data: { enterpriseId: second, amount: etb(300) } }]);
  });

  it('is replaced by a later pledge, so that nobody confirms the wrong one', () => {
    const story = opened();
    const earlier = story.does(Pledge, onPaper, coordinator);
    story.does(Pledge, { enterpriseId: first, amount: etb(200) }, delegateOf(first));
    expect(decides(story, 'ConfirmFundingWord', earlier, treasurer).refusal?.code).toBe('NOT_FOUND');
  });

  it('can only be rejected if it is still unconfirmed when the funding has closed', () => {
    const story = opened();
    const recorded = story.does(Pledge, onPaper, coordinator);
    const [{ type, data, stream }] = recorded.events as [(typeof recorded.events)[0]];
    story.does(CancelFunding, { reason: 'Nobody wants it.' });
    expect(story.world.log.at(-1)?.type).toBe('WordTurnedDown');
    // Before pledges lapsed, the record stayed.
    story.world.tell(stream, { type, data });
    expect(decides(story, 'ConfirmFundingWord', recorded, treasurer).refusal?.code).toBe('FUNDING_CLOSED');
    const reason = { reason: 'Too late.' };
    expect(decides(story, 'TurnDownFundingWord', recorded, treasurer, reason).refusal).toBeUndefined();
  });
});
