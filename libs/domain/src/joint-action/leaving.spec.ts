import { days, later, neutral } from '@jointly/kernel';
import { compareOffers, MakeCommitment, WithdrawFromPurchase } from '../kinds/bulk-purchase';
import { FoundConsortium } from '../kinds/consortium';
import { CloseFunding, WithdrawPledge } from '../funding';
import { JoinRun, ScheduleRun } from '../kinds/shared-asset';
import { AdmitMember, EndMembership } from '../parties/enterprise/commands';
import { AdoptClusterPlan, StateReadiness, type Cluster } from '../programme';
import {
  AssetStory,
  ConsortiumStory,
  coordinator,
  delegateOf,
  etb,
  idIn,
  MarkStory,
  memberId,
  morning,
  oilCluster,
  paper,
  PurchaseStory,
  SaleStory,
  Story,
  testAssociation,
  tomorrow,
} from '../testing';
import { clusterStream } from '../framework/streams';

const leaver = memberId(1);
const second = memberId(2);
const third = memberId(3);
const kg = (value: string) => ({ value, unit: 'kg' });

/** Ends the first member's membership. Starting the processes over then must record nothing. */
function leaves({ world }: Pick<Story, 'world'>): void {
  const { refusal } = world.approved(
    world.ask(EndMembership, { enterpriseId: leaver, reason: 'It moved away.' }, coordinator),
  );
  expect([refusal, world.startOver()]).toEqual([undefined, []]);
}

describe('A member that leaves during a purchase', () => {
  it('has its demand, 900 of 1,000 kg, left out when offers are compared', () => {
    const story = new PurchaseStory().close(['900', '60', '40']).baseline();
    story.offer();
    leaves(story);
    expect(compareOffers(story.purchase)).toMatchObject({ quantity: kg('100'), offers: [{ total: etb(9_500) }] });
  });

  it('is released from its commitment, and is owed what it paid before the order', () => {
    const story = new PurchaseStory({
      terms: { prepayment: { share: '1', dueAt: later(morning, days(65)) } },
    }).commit();
    const paid = story.owes(leaver);
    story.pay(leaver, paid);
    leaves(story);
    expect([story.purchase.committedQuantity, story.owes(leaver)]).toEqual([kg('500'), -paid]);
    expect(story.facts('committed').at(-1)).toMatchObject({ enterprise: leaver, binding: false });
  });

  it('does not block the order, even if its withdrawal on paper still awaits confirmation', () => {
    const story = new PurchaseStory().commit();
    story.does(WithdrawFromPurchase, { enterpriseId: leaver, reason: 'No money.', evidence: paper });
    leaves(story);
    expect(story.order().purchase.confirmation!.quantity).toEqual(kg('500'));
  });

  it('stays bound once commitments are closed, and has to pay its bill', () => {
    const story = new PurchaseStory().commit().wait(61);
    leaves(story);
    expect(story.charge().owes(leaver)).toBe(9_000_00);
  });

  it('can commit again after readmission, and a replay of the processes keeps that commitment', () => {
    const story = new PurchaseStory().commit();
    leaves(story);
    story.does(AdmitMember, { enterpriseId: leaver });
    const commitment = { quantity: kg('50'), maximumLandedUnitPrice: story.price('99'), termsVersion: 1 };
    story.does(MakeCommitment, { enterpriseId: leaver, ...commitment }, delegateOf(leaver));
    expect([story.world.startOver(), story.purchase.committedQuantity]).toEqual([[], kg('550')]);
  });
});

