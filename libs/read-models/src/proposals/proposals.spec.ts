import {
  ApproveBooking,
  CancelBulkPurchase,
  CompleteRun,
  ConfirmNetwork,
  ConfirmPaymentAccount,
  CorrectRunCost,
  DeclareBaseline,
  DeclineBooking,
  ElectLeader,
  EnterTransfer,
  FormNetwork,
  JoinNetwork,
  JoinRun,
  LeaveNetwork,
  personStream,
  ProposePaymentAccount,
  RecordAcquisition,
  ReverseItem,
  ScheduleRun,
} from '@jointly/domain';
import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  idIn,
  identityOf,
  kg,
  memberId,
  monday,
  morning,
  paper,
  personRegistered,
  PurchaseStory,
  Story,
  testAssociation,
  treasurer,
} from '@jointly/domain/testing';
import { days, later, type PersonId } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const page = { first: 10 };

it('The open proposals of a purchase lapse when it is cancelled', async () => {
  const story = new PurchaseStory().close();
  const schedule = [{ from: '0', unitPrice: story.price('100') }];
  const baseline = { basis: 'STANDALONE' as const, schedule, source: 'Price list', quotedAt: morning, evidence: paper };
  story.does(DeclareBaseline, baseline);
  const [waiting] = await lookAt(story, async ({ proposals }) => (await proposals.open(page, story.id)).entries);
  expect(waiting).toMatchObject({ kind: 'BASELINE', status: 'OPEN', purchaseId: story.id });
  story.does(CancelBulkPurchase, { reason: 'The harvest was lost.' });
  await lookAt(story, async ({ proposals }) => {
    expect((await proposals.open(page)).entries).toEqual([]);
    expect(await proposals.byIds([waiting!.id])).toMatchObject([{ status: 'LAPSED' }]);
  });
});

it('A changed proposal gets a new id, so that nobody approves a price that they have not seen', async () => {
  const story = new AssetStory({ until: 'REGISTERED' });
  const waiting = async (price: number) => {
    story.does(RecordAcquisition, { price: etb(price), salvage: etb(0), lifeYears: 5 });
    return lookAt(story, async ({ proposals }) => (await proposals.open(page)).entries);
  };
  const [seen, ...others] = await waiting(2_000_000);
  const [now, ...more] = await waiting(9_000_000);
  expect([seen, now, others, more]).toMatchObject([{ amount: etb(2_000_000) }, { amount: etb(9_000_000) }, [], []]);
  expect(await lookAt(story, ({ proposals }) => proposals.byIds([seen!.id]))).toEqual([]);
  expect(await lookAt(story, ({ proposals }) => proposals.byIds([now!.id]))).toEqual([now]);
});

it('The proposal of a payment shows the direction OUT for an outgoing payment, and no direction for an incoming one', async () => {
  const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
  story.pay(memberId(1), 9_600_00);
  story.enter(memberId(1), 100_00, { direction: 'OUT' });
  story.enter(memberId(1), 50_00);
  const { entries } = await lookAt(story, ({ proposals }) => proposals.open(page));
  const directions = entries.filter(({ kind }) => kind === 'PAYMENT').map(({ terms }) => terms);
  expect(directions).toEqual([[{ field: 'direction', value: 'OUT' }], []]);
});

it('A transfer says between which accounts the money moves, and its reversal moves the money back', async () => {
  const story = new PurchaseStory();
  const found = { from: 'RESERVE' as const, to: 'CASH' as const, amount: etb(50), reason: 'It was in the box.' };
  const termsAfter = async (entered: ReturnType<typeof story.tries>) => {
    const { entries } = await lookAt(story, ({ proposals }) => proposals.open(page));
    const [terms] = entries.map((proposal) =>
      Object.fromEntries(proposal.terms.map(({ field, value }) => [field, value])),
    );
    return { terms, itemId: idIn(story.confirm(entered), 'itemId') };
  };
  const { terms, itemId } = await termsAfter(story.tries(EnterTransfer, found, treasurer));
  const party = { kind: 'BOOK' as const, id: 'association' };
  const reversal = await termsAfter(story.tries(ReverseItem, { party, itemId, reason: 'It was not.' }, treasurer));
  expect([terms, reversal.terms]).toEqual([
    { kind: 'TRANSFER', from: 'RESERVE', to: 'CASH' },
    { kind: 'REVERSAL', from: 'CASH', to: 'RESERVE' },
  ]);
});

