import { days, later, systemActor, type ActionRefKind } from '@jointly/kernel';
import { campaignStream } from '../framework/streams';
import {
  campaignOpened,
  idIn,
  inspector,
  memberId,
  PurchaseStory,
  testAssociation,
  supplierId,
  treasurer,
} from '../testing';
import { EnterPayment, EnterTransfer, FreeAdvances, PostObligation, ReverseItem } from '.';

const member = memberId(1);
const party = { kind: 'MEMBER' as const, id: member };
const action = { kind: 'campaign', id: 'campaign_1' } as const;

/** The first member owes 9,000.00. */
const charged = () => new PurchaseStory().charge();

const chargeOf = (story: PurchaseStory): string => story.account(member).items.first()!.itemId;

const owed = (story: PurchaseStory): number => story.owes(member);

/** Something else that the member owes. */
function posts(story: PurchaseStory, itemId: string, minor: number): void {
  const item = { party, itemId, action, amount: story.money(minor), dueAt: later(story.world.now, days(30)) };
  story.does(PostObligation, item, systemActor);
}

describe('a deposit', () => {
  /** 5,000 for something else than what the member owes. */
  const deposited = () => {
    const story = charged();
    story.world.tell(campaignStream(testAssociation, action.id), campaignOpened(action.id));
    const itemId = idIn(story.pay(member, 5_000_00, { advanceFor: action }), 'itemId');
    const held = () => story.account(member).items.get(itemId)!.open;
    return { story, itemId, advanceFor: action, held };
  };

  it('is reserved for its joint action, and pays only the debts from that action', () => {
    const { story, held } = deposited();
    expect([held(), story.openOn(member)[chargeOf(story)]]).toEqual([5_000_00, 9_000_00]);
    posts(story, 'stand', 3_000_00);
    expect([held(), owed(story)]).toEqual([2_000_00, 7_000_00]);
  });

  it('needs an existing joint action', () => {
    const { story } = deposited();
    const pays = (kind: ActionRefKind, id: string) => story.enter(member, 100, { advanceFor: { kind, id } }).refusal;
    expect(pays('campaign', 'campaign_2')).toMatchObject({ code: 'NOT_FOUND', field: 'advanceFor' });
    expect(pays('bulkPurchase', action.id)).toMatchObject({ code: 'NOT_FOUND', field: 'advanceFor' });
    expect(pays('enterprise', member)).toMatchObject({ code: 'INVALID_INPUT', field: 'advanceFor.kind' });
  });

  it('can be partly paid back and partly forfeited, each with a second person’s confirmation', () => {
    const { story, itemId, advanceFor, held } = deposited();
    expect(story.enter(member, 1_000_00, { direction: 'OUT' }).refusal?.code).toBe('ABOVE_CREDIT');
    story.pay(member, 1_000_00, { direction: 'OUT', advanceFor });
    expect(held()).toBe(4_000_00);
    story.writeOff(member, itemId);
    expect([held(), story.balance('cost:campaign:campaign_1'), owed(story)]).toEqual([0, -4_000_00, 9_000_00]);
  });

  it('can pay other debts once the member’s part of its joint action is settled', () => {
    const { story, held } = deposited();
    story.does(FreeAdvances, { party, action }, systemActor);
    expect([held(), owed(story)]).toEqual([0, 4_000_00]);
  });
});

describe('payments and transfers in the association’s accounts', () => {
  const transfers = (story: PurchaseStory, data: object = {}, actor = treasurer) =>
    story.tries(
      EnterTransfer,
      { amount: story.money(100), from: 'BANK', to: 'CASH', reason: 'Change.', ...data },
      actor,
    );

  it('are refused if the field "book" names the association, for which it must be left out', () => {
    const story = new PurchaseStory();
    const named = [story.enter(member, 100, { book: 'association' }), transfers(story, { book: 'association' })];
    expect(named.map(({ refusal }) => refusal?.field)).toEqual(['book', 'book']);
  });

  it('move money from the bank to the cash box once a second person confirms, and can be reversed', () => {
    const story = new PurchaseStory();
    const entered = transfers(story);
    expect(story.balance('cash')).toBe(0);
    const moved = idIn(story.confirm(entered), 'itemId');
    expect([story.balance('bank'), story.balance('cash')]).toEqual([-100, 100]);
    const own = { kind: 'BOOK' as const, id: 'association' };
    story.confirm(story.tries(ReverseItem, { party: own, itemId: moved, reason: 'It never left.' }, treasurer));
    expect([story.balance('bank'), story.balance('cash')]).toEqual([0, 0]);
    expect(transfers(story, { to: 'BANK' }).refusal?.code).toBe('SAME_ACCOUNT');
    expect(transfers(story, {}, inspector).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('can be recorded without a member or supplier, such as money from an unknown payer', () => {
    const story = new PurchaseStory();
    const own = (more: object) => {
      const payment = {
        party: { kind: 'BOOK' as const, id: 'association' },
        paidAt: story.world.now,
        reference: 'Cash',
      };
      const amount = story.money(100);
      return story.confirm(story.tries(EnterPayment, { direction: 'IN', amount, ...payment, ...more }, treasurer));
    };
    const found = idIn(own({}), 'itemId');
    own({ direction: 'OUT', through: 'CASH' });
    expect([story.balance('bank'), story.balance('cash'), story.balance('party:association')]).toEqual([100, -100, 0]);
    expect(found).toBeDefined();
  });
});

describe('a payment by a third party', () => {
  const guarantor = { kind: 'SUPPLIER', id: supplierId } as const;

  it('pays the member’s bill that it names, but counts as a missed payment in the member’s reliability', () => {
    const story = charged();
    const [charge] = Object.keys(story.openOn(member));
    const pays = (more: object) => story.enter(member, 6_000_00, { payer: guarantor, ...more });
    expect(pays({}).refusal?.code).toBe('NOT_FOUND');
    story.confirm(pays({ obligationId: charge! }));
    expect(owed(story)).toBe(3_000_00);
    const kept = story.world
      .facts()
      .filter((fact) => fact.fact === 'obligationDischarged' && fact.enterprise === member);
    expect(kept).toMatchObject([{ outcome: '0' }]);
  });

  it('can be refunded only to that payer, if it exceeds the debt', () => {
    const story = charged();
    const [charge] = Object.keys(story.openOn(member));
    story.confirm(story.enter(member, 10_000_00, { payer: guarantor, obligationId: charge! }));
    expect(story.enter(member, 1_000_00, { direction: 'OUT' }).refusal?.code).toBe('ABOVE_CREDIT');
    story.confirm(story.enter(member, 1_000_00, { direction: 'OUT', payer: guarantor }));
    expect(story.openOn(member)).toEqual({});
  });
});
