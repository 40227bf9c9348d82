import {
  ConfirmNetwork,
  ConfirmVotes,
  ElectLeader,
  FormNetwork,
  JoinNetwork,
  LeaveNetwork,
  personStream,
  RecordAcquisition,
  ReportVotes,
} from '@jointly/domain';
import { days, later, leafBody, money, type JsonObject, type PersonId, type StoredEvent } from '@jointly/kernel';
import {
  article,
  AssetStory,
  CampaignStory,
  ConsortiumStory,
  coordinator,
  delegateOf,
  etb,
  idIn,
  identityOf,
  january,
  memberId,
  paper,
  personRegistered,
  RoundStory,
  secondTreasurer,
  Story,
  SugarStory,
  testAssociation,
  treasurer,
} from '@jointly/domain/testing';
import { parseLogEntry, invariants, type Entry } from '.';
import { chargedDues, closed, guaranteed, handedOut, paidShort, sold, used, waived } from './invariants.fixture';
import { entriesOf, exported, purchase, verified } from './testing/story-log';

const bought = entriesOf(purchase().world.log);
const round = new RoundStory()
  .agreed([article('SALT', '5')])
  .opened()
  .closedWith({ SALT: 2 }, { SALT: 3 });
const billed = entriesOf(round.ordered().received().billed().world.log);

type Change = (event: StoredEvent, others: readonly StoredEvent[]) => Partial<StoredEvent>;
const data =
  (change: (data: never) => object): Change =>
  (event) => ({ data: { ...event.data, ...change(event.data as never) } });
const invoiceWith = (fields: object): Change =>
  data(({ memberInvoice }: { memberInvoice: object }) => ({ memberInvoice: { ...memberInvoice, ...fields } }));
const use = used();
const company = guaranteed();
const sugar = entriesOf(new SugarStory().propose().approve().charge(['50', '50', '50']).world.log);
const sales = sold();
const fair = { place: 'Quito', heldAt: january(30, '08:00'), closesAt: january(20, '08:00'), minimumMembers: 4 };

/** By the sentence that it breaks: in which story, the last event of which type is told otherwise, and how. */
const tampered: Readonly<Record<string, readonly [story: readonly Entry[], type: string, change: Change]>> = {
  'an invoice is shared among the members exactly, to the currency’s smallest unit': [
    bought,
    'MemberCostAllocated',
    data(({ lines: [line, ...lines] }: { lines: { amount: { minor: number } }[] }) => ({
      lines: [{ ...line, amount: { ...line!.amount, minor: line!.amount.minor + 1 } }, ...lines],
    })),
  ],
  'a round’s invoices follow from its baskets, and add up to what the supplier gets': [
    billed,
    'RoundBilled',
    data(() => ({ borne: etb(7) })),
  ],
  'a member is spared paying ahead only as far as its own account allows': [
    waived(),
    'CommitmentMade',
    data(({ waiver }: { waiver: object }) => ({ waiver: { ...waiver, amount: etb(501), allowance: etb(501) } })),
  ],
  'members’ invoices add up, and their numbers have no gaps': [bought, 'InvoicesNumbered', data(() => ({ first: 2 }))],
  'every entry in the books adds up to zero, and nothing is paid twice': [
    bought,
    'ItemPosted',
    data(({ lines }: { lines: object[] }) => ({ lines: lines.slice(1) })),
  ],
  'a difference that is let go is small, and an exchange difference is the one that was entered': [
    paidShort(),
    'ItemPosted',
    data(() => ({ amount: etb(-2) })),
  ],
  'years are closed in order, and their statements are numbered without gaps': [
    closed(),
    'YearClosed',
    data(() => ({ statementNumber: 2 })),
  ],
  'dues and opening lists are posted as approved, and no member is charged twice for a period': [
    chargedDues(),
    'ItemPosted',
    data(() => ({ amount: etb(1) })),
  ],
  'no member pays more than its own maximum price': [
    bought,
    'CommitmentMade',
    data(() => ({ maximumLandedUnitPrice: { amount: '1', currency: 'ETB' } })),
  ],
  'no member is bound by terms that it did not consent to': [
    bought,
    'CommitmentMade',
    data(() => ({ termsVersion: 7 })),
  ],
  'a second person verifies, approves or confirms': [
    bought,
    'BaselineVerified',
    ({ metadata }, others) => {
      const { actor } = others.find(({ type }) => type === 'BaselineDeclared')!.metadata;
      return { metadata: { ...metadata, actor } };
    },
  ],
  'the baseline is verified before the first offer, and the award approved before the first commitment': [
    bought,
    'BaselineVerified',
    ({ data: { purchaseId } }) => ({ type: 'TitleCorrected', data: { purchaseId: purchaseId!, title: 'Seed' } }),
  ],
  'at a known price, the baseline comes with the offer, takes two people, and is hard only with its own recent paper': [
    sugar,
    'BaselineDeclared',
    data(() => ({ quotedAt: '2025-01-01T00:00:00.000Z' })),
  ],
  'a fair has equal pledges, and goes ahead only with enough members': [
    entriesOf(new CampaignStory(undefined, fair).joins(2).world.log),
    'ContributionPledged',
    data(() => ({ amount: etb(1) })),
  ],
  'no more pieces of an asset are booked or out than exist': [
    use,
    'BookingRequested',
    data(() => ({ start: january(12, '09:00') })),
  ],
  'what a meter counted is billed only once': [
    use,
    'UsageBilled',
    data(() => ({ interval: { from: '100', to: '104' } })),
  ],
  'what a member handed over is sold only once, across all joint sales': [
    sales,
    'SaleLotSent',
    ({ data: sent }, others) => {
      const [elsewhere] = others.find(({ type }) => type === 'SaleLotSent')!.data['deliveries'] as JsonObject[];
      return { data: { ...sent, deliveries: [...(sent['deliveries'] as JsonObject[]), elsewhere!] } };
    },
  ],
  'nobody votes twice': [
    company,
    'VotesCounted',
    data(({ votesFor }: { votesFor: number }) => ({ votesFor: votesFor + 1 })),
  ],
  'no decision passes without a quorum': [company, 'VotesCounted', data(() => ({ present: 0, votesFor: 0 }))],
  'no guarantee exceeds the statutes’ limit': [
    company,
    'GuaranteeIssued',
    data(() => ({ debt: money(90_000_000, 'XOF') })),
  ],
};

