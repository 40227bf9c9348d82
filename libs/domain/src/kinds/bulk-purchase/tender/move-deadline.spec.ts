import { daysAfter } from '@jointly/kernel';
import { committee, coordinator, morning, PurchaseStory, supplierId, treasurer } from '../../../testing';
import { ApproveInvitation, InviteSuppliers, MoveBidDeadline } from '../commands';

describe('moving the deadline for bids', () => {
  function tendered(): PurchaseStory {
    const story = new PurchaseStory().close().baseline();
    story.does(InviteSuppliers, { supplierIds: [supplierId], closesAt: daysAfter(morning, 7), delivery: 'Our store' });
    story.does(ApproveInvitation, {}, committee);
    return story;
  }
  const propose = (story: PurchaseStory, day: number) =>
    story.world.ask(MoveBidDeadline, { ...story.named, closesAt: daysAfter(morning, day) }, coordinator);

  /** Proposes the tenth day, and returns a function that approves it. */
  function proposed(story: PurchaseStory) {
    const { changeId, said } = propose(story, 10).events[0]?.data ?? {};
    const [approve] = MoveBidDeadline.steps ?? [];
    return (actor = committee) => approve && story.world.ask(approve, { changeId, said }, actor).refusal?.code;
  }

  it('takes effect once another officer who chooses offers has approved it', () => {
    const story = tendered();
    const approve = proposed(story);
    expect([approve(coordinator), approve(treasurer)]).toEqual(['SAME_PERSON', 'NOT_PERMITTED']);
    expect(story.purchase.tender?.closesAt).toBe(daysAfter(morning, 7));
    approve();
    expect(story.purchase.tender?.closesAt).toBe(daysAfter(morning, 10));
  });

  it('is neither proposed nor approved after the deadline', () => {
    const story = tendered();
    const approve = proposed(story);
    story.wait(8);
    expect([approve(), propose(story, 12).refusal?.code]).toEqual(['BIDS_CLOSED', 'BIDS_CLOSED']);
  });

  it.each([5, 61])('is refused for day %i, which is too early or too late', (day) => {
    expect(propose(tendered(), day).refusal?.field).toBe('closesAt');
  });
});
