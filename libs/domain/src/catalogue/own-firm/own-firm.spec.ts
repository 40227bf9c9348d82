import { days, later, type PersonId } from '@jointly/kernel';
import { associationStream } from '../../framework/streams';
import { RecordHandOut, RecordInvoice } from '../../kinds/bulk-purchase';
import { CancelJointSale, MoveSaleDate } from '../../kinds/joint-sale/commands';
import { IssueShare, SetTariff, WithdrawShare } from '../../kinds/shared-asset';
import * as cast from '../../testing';
import { committee, coordinator, delegateOf, memberId, secondTreasurer, treasurer, type Answer } from '../../testing';
import { appoint, decides, type AnyStory } from './officers.fixture';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

function keepOnly({ world }: AnyStory, ...staying: readonly PersonId[]): void {
  for (const [personId, role] of cast.officers.filter(([person]) => !staying.includes(person)))
    world.tell(associationStream(cast.testAssociation), { type: 'RoleRevoked', data: { personId, role } });
}

/** The treasurer acts for the first member. Each participant buys 500 kg. */
function purchaseOf(participants: number): cast.PurchaseStory {
  const story = new cast.PurchaseStory({ wants: Array(participants).fill('500'), terms: { minimumMembers: 1 } });
  appoint(story, treasurer, first);
  return story;
}

function credits(story: cast.PurchaseStory, actor = treasurer): Answer {
  const [invoiceId = ''] = story.purchase.invoices.keys();
  const lines = [{ kind: 'GOODS' as const, amount: cast.etb(700) }];
  const note = { supplierId: cast.supplierId, number: 'C-1', credits: invoiceId, lines, evidence: cast.paper };
  return story.does(RecordInvoice, note, actor);
}

describe('A credit note that lowers the bill of the treasurer’s firm', () => {
  it('counts only once another officer approves it, and shows that officer what the treasurer’s firm gains', () => {
    const story = purchaseOf(1).charge();
    const owed = story.owes(first);
    const waiting = credits(story);
    expect(waiting.events).toMatchObject([{ data: { ownFirmId: first, ownFirmGain: cast.etb(700), memberCount: 1 } }]);
    expect([decides(story, waiting, treasurer), story.owes(first)]).toEqual(['OWN_MATTER', owed]);
    expect([decides(story, waiting, coordinator), story.owes(first)]).toEqual([undefined, owed - 700_00]);
  });

  it('counts at once if somebody other than the treasurer enters it', () => {
    const story = purchaseOf(1).charge();
    const owed = story.owes(first);
    credits(story, secondTreasurer);
    expect(story.owes(first)).toBe(owed - 700_00);
  });

  it('needs approval even if the members have not been billed yet', () => {
    const story = purchaseOf(2).order();
    story.invoice([{ kind: 'GOODS', minor: 84_000_00 }]);
    expect(credits(story).events).toMatchObject([{ type: 'ChangeProposed', data: { memberCount: 2 } }]);
  });

  it('can’t be approved if the gain of the treasurer’s firm has changed since it was entered', () => {
    const story = purchaseOf(2).charge();
    const waiting = credits(story);
    const members = [
      { enterpriseId: first, quantity: cast.kg(900) },
      { enterpriseId: second, quantity: cast.kg(100) },
    ];
    decides(story, story.does(RecordHandOut, { members }), secondTreasurer);
    expect(decides(story, waiting, coordinator)).toBe('AMOUNTS_CHANGED');
    expect(decides(story, waiting, coordinator, undefined, false)).toBeUndefined();
  });

  it('can be taken back by the treasurer while it awaits approval', () => {
    const story = purchaseOf(1).charge();
    const waiting = credits(story);
    expect(decides(story, waiting, treasurer, undefined, false)).toBeUndefined();
    expect(decides(story, waiting, coordinator)).toBe('NOT_FOUND');
  });

  it('can be approved by the other officer if the firms of both officers share the credit', () => {
    const story = purchaseOf(2).charge();
    appoint(story, coordinator, second);
    keepOnly(story, coordinator, treasurer);
    const waiting = credits(story);
    expect(decides(story, waiting, delegateOf(third), third)).toBe('NOT_PERMITTED');
    expect(decides(story, waiting, coordinator)).toBeUndefined();
  });

  it('needs the approval of another member’s delegate if both officers act for the one firm that gains', () => {
    const story = purchaseOf(1).charge();
    appoint(story, coordinator, first);
    keepOnly(story, coordinator, treasurer);
    const waiting = credits(story);
    expect(decides(story, waiting, coordinator)).toBe('FAVOURS_OWN_FIRM');
    expect(decides(story, waiting, delegateOf(third), third)).toBeUndefined();
  });
});