/** An amount with two zeros too many is recorded again, and then needs no approval. */
function corrected(): Entry[] {
  const story = new AssetStory({ until: 'REGISTERED' });
  for (const price of [etb(2_000_000), etb(200)])
    story.does(RecordAcquisition, { price, salvage: etb(0), lifeYears: 5 });
  return entriesOf(story.world.log);
}

/** Two people report the votes for one candidate each, and confirm each other's count. */
function elected(): Entry[] {
  const story = new ConsortiumStory().knows(treasurer).knows(secondTreasurer);
  story.grant(secondTreasurer, 'COORDINATOR');
  const agenda = [treasurer, secondTreasurer].map(
    (personId) => ({ subject: 'ELECT', personId, office: 'CHAIR' }) as const,
  );
  const items = story.begins(story.calls(agenda, { byTellers: true }));
  const pair = [coordinator, secondTreasurer] as const;
  for (const [place, itemId] of items.entries()) {
    const count = { itemId, votesFor: 3 + place, votesAgainst: 0, abstained: 0, evidence: paper };
    const reportId = idIn(story.does(ReportVotes, count, pair[place]), 'reportId');
    story.does(ConfirmVotes, { reportId }, pair[1 - place]);
  }
  return entriesOf(story.world.log);
}

/** A network without members, and a person who can be elected its leader. */
function formed() {
  const story = new Story();
  const leader = 'person_leader' as PersonId;
  story.world.tell(personStream(testAssociation, leader), personRegistered(leader));
  story.grant(secondTreasurer, 'COORDINATOR');
  const networkId = idIn(story.does(FormNetwork, { name: 'Bonanza' }), 'networkId');
  const joins = (member: number, recorder: PersonId) =>
    story.does(JoinNetwork, { networkId, enterpriseId: memberId(member), evidence: paper }, recorder);
  return { story, leader, networkId, joins };
}

