import { Temporal } from 'temporal-polyfill';
import { daysAfter, daysBefore, instant, later, type Instant } from '@jointly/kernel';
import { ConfirmPurchase, LeaveOutUnpaid } from '..';
import { ConsortiumStory, Disputes, etb, memberId, PurchaseStory, World, type Answer } from '../testing';

const member = memberId(1);

/** The third member does not pay ahead. Without it, the price exceeds the maximum of the first. */
function withUnpaidMember(world: World, dueAt: Instant): PurchaseStory {
  const story = new PurchaseStory({ terms: { prepayment: { share: '0.5', dueAt } } }, world).commit(undefined, ['92']);
  for (const id of story.members.slice(0, 2)) story.pay(id, story.owes(id));
  return story;
}

const firstOpenItem = (story: PurchaseStory, id: typeof member) => Object.keys(story.openOn(id))[0]!;

/** Each of these brings about a refusal that names the deadline. */
const attempts: Record<string, (world: World, deadline: Instant) => Answer> = {
  STILL_TIME_TO_PREPAY: (world, deadline) => withUnpaidMember(world, deadline).tries(LeaveOutUnpaid, {}),
  PRICE_HAS_RISEN(world, deadline) {
    const leftOutAt = daysBefore(deadline, 2);
    const story = withUnpaidMember(world, leftOutAt);
    world.now = leftOutAt;
    story.does(LeaveOutUnpaid, {});
    return story.tries(ConfirmPurchase, {});
  },
  NOT_OVERDUE(world, deadline) {
    const story = withUnpaidMember(world, deadline);
    return story.entersWriteOff(memberId(3), firstOpenItem(story, memberId(3)));
  },
  DISPUTE_TOO_LATE(world, deadline) {
    const story = new PurchaseStory({}, world).charge();
    const action = { kind: 'bulkPurchase', id: story.purchase.purchaseId } as const;
    const line = { enterpriseId: member, lineId: firstOpenItem(story, member), action };
    world.now = daysAfter(deadline, 1);
    return new Disputes(story).opens({ ...line, dueAt: daysBefore(deadline, 90) });
  },
  CAPITAL_CALL_OPEN(world, closesAt) {
    const story = new ConsortiumStory({}, world);
    const motion = { subject: 'CALL_CAPITAL', amount: etb(40_000), closesAt } as const;
    story.decides(motion);
    return story.calls([motion]);
  },
};

describe.each(['America/Guayaquil', 'Africa/Dakar', 'Pacific/Fiji'])('In %s, a deadline on 15 March', (timeZone) => {
  const midnight = instant(Temporal.PlainDate.from('2026-03-16').toZonedDateTime(timeZone).epochMilliseconds);

  it.each(Object.entries(attempts))('has that day in %s, if it is early on the day or at its end', (code, attempt) => {
    for (const deadline of [later(daysBefore(midnight, 1), 60_000), midnight]) {
      const { refusal } = attempt(Object.assign(new World(), { timeZone }), deadline);
      expect(refusal).toMatchObject({ code, message: expect.stringContaining(' 2026-03-15.') });
    }
  });
});