describe('A member that leaves while it has booked a machine', () => {
  it('loses its booking to the next member on the waitlist, and pays no fee', () => {
    const story = new AssetStory();
    const own = story.book(1, tomorrow(8), tomorrow(10));
    const waiting = story.waits(2, tomorrow(8), tomorrow(10));
    story.book(3, tomorrow(12), tomorrow(14));
    const queued = story.waits(1, tomorrow(12), tomorrow(14));
    leaves(story.wait(1));
    expect([own, waiting, queued].map((id) => story.booking(id)?.status)).toEqual(['LAPSED', 'HELD', undefined]);
    expect(story.at(tomorrow(11)).owes(leaver)).toBe(0);
    expect(story.facts('obligationDischarged')).toMatchObject([{ enterprise: leaver, outcome: neutral }]);
  });

  it('can still return the machine that it is using, and is billed for the use', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, tomorrow(8), tomorrow(10));
    leaves(story.handsOver(bookingId, tomorrow(8)));
    expect(story.takesBack(bookingId, tomorrow(10)).wait(1).owes(leaver)).toBe(400_00);
  });

  it('loses its bookings, but keeps those that it makes afterwards as a non-member', () => {
    const story = new AssetStory({ rules: { nonMembers: true } });
    const asMember = story.book(1, tomorrow(8), tomorrow(10));
    leaves(story);
    const asOutsider = story.book(1, tomorrow(8), tomorrow(10));
    story.world.startOver();
    expect([asMember, asOutsider].map((id) => story.booking(id)!.status)).toEqual(['LAPSED', 'CONFIRMED']);
  });

  it('is removed from a shared run of the machine that is still open for joining', () => {
    const story = new AssetStory();
    const times = { start: tomorrow(14), end: tomorrow(18), joiningEndsAt: tomorrow(12) };
    const sizes = { capacity: kg('1000'), minimum: kg('300'), estimatedCost: etb(1_000) };
    const runId = idIn(story.does(ScheduleRun, { title: 'Test', sharing: 'EQUAL', ...times, ...sizes }), 'runId');
    for (const id of [leaver, second])
      story.does(JoinRun, { runId, enterpriseId: id, quantity: kg('400') }, delegateOf(id));
    leaves(story);
    expect([...story.asset.runs.get(runId)!.participants.keys()]).toEqual([second]);
  });
});

describe('A member that leaves during a sale', () => {
  it('is not bound by a contract that is approved afterwards', () => {
    const story = new SaleStory();
    for (const member of [1, 2]) story.promises(member, 100);
    story.gate().offers();
    story.proposes();
    leaves(story);
    expect([...story.sale.promises.keys()]).toEqual([second]);
    expect(story.facts('saving').findLast(({ enterprise }) => enterprise === leaver)!.quantity).toEqual(kg('0'));
  });

  it('stays bound to deliver only what an approved contract covers', () => {
    const bound = new SaleStory().contracts(100, 100);
    const free = new SaleStory();
    free.promises(2, 100, { leastPrice: { amount: '1', currency: 'ETB' } });
    free.promises(1, 100, { leastPrice: { amount: '9', currency: 'ETB' } });
    free.contracts();
    for (const story of [bound, free]) leaves(story);
    expect([bound, free].map(({ sale }) => sale.promises.has(leaver))).toEqual([true, false]);
  });
});

describe('A member that leaves while money is raised', () => {
  const pledged = () => {
    const story = new AssetStory({ until: 'REGISTERED' }).opensFunding(1_000);
    for (const member of [1, 2]) story.pledges(member, 1_000);
    return story;
  };

  it('is not charged its pledge, even if a withdrawal of the pledge still awaited confirmation', () => {
    const story = pledged();
    story.does(WithdrawPledge, { enterpriseId: leaver, evidence: paper });
    leaves(story);
    story.does(CloseFunding, {});
    expect([story.owes(leaver), story.owes(second)]).toEqual([0, 1_000_00]);
  });

  it('still owes a contribution that was charged before it left', () => {
    const story = pledged();
    story.does(CloseFunding, {});
    leaves(story);
    expect(story.owes(leaver)).toBe(500_00);
  });
});

describe('A member that leaves the association', () => {
  it('is dropped as a founder of a proposed consortium, but keeps its shares in a founded one', () => {
    const proposed = new ConsortiumStory({ until: 'PROPOSED' });
    const founded = new ConsortiumStory();
    for (const member of proposed.members) proposed.signs(member);
    for (const story of [proposed, founded]) leaves(story);
    proposed.does(FoundConsortium, {});
    expect([proposed, founded].map(({ consortium }) => consortium.shares.has(leaver))).toEqual([false, true]);
  });

  it('loses its pending application for a quality mark, and keeps a licence that it already has', () => {
    const story = new MarkStory().licenses(1);
    story.applies(1, ['Belts']);
    leaves(story);
    expect([story.holder(1).application, story.licence(1)?.standing]).toEqual([undefined, 'VALID']);
  });

  it('is removed from the members that are ready for a planned activity', () => {
    const story = new Story();
    const plan = { vision: 'Export', endsAt: later(morning, days(400)), objectives: [], targets: [] };
    story.does(AdoptClusterPlan, { clusterId: oilCluster, ...plan, activities: [{ name: 'Refinery', actionIds: [] }] });
    for (const id of [leaver, third])
      story.does(StateReadiness, { clusterId: oilCluster, enterpriseId: id, activity: 'Refinery' }, delegateOf(id));
    leaves(story);
    expect([...story.world.state<Cluster>(clusterStream(testAssociation, oilCluster)).ready]).toEqual([
      `${third} Refinery`,
    ]);
  });
});
