import { daysAfter, systemActor } from '@jointly/kernel';
import { committee, coordinator, morning, PurchaseStory, supplierId, treasurer } from '../../../testing';
import {
  ApproveInvitation,
  InviteSuppliers,
  MoveBidDeadline,
  NoteBidDeadlineMessageLost,
  RecordBidDeadlineTold,
  RecordLinksSent,
} from '../commands';
import { linksAwaitedFrom, listUntoldSuppliers, listSuppliersToRemind } from '../commands';

describe('moving the deadline for bids', () => {
  function tendered(): PurchaseStory {
    const story = new PurchaseStory().close().baseline();
    story.does(InviteSuppliers, { supplierIds: [supplierId], closesAt: daysAfter(morning, 7), delivery: 'Our store' });
    story.does(ApproveInvitation, {}, committee);
    return story;
  }
  const propose = (story: PurchaseStory, day: number) =>
    story.world.ask(MoveBidDeadline, { ...story.named, closesAt: daysAfter(morning, day) }, coordinator);

  /** Proposes a day, and returns a function that approves it. */
  function proposed(story: PurchaseStory, day = 10) {
    const { changeId, said } = propose(story, day).events[0]?.data ?? {};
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

  it('can bring the deadline forward, if a second person approves while three days are left', () => {
    const prompt = tendered();
    const slow = tendered();
    const approve = proposed(prompt, 4);
    const approveLate = proposed(slow, 4);
    expect(prompt.purchase.tender?.closesAt).toBe(daysAfter(morning, 7));
    slow.wait(2);
    expect([approve(), approveLate()]).toEqual([undefined, 'TOO_LITTLE_TIME_TO_BID']);
    expect(prompt.purchase.tender).toMatchObject({ closesAt: daysAfter(morning, 4), linksSentByIds: [] });
  });

  const untold = ({ purchase, world }: PurchaseStory) => listUntoldSuppliers(purchase.tender, world.now);
  const told = (day: number) => ({ supplierIds: [supplierId], closesAt: daysAfter(morning, day) });

  it('has each supplier told once of each new deadline', () => {
    const story = tendered();
    expect(untold(story)).toEqual([]);
    proposed(story, 10)();
    expect(untold(story)).toEqual([supplierId]);
    story.does(RecordBidDeadlineTold, told(10));
    expect(untold(story)).toEqual([]);
    proposed(story, 5)();
    expect(story.tries(RecordBidDeadlineTold, told(10)).refusal?.code).toBe('BID_DEADLINE_MOVED_AGAIN');
    expect(untold(story)).toEqual([supplierId]);
  });

  it('lists a supplier again if the message about the present deadline was lost', () => {
    const story = tendered();
    proposed(story, 10)();
    story.does(RecordBidDeadlineTold, told(10));
    story.does(NoteBidDeadlineMessageLost, told(5), systemActor);
    expect(untold(story)).toEqual([]);
    story.does(NoteBidDeadlineMessageLost, told(10), systemActor);
    expect(untold(story)).toEqual([supplierId]);
  });

  it.each([
    [0, [supplierId]],
    [9.5, []],
  ])(
    'lists suppliers for a reminder only if they were told of the new deadline before its last day (day %d)',
    (day, reminded) => {
      const story = tendered();
      proposed(story, 10)();
      story.wait(day).does(RecordBidDeadlineTold, told(10));
      expect(listSuppliersToRemind(story.purchase.tender, daysAfter(morning, 9.5))).toEqual(reminded);
    },
  );

  it('does not ask officers to send the bidding links again', () => {
    const story = tendered();
    const sendLinks = () => [coordinator, committee].map((officer) => story.does(RecordLinksSent, {}, officer));
    sendLinks();
    proposed(story)();
    expect(linksAwaitedFrom(story.purchase.tender, story.world.now)).toEqual([]);
    sendLinks();
    expect(untold(story)).toEqual([]);
  });

  it.each([2, 7, 61])('is refused for day %i, which is too early, the same or too late', (day) => {
    expect(propose(tendered(), day).refusal?.field).toBe('closesAt');
  });
});
