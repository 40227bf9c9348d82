import type { TSchema } from '@sinclair/typebox';
import { days, later, type AnyCommandDefinition, type PersonId } from '@jointly/kernel';
import { allCommands } from '../../catalogue/catalogue';
import { systemOnly } from '../../framework/system-only';
import {
  AssetStory,
  committee,
  ConsortiumStory,
  coordinator,
  delegateOf,
  etb,
  idIn,
  kg,
  memberId,
  officer,
  paper,
  PurchaseStory,
  rulesWith,
  secondTreasurer,
  supplierId,
  treasurer,
} from '../../testing';
import { JoinRun, ScheduleRun } from '../shared-asset';
import { type Motion } from '.';

const accounts: Motion = { subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) };

describe('A matter that the statutes reserve to a meeting', () => {
  it('can’t be carried out by any other command, whoever sends it', () => {
    const people = [coordinator, treasurer, secondTreasurer, committee, delegateOf(memberId(1))];
    const asked = allCommands.filter(({ policies }) => !policies.includes(systemOnly));
    let company = actingCompany();
    const since = asked.flatMap((definition) => {
      const before = company.story.world.log.length;
      for (const person of people) everyWay(company, definition, person);
      const eventTypes = company.story.world.log.slice(before).map(({ type }) => type);
      if (eventTypes.length > 0) company = actingCompany();
      return eventTypes;
    });
    expect(since).toEqual(
      expect.arrayContaining(['BallotCast', 'LeaveAnnounced', 'AssetCostRecorded', 'BulkPurchaseCancelled']),
    );
    const reserved =
      /^(DecisionTaken|Shares(Issued|Transferred|Redeemed)|AccountsApproved|Officer.*|StatutesChanged|FundingOpened|ConsortiumDissolved|VotesCounted|AcquisitionRecorded|AssetAcquired|Award.*|Guarantee.*|DividendShared|DistributionProposed|SharingAgreed)$/;
    expect(since.filter((type) => reserved.test(type))).toEqual([]);
  });

  it('can’t be paid for through a command of one officer that a second officer approves', () => {
    const officers = [coordinator, treasurer, secondTreasurer, committee];
    const seconds = allCommands.filter(({ type }) => /^(Approve|Confirm)/.test(type));
    // The step that approves a change finds its stream by the change's input, so it is sent only for its own changes.
    const secondsFor = (eventType: string, command: unknown) => {
      if (eventType !== 'ChangeProposed') return seconds.filter(({ input }) => !('changeId' in input.properties));
      const ownSteps = seconds.filter(({ type }) => type === `Approve${String(command)}`);
      return ownSteps.length > 0 ? ownSteps : seconds.filter(({ type }) => type === 'ApproveOwnFirmChange');
    };
    let company = busyCompany();
    const since = allCommands
      .filter(({ policies }) => !policies.includes(systemOnly))
      .flatMap((definition) => {
        const { story } = company;
        const before = story.world.log.length;
        const spent = spentBy(story);
        for (const person of officers) everyWay(company, definition, person);
        const eventTypes = story.world.log.slice(before);
        for (const { type, data } of eventTypes)
          for (const second of secondsFor(type, data['command']))
            for (const person of officers) story.world.ask(second, namedIn(second, data), person);
        const more = spentBy(story) - spent;
        if (eventTypes.length > 0) company = busyCompany();
        return eventTypes.map(({ type }) => [type, more] as const);
      });
    expect(since.filter(([, more]) => more > 0)).toEqual([]);
    const recorded = ['InvoiceRecorded', 'AssetCostRecorded', 'RunCostStated'];
    expect(since.map(([type]) => type)).toEqual(expect.arrayContaining(recorded));
  });
});

/** What suppliers are owed by the company, and what left its bank. */
const spentBy = (story: ConsortiumStory): number =>
  story
    .of(/^account-reop\.consortium_/)
    .flatMap(({ data }) => (data as { lines?: { account: string; minor: number }[] }).lines ?? [])
    .reduce((sum, { account, minor }) => sum - (/^(bank|party:supplier)/.test(account) ? minor : 0), 0);

/** What a second person's command takes of what a first one's has told. */
const namedIn = ({ input }: AnyCommandDefinition, data: object): object =>
  Object.fromEntries(Object.entries(data).filter(([name]) => name in input.properties));

