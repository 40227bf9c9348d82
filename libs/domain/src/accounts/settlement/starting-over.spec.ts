import { systemActor } from '@jointly/kernel';
import { PostObligation } from '..';
import { RecordInvoice } from '../../kinds/bulk-purchase';
import { ChangeRules } from '../../parties/association/rule-changes';
import { EndMembership } from '../../parties/enterprise/commands';
import { ChangeAccessRules, ExcuseBooking, ReleaseBooking, RetireAsset } from '../../kinds/shared-asset/commands';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  Disputes,
  easyRules,
  etb,
  idIn,
  memberId,
  monday,
  paper,
  PurchaseStory,
  supplierId,
  tomorrow,
  treasurer,
  type Story,
} from '../../testing';

const first = memberId(1);

/** What processes add that read the whole log again, some days later. */
function addedBy(story: Story): string[] {
  story.world.now = tomorrow(24 * 10);
  return story.world.startOver().map(({ type }) => type);
}

/** The second enterprise moves up from the waitlist, and a quarter of an hour passes. */
function movedUp(story: AssetStory): AssetStory {
  const taken = story.book(1, monday('10:00'), monday('12:00'));
  story.waits(2, monday('10:00'), monday('12:00'));
  story.does(ReleaseBooking, { enterpriseId: first, bookingId: taken }, delegateOf(first));
  expect(story.types()).toContain('BookingPromoted');
  return story.wait(0.25);
}

describe('Processes that read the log again from its start', () => {
  it('add no event for an advance that was paid after the asset was bought', () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    story.saves(900_000_00);
    story.acquire({ price: etb(600_000), salvage: etb(60_000), supplierId });
    story.world.now = tomorrow(24);
    story.pay(supplierId, 50_000_00, { advanceFor: { kind: 'sharedAsset', id: story.id } });
    const account = story.account(supplierId);
    expect(addedBy(story)).toEqual([]);
    expect(story.account(supplierId)).toBe(account);
  });

  it('add no event for an advance that bounced before the asset was retired', () => {
    const story = new AssetStory({ until: 'REGISTERED' });
    story.saves(900_000_00);
    story.acquire({ price: etb(600_000), salvage: etb(60_000), supplierId }).wait(24);
    const paid = story.pay(supplierId, 50_000_00, { advanceFor: { kind: 'sharedAsset', id: story.id } });
    story.reverse(supplierId, idIn(paid, 'itemId'));
    story.does(RetireAsset, { reason: 'The press broke.' }, coordinator);
    expect(addedBy(story)).toEqual([]);
  });

  it('leave a purchase closed while a late invoice awaits approval', () => {
    const story = new PurchaseStory().charge();
    for (const id of [...story.members, supplierId]) story.pay(id, Math.abs(story.owes(id)));
    const lines = [{ kind: 'GOODS' as const, amount: etb(5_000) }];
    const { events } = story.does(RecordInvoice, { supplierId, number: 'L-1', lines, evidence: paper }, treasurer);
    expect([events[0]!.data, story.purchase.status]).toMatchObject([{ awaitsApproval: true }, 'CLOSED']);
    expect(addedBy(story)).toEqual([]);
  });

  it('add no event to a purchase after the association’s rules have changed', () => {
    const story = new PurchaseStory().order(undefined, ['90']).deliver('600');
    story.invoice([{ kind: 'GOODS', minor: 54_600_00 }]);
    story.world.now = tomorrow(24);
    story.does(ChangeRules, { invoiceTolerance: '0' }, coordinator);
    expect(addedBy(story)).toEqual([]);
  });

  it('add no event for an asset that was retired after a booking moved up from the waitlist', () => {
    const story = movedUp(new AssetStory());
    story.does(RetireAsset, { reason: 'The press broke.' }, coordinator);
    expect(addedBy(story)).toEqual([]);
  });

  it('add no event for a booking whose enterprise moved up from the waitlist and then left the association', () => {
    const story = movedUp(new AssetStory());
    story.does(EndMembership, { enterpriseId: memberId(2), reason: 'Moved away.' }, coordinator);
    expect(story.world.startOver()).toEqual([]);
  });

  it('keep a non-member’s booking although the rules have excluded non-members since', () => {
    const story = new AssetStory({ members: 1, rules: { nonMembers: true } });
    story.admit(memberId(2));
    movedUp(story).does(ChangeAccessRules, { rules: easyRules, rulesVersion: 1 }, coordinator);
    expect(story.world.startOver()).toEqual([]);
  });

  it('add no event after a disputed no-show fee was waived', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    story.at(monday('18:00'));
    const [lineId] = Object.keys(story.openOn(first)) as [string];
    const disputes = new Disputes(story);
    const opened = disputes.opens({
      enterpriseId: first,
      lineId,
      action: { kind: 'sharedAsset', id: story.id, part: bookingId },
    });
    disputes.decides(opened, { amount: etb(0) });
    story.does(ExcuseBooking, { ...story.naming(bookingId), reason: 'The road was flooded.' }, custodian);
    disputes.decides(opened);
    expect(story.owes(first)).toBe(0);
    expect(addedBy(story)).toEqual([]);
  });

  it('add no event after a disputed bill was lowered and raised again', () => {
    const story = new AssetStory({ members: 4 });
    const part = story.uses(1, tomorrow(8), tomorrow(12));
    const [lineId] = Object.keys(story.openOn(first)) as [string];
    const action = { kind: 'sharedAsset', id: story.id, part } as const;
    const corrects = (itemId: string, birr: number, undoes: string) => {
      const party = { kind: 'MEMBER', id: first } as const;
      story.does(PostObligation, { party, itemId, action, against: 'use', amount: etb(birr), undoes }, systemActor);
    };
    corrects('less', -200, lineId);
    const disputes = new Disputes(story);
    disputes.decides(disputes.opens({ enterpriseId: first, lineId, action }), { amount: etb(600) });
    corrects('more', 200, 'less');
    expect(story.owes(first)).toBe(800_00);
    expect(addedBy(story)).toEqual([]);
  });
});