it('A payment account that is proposed again replaces the earlier proposal', async () => {
  const story = new AssetStory();
  const proposes = (number: string) =>
    idIn(story.does(ProposePaymentAccount, { provider: 'Bank', number, holder: 'REOP' }), 'paymentAccountId');
  const waiting = () => lookAt(story, async ({ proposals }) => (await proposals.open(page)).entries);
  proposes('1000');
  const paymentAccountId = proposes('1001');
  expect(await waiting()).toMatchObject([{ kind: 'PAYMENT_ACCOUNT', data: { paymentAccountId } }]);
  story.does(ConfirmPaymentAccount, { paymentAccountId }, treasurer);
  expect(await waiting()).toEqual([]);
});

it('A joint machine run’s excess cost no longer awaits approval once it is corrected down to the estimate', async () => {
  const story = new AssetStory();
  const when = { joiningEndsAt: monday('12:00'), start: monday('14:00'), end: monday('18:00') };
  const terms = { title: 'Pressing day', capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(300) } as const;
  const runId = idIn(story.does(ScheduleRun, { ...when, ...terms }), 'runId');
  const enterpriseId = memberId(1);
  story.does(JoinRun, { runId, enterpriseId, quantity: kg(100) }, delegateOf(enterpriseId));
  story.at(when.end).does(CompleteRun, { runId, cost: etb(900) });
  story.does(CorrectRunCost, { runId, cost: etb(300) });
  expect(await lookAt(story, async ({ proposals }) => (await proposals.open(page)).entries)).toEqual([]);
});

it('A booking from the waitlist waits for approval, in the name of the person who asked for it', async () => {
  const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
  const from = monday('12:00');
  const until = monday('13:00');
  const declined = story.book(1, from, until);
  const bookingId = story.book(2, from, until, { orWait: true });
  story.does(DeclineBooking, { ...story.naming(declined), reason: 'Not then.' }, custodian);
  const waiting = () => lookAt(story, async ({ proposals }) => (await proposals.open(page)).entries);
  const enterpriseId = memberId(2);
  expect(await waiting()).toMatchObject([
    { kind: 'BOOKING', enterpriseId, data: { bookingId }, proposedById: delegateOf(enterpriseId) },
  ]);
  story.does(ApproveBooking, { bookingId, enterpriseId }, custodian);
  expect(await waiting()).toEqual([]);
});

describe('A network’s signed list of members', () => {
  const leader = 'person_leader' as PersonId;

  function formed() {
    const story = new Story();
    story.world.tell(personStream(testAssociation, leader), personRegistered(leader));
    const networkId = idIn(story.does(FormNetwork, { name: 'Bonanza' }), 'networkId');
    const joins = (member: number) =>
      story.does(JoinNetwork, { networkId, enterpriseId: memberId(member), evidence: paper });
    const elects = () => {
      const term = { scopes: ['COMMIT' as const], end: later(story.world.now, days(365)) };
      story.does(ElectLeader, { networkId, personId: leader, ...term, evidence: paper });
    };
    const confirms = (elected: { personId?: PersonId } = {}) =>
      story.does(ConfirmNetwork, { networkId, identity: identityOf(leader), ...elected }, treasurer);
    const waiting = () =>
      lookAt(story, async ({ proposals }) => {
        const { entries } = await proposals.open(page);
        return entries.map(({ personId }) => personId ?? 'members');
      });
    return { story, networkId, joins, elects, confirms, waiting };
  }

  it('no longer awaits approval once it is confirmed, whether with a leader’s election or after it', async () => {
    const { joins, elects, confirms, waiting } = formed();
    joins(1);
    elects();
    expect(await waiting()).toEqual(['members', leader]);
    confirms({ personId: leader });
    expect(await waiting()).toEqual([]);
    joins(2);
    expect(await waiting()).toEqual(['members']);
    confirms();
    expect(await waiting()).toEqual([]);
  });

  it('no longer awaits approval once all members on it have left', async () => {
    const { story, networkId, joins, elects, waiting } = formed();
    const leaves = (member: number) =>
      story.does(LeaveNetwork, { networkId, enterpriseId: memberId(member) }, delegateOf(memberId(member)));
    for (const member of [1, 2]) joins(member);
    elects();
    leaves(1);
    expect(await waiting()).toEqual(['members', leader]);
    leaves(2);
    expect(await waiting()).toEqual([leader]);
  });
});

it('The open proposals are read once for all people who have entered no mandate', async () => {
  const story = new AssetStory({ until: 'REGISTERED' });
  story.does(RecordAcquisition, { price: etb(2_000_000), salvage: etb(0), lifeYears: 5 });
  await lookAt(story, async ({ proposals }) => {
    const answer = await proposals.openFor(treasurer, page);
    expect(answer.entries).toHaveLength(1);
    expect(await proposals.openFor(custodian, page)).toBe(answer);
  });
});
