import { later, days } from '@jointly/kernel';
import { cda, committee, delegateOf, memberId, morning, PurchaseStory, treasurer } from '../../../../testing';
import * as commands from '..';
import { demandPool, expectedPool } from '../../rules/pool';

const first = memberId(1);

describe('opening a bulk purchase', () => {
  const opens = (story: PurchaseStory, terms = story.terms) =>
    story.tries(
      commands.OpenBulkPurchase,
      { clusterId: 'cluster_oil', title: 'Niger seed', item: story.item, terms },
      'person_coordinator' as never,
    );

  it('uses the association’s currency', () => {
    expect(new PurchaseStory({ currency: 'XOF' }).open().purchase.currency).toBe('XOF');
  });

  it('needs a coordinator', () => {
    const story = new PurchaseStory();
    const opening = { clusterId: 'cluster_oil', title: 'Niger seed', item: story.item, terms: story.terms };
    expect(story.tries(commands.OpenBulkPurchase, opening, cda).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('needs an existing cluster', () => {
    const story = new PurchaseStory();
    const opening = { clusterId: 'cluster_none', title: 'Niger seed', item: story.item, terms: story.terms };
    expect(story.tries(commands.OpenBulkPurchase, opening).refusal?.code).toBe('NOT_FOUND');
  });

  it.each([
    ['a deadline that lies behind', { demandClosesAt: morning }, 'DEADLINE_PASSED', 'terms.demandClosesAt'],
    [
      'commitments that close before demand does',
      { commitmentsCloseAt: later(morning, days(2)) },
      'DEADLINES_OUT_OF_ORDER',
      'terms.commitmentsCloseAt',
    ],
    [
      'a threshold in another unit than the item’s',
      { minimumQuantity: { value: '300', unit: 'l' } },
      'WRONG_UNIT',
      'terms.minimumQuantity',
    ],
    [
      'a threshold of nothing',
      { minimumQuantity: { value: '0', unit: 'kg' } },
      'QUANTITY_NOT_POSITIVE',
      'terms.minimumQuantity',
    ],
    [
      'goods shared by heads',
      { allocation: { ...new PurchaseStory().terms.allocation, GOODS: 'EQUAL' as const } },
      'GOODS_BY_HEAD',
      'terms.allocation.GOODS',
    ],
    ['a delivery tolerance above the whole', { deliveryTolerance: '1.5' }, 'INVALID_INPUT', 'terms.deliveryTolerance'],
  ])('refuses %s', (_what, terms, code, field) => {
    const story = new PurchaseStory();
    expect(opens(story, { ...story.terms, ...terms }).refusal).toMatchObject({ code, field });
  });
});

describe('changed terms of a purchase', () => {
  const change = (story: PurchaseStory, termsVersion = 1) =>
    story.tries(commands.ChangeTerms, { terms: { ...story.terms, minimumMembers: 3 }, termsVersion });

  it('cancel earlier demands until members renew them', () => {
    const story = new PurchaseStory().demand();
    change(story);
    expect(demandPool(story.purchase).members).toBe(0);
    const renewed = { enterpriseId: first, quantity: story.kg(100), termsVersion: 2 };
    story.does(commands.RegisterDemand, renewed, delegateOf(first));
    expect(demandPool(story.purchase)).toMatchObject({ members: 1 });
  });

  it('reopen demand that was closed', () => {
    const story = new PurchaseStory().close();
    change(story);
    expect(story.purchase.demandClosed).toBe(false);
  });

  it('are refused where somebody else changed them first', () => {
    const story = new PurchaseStory().open();
    change(story);
    expect(change(story).refusal?.code).toBe('STALE_TERMS');
  });

  it('are refused once an award was made under them', () => {
    expect(change(new PurchaseStory().award()).refusal?.code).toBe('ALREADY_AWARDED');
  });
});

describe('inviting members to a purchase', () => {
  it('skips members that are already invited', () => {
    const story = new PurchaseStory().invite();
    expect(story.does(commands.InviteEnterprises, { enterpriseIds: [first] }).events).toEqual([]);
  });

  it('is refused for an enterprise that is not a member', () => {
    const story = new PurchaseStory().open();
    const { refusal } = story.tries(commands.InviteEnterprises, { enterpriseIds: [first, memberId(99)] });
    expect(refusal).toMatchObject({ code: 'NOT_A_MEMBER', field: 'enterpriseIds.1' });
  });

  it('may be done by a cluster development agent', () => {
    const story = new PurchaseStory().open();
    expect(story.tries(commands.InviteEnterprises, { enterpriseIds: [first] }, cda).refusal).toBeUndefined();
  });

  it('is refused after the commitment deadline, as is declining an invitation', () => {
    const story = new PurchaseStory({ members: 4 }).commit(['100', '200', '300']).wait(60);
    const late = memberId(4);
    expect(story.tries(commands.InviteEnterprises, { enterpriseIds: [late] }).refusal?.code).toBe('COMMITMENTS_CLOSED');
    const declining = { enterpriseId: late, reason: 'COST' as const };
    const { refusal } = story.tries(commands.DeclineInvitation, declining, delegateOf(late));
    expect(refusal?.code).toBe('COMMITMENTS_CLOSED');
  });

  it('can be declined with a reason, unless the member has a demand', () => {
    const story = new PurchaseStory().invite();
    const declining = { enterpriseId: first, reason: 'TRUST' as const };
    story.does(commands.DeclineInvitation, declining, delegateOf(first));
    expect(story.purchase.invitations.get(first)).toEqual({ response: 'DECLINED' });
    story.demandOf(first, '100');
    expect(story.tries(commands.DeclineInvitation, declining, delegateOf(first)).refusal?.code).toBe('DEMAND_STANDS');
  });

  it('lets a member decline the offer, which removes its demand', () => {
    const story = new PurchaseStory().award();
    const declining = { enterpriseId: first, reason: 'COST' as const };
    expect(expectedPool(story.purchase).members).toBe(3);
    const { events } = story.does(commands.DeclineInvitation, declining, delegateOf(first));
    expect(events.map(({ type }) => type)).toEqual(['DemandWithdrawn', 'InvitationDeclined']);
    expect(story.purchase.invitations.get(first)).toEqual({ response: 'DECLINED' });
    expect(expectedPool(story.purchase).members).toBe(2);
    story.commitmentOf(first, '100');
    expect(story.tries(commands.DeclineInvitation, declining, delegateOf(first)).refusal?.code).toBe('DEMAND_STANDS');
  });
});

describe('cancelling a purchase', () => {
  const cancel = (story: PurchaseStory) =>
    story.tries(commands.CancelBulkPurchase, { reason: 'The harvest was late.' });

  it('makes a later confirmation fail with PURCHASE_IS_OVER', () => {
    const story = new PurchaseStory().commit();
    cancel(story);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('PURCHASE_IS_OVER');
  });

  it('is possible after the order, but not once goods are accepted', () => {
    expect(cancel(new PurchaseStory().order()).refusal).toBeUndefined();
    expect(cancel(new PurchaseStory().order().deliver('100')).refusal?.code).toBe('GOODS_ACCEPTED');
  });

  it('is refused for an unknown purchase', () => {
    const story = new PurchaseStory();
    const nowhere = { purchaseId: 'purchase_none', reason: 'Why not.' };
    expect(story.tries(commands.CancelBulkPurchase, nowhere as { reason: string }).refusal?.code).toBe('NOT_FOUND');
  });

  it('is refused to a treasurer and to the award committee', () => {
    const story = new PurchaseStory().open();
    for (const actor of [treasurer, committee])
      expect(story.tries(commands.CancelBulkPurchase, { reason: 'No.' }, actor).refusal?.code).toBe('NOT_PERMITTED');
  });
});