/** Who recorded an election confirms a later list of members, which somebody else recorded. */
function joined(): Entry[] {
  const { story, leader, networkId, joins } = formed();
  const elected = { networkId, personId: leader };
  joins(1, coordinator);
  story.does(ElectLeader, { ...elected, scopes: ['COMMIT'], end: later(story.world.now, days(365)), evidence: paper });
  story.does(ConfirmNetwork, { ...elected, identity: identityOf(leader) }, treasurer);
  joins(2, secondTreasurer);
  story.does(ConfirmNetwork, { networkId, identity: identityOf(leader) }, coordinator);
  return entriesOf(story.world.log);
}

/** Who recorded a member that left confirms an election that somebody else recorded. */
function left(): Entry[] {
  const { story, leader, networkId, joins } = formed();
  joins(1, secondTreasurer);
  joins(2, coordinator);
  story.does(LeaveNetwork, { networkId, enterpriseId: memberId(2) }, delegateOf(memberId(2)));
  const end = later(story.world.now, days(365));
  const elected = { networkId, personId: leader };
  story.does(ElectLeader, { ...elected, scopes: ['COMMIT'], end, evidence: paper }, secondTreasurer);
  story.does(ConfirmNetwork, { ...elected, identity: identityOf(leader) }, coordinator);
  return entriesOf(story.world.log);
}

it.each([
  ['a purchase', bought],
  ['a purchase at a known price', sugar],
  ['a price that was corrected', corrected()],
  ['the use of an asset', use],
  ['a guarantee', company],
  ['an election that tellers counted', elected()],
  ['a hand-out after the bill', handedOut()],
  ['an order round', billed],
  ['two joint sales', sales],
  ['a network', joined()],
  ['a network that a member left', left()],
])('The audit finds no fault in the events of %s', async (_, story) => {
  expect((await verified(exported(story))).faults).toEqual([]);
});

it('The audit accepts waived prepayments, and reports only the bills that the story posted without a cause', async () => {
  const { faults } = await verified(exported(waived()));
  expect(faults.map(({ says }) => says)).toEqual(Array(6).fill('no earlier event made the system send PostObligation'));
});

it.each(invariants().map(([says]) => says))(
  'The audit of a changed log reports a breach of the rule that %s',
  async (says) => {
    const [story, type, change] = tampered[says]!;
    const at = story.findLastIndex(({ event }) => event?.type === type);
    const event = story[at]!.event!;
    const others = story.map((entry) => entry.event!);
    const changed = story.with(at, parseLogEntry(at + 1, leafBody({ ...event, ...change(event, others) })));
    const { faults } = await verified(exported(changed));
    expect(faults.map((fault) => fault.says)).toContainEqual(expect.stringContaining(`, but ${says}`));
  },
);

it.each([
  ['InvoicesNumbered', data(() => ({ count: 9 })), 'it gives 9 numbers to'],
  ['MemberCostAllocated', invoiceWith({ total: etb(1) }), 'states 100, and adds up to'],
  ['MemberCostAllocated', invoiceWith({ total: etb(1), lines: [{ kind: 'FEE', minor: 100 }] }), 'are charged'],
  ['MemberCostAllocated', invoiceWith({ lastOf: 9 }), 'another number of invoices'],
])('The audit reports a fault if invoice data in a %s event was tampered with (%#)', async (type, change, says) => {
  const at = bought.findLastIndex(({ event }) => event?.type === type);
  const event = bought[at]!.event!;
  const { faults } = await verified(
    exported(bought.with(at, parseLogEntry(at + 1, leafBody({ ...event, ...change(event, []) })))),
  );
  expect(faults.map((fault) => fault.says)).toContainEqual(expect.stringContaining(says));
});

it.each([
  ['AwardProposed', 'AwardApproved', bought],
  ['DeliveryRecorded', 'DeliveryInspected', bought],
  ['AcquisitionRecorded', 'AssetAcquired', use],
] as const)('The audit reports a fault if one person caused both %s and %s', async (first, second, story) => {
  const at = story.findLastIndex(({ event }) => event?.type === second);
  const event = story[at]!.event!;
  const { actor } = story.slice(0, at).findLast((entry) => entry.event?.type === first)!.event!.metadata;
  const changed = parseLogEntry(at + 1, leafBody({ ...event, metadata: { ...event.metadata, actor } }));
  const { faults } = await verified(exported(story.with(at, changed)));
  expect(faults.map(({ says }) => says)).toContainEqual(expect.stringContaining(`did both this and ${first}`));
});