describe('An officer whose firm would gain', () => {
  it.each([
    ['approve', true],
    ['reject', false],
  ])(
    'can’t decide on extending a delivery deadline that her firm missed, so another member’s delegate may %s it',
    (_verdict, isFor) => {
      const story = new cast.SaleStory().contracts(100, 100).ends();
      appoint(story, committee, first);
      const waiting = story.does(MoveSaleDate, { deliveryDueAt: later(story.world.now, days(5)) });
      expect(decides(story, waiting, committee, undefined, isFor)).toBe('FAVOURS_OWN_FIRM');
      expect(decides(story, waiting, delegateOf(third), third, isFor)).toBeUndefined();
    },
  );

  it('can’t approve calling off a sale in which her firm has missed its delivery', () => {
    const story = new cast.SaleStory().contracts(100, 100).ends();
    appoint(story, treasurer, first);
    const waiting = story.does(CancelJointSale, { reason: 'Nobody delivered.' });
    expect(decides(story, waiting, treasurer)).toBe('FAVOURS_OWN_FIRM');
    expect(decides(story, waiting, secondTreasurer)).toBeUndefined();
  });

  it('can’t approve lowering the quantity recorded as handed out to her firm', () => {
    const story = purchaseOf(2).order().deliver('1000');
    const waiting = story.does(RecordHandOut, { members: [{ enterpriseId: first, quantity: cast.kg(100) }] });
    expect(decides(story, waiting, treasurer)).toBe('FAVOURS_OWN_FIRM');
    expect(decides(story, waiting, secondTreasurer)).toBeUndefined();
  });

  it.each([false, true])(
    'can’t approve a corrected price that lowers only her firm’s bills (invoiced monthly: %s)',
    (isInvoicedMonthly) => {
      const story = new cast.AssetStory({ rules: { isInvoicedMonthly } });
      story.uses(1, cast.tomorrow(8), cast.tomorrow(10));
      appoint(story, treasurer, first);
      const corrects = story.asset.tariffs.first()?.tariffId ?? '';
      const waiting = story.does(SetTariff, { ...cast.hourlyTariff, member: cast.price('1'), corrects });
      expect(decides(story, waiting, treasurer)).toBe('FAVOURS_OWN_FIRM');
      expect(decides(story, waiting, secondTreasurer)).toBeUndefined();
    },
  );

  it('can’t approve withdrawing the shares of her firm’s only partner', () => {
    const story = new cast.AssetStory({ shareCapital: { shares: 100, capPercent: 100 } });
    for (const enterpriseId of [first, second]) story.does(IssueShare, { enterpriseId, shares: 10 });
    appoint(story, treasurer, first);
    const waiting = story.does(WithdrawShare, { enterpriseId: second, shares: 5 });
    expect(decides(story, waiting, treasurer)).toBe('FAVOURS_OWN_FIRM');
    expect(decides(story, waiting, secondTreasurer)).toBeUndefined();
  });
});

it('An officer whose firm is a seller can approve a later delivery deadline for all sellers while the old one has not passed', () => {
  const story = new cast.SaleStory().contracts(100, 100);
  appoint(story, committee, first);
  const waiting = story.does(MoveSaleDate, { deliveryDueAt: later(story.world.now, days(40)) });
  expect(decides(story, waiting, committee)).toBeUndefined();
});