/** All that its members decided on is spent: goods came, a refinery runs, and others may join what is pressed there. */
function busyCompany() {
  const story = new ConsortiumStory().seats();
  const assets = { until: 'REGISTERED', book: story.id } as const;
  const purchases = { members: 4, book: story.id };
  const refinery = new AssetStory(assets, story.world);
  const purchase = new PurchaseStory(purchases, story.world).open();
  story.decides(
    { subject: 'INVEST', assetId: refinery.id, amount: etb(600_000) },
    { subject: 'AWARD', purchaseId: purchase.id, amount: etb(84_000) },
  );
  refinery.acquire().commission();
  purchase.charge();
  const start = later(story.world.now, days(1));
  const end = later(story.world.now, days(1.5));
  const terms = { capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(50_000) } as const;
  const pressing = { title: 'Pressing', start, end, joiningEndsAt: start, ...terms };
  const runId = idIn(refinery.does(ScheduleRun, pressing), 'runId');
  const joins = { runId, enterpriseId: memberId(1), quantity: kg(100) };
  refinery.does(JoinRun, joins, delegateOf(memberId(1)));
  refinery.at(end);
  story.begins(story.calls([accounts]));
  const paid = { direction: 'OUT', paidAt: end, reference: 'Transfer 18', book: story.id };
  const costs = { amount: etb(50_000), cost: etb(50_000), lines: [{ kind: 'FREIGHT', amount: etb(50_000) }] };
  const party = { kind: 'BOOK', id: story.id };
  return { story, assetId: refinery.id, purchaseId: purchase.id, runId, ...paid, ...costs, party, to: 'LOSS' };
}

/** At a meeting, with a refinery that is not bought and a purchase of which an offer is not awarded. */
function actingCompany() {
  const story = new ConsortiumStory().seats();
  const refinery = new AssetStory({ until: 'REGISTERED', book: story.id }, story.world);
  const purchase = new PurchaseStory({ members: 4, book: story.id }, story.world).open().close().baseline();
  const offerId = purchase.offer();
  story.signs(memberId(2), 1);
  story.begins(story.calls([accounts]));
  return { story, assetId: refinery.id, purchaseId: purchase.id, offerId };
}
type Company = ReturnType<typeof actingCompany | typeof busyCompany>;

/** Asks for it with what could be meant: each motion, each item, each enterprise. */
function everyWay({ story, ...spentOn }: Company, definition: AnyCommandDefinition, person: PersonId): void {
  const { meetings, officers, version } = story.consortium;
  const [meetingId, { items }] = meetings.entrySeq().last()!;
  const soon = later(story.world.now, days(60));
  const motions: Motion[] = [
    { subject: 'ADMIT', enterpriseId: memberId(2) },
    { subject: 'EXCLUDE', enterpriseId: memberId(3) },
    { subject: 'DISMISS', personId: officers.keySeq().first()! },
    { subject: 'CALL_CAPITAL', amount: etb(1), closesAt: soon },
    { subject: 'DISSOLVE' },
    { subject: 'INVEST', assetId: spentOn.assetId, amount: etb(1) },
    { subject: 'AWARD', purchaseId: spentOn.purchaseId, amount: etb(1) },
    { subject: 'BORROW', supplierId, amount: etb(1), dueAt: soon },
    { subject: 'GUARANTEE', enterpriseId: memberId(3), supplierId, amount: etb(1), part: '1' },
    accounts,
  ];
  const known: Readonly<Record<string, unknown>> = {
    consortiumId: story.id,
    actionId: story.id,
    meetingId,
    itemId: items.keySeq().first(),
    statutesVersion: version,
    enterpriseId: memberId(1),
    buyerId: memberId(2),
    party: { kind: 'MEMBER', id: memberId(1) },
    personId: officer,
    supplierId,
    price: etb(1),
    salvage: etb(0),
    evidence: paper,
    amount: etb(1),
    target: etb(1),
    ...spentOn,
    closesAt: soon,
    rules: rulesWith({ QUORUM: '0' }),
    choice: 'FOR',
    votesFor: 3,
    votesAgainst: 0,
    abstained: 0,
    shares: 1,
  };
  const { properties, required = [] } = definition.input;
  const fields = [...required, ...('book' in properties ? ['book'] : [])]
    .filter((name) => name !== 'motion' && (name !== 'book' || name in known))
    .map((name) => [name, known[name] ?? guessed(properties[name]!)]);
  for (const motion of 'motion' in properties ? motions : [undefined])
    story.world.ask(definition, { ...Object.fromEntries(fields), ...(motion && { motion }) }, person);
}

const guessed = ({ type, words }: TSchema): unknown =>
  words
    ? Object.keys(words as object)[0]
    : ({ string: 'something', integer: 1, boolean: true, array: [] } as Record<string, unknown>)[type as string];
