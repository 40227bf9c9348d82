import { daysAfter, type PersonId } from '@jointly/kernel';
import { markOf } from '../../authority/small-association.fixture';
import { associationStream } from '../../framework/streams';
import { StateSupplierInterest } from '../../kinds/order-round';
import { ApproveRunCost, CompleteRun, JoinRun, ScheduleRun } from '../../kinds/shared-asset';
import { RecordPartyInterest } from '../../parties/supplier/commands';
import * as cast from '../../testing';
import { coordinator, RecordStory, secondTreasurer, supplierId, treasurer } from '../../testing';
import { decides, type AnyStory } from '../own-firm/officers.fixture';

const interest = { supplierId, reason: 'My brother owns it.' };
const supplier = { kind: 'SUPPLIER', id: supplierId } as const;
const member = cast.memberId(1);
const states = ({ world }: AnyStory, officer: PersonId) => world.ask(RecordPartyInterest, interest, officer);

describe('An officer with an interest in a supplier', () => {
  it('approves no record with it, until another officer ends the interest', () => {
    const story = new RecordStory();
    states(story, treasurer);
    story.enters();
    expect(story.approves().refusal?.code).toBe('CONFLICT_OF_INTEREST');
    const ending = { ...interest, endsFor: treasurer };
    expect(story.tries(RecordPartyInterest, ending, treasurer).refusal?.code).toBe('SAME_PERSON');
    story.does(RecordPartyInterest, ending);
    const approval = story.approves();
    expect([approval.refusal, markOf(approval)]).toEqual([undefined, undefined]);
  });

  it('can state it although the role is limited to a cluster, but ends nobody else’s', () => {
    const story = new RecordStory();
    states(story, treasurer);
    const grant = cast.roleGranted(cast.hawi, 'COORDINATOR', { clusterIds: [cast.oilCluster] });
    story.world.tell(associationStream(cast.testAssociation), grant);
    expect(states(story, cast.hawi).refusal).toBeUndefined();
    const ending = { ...interest, endsFor: treasurer };
    expect(story.tries(RecordPartyInterest, ending, cast.hawi).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('approves with a mark if the only other officer has proposed', () => {
    const story = new RecordStory().dismisses(secondTreasurer);
    states(story, treasurer);
    story.enters();
    expect(markOf(story.approves())).toBe('INTERESTED_OFFICER');
  });

  it('may enter and withdraw a payment to it, but decides on nobody else’s', () => {
    const story = new RecordStory().saves(1000_00).records({ settlement: 'BILLED' });
    states(story, treasurer);
    states(story, secondTreasurer);
    const payment = story.enter(supplierId, 100_00);
    const rejects = (officer: PersonId) => decides(story, payment, officer, undefined, false);
    expect(decides(story, payment, secondTreasurer)).toBe('CONFLICT_OF_INTEREST');
    expect([rejects(secondTreasurer), rejects(treasurer)]).toEqual(['CONFLICT_OF_INTEREST', undefined]);
  });

  it.each([
    ['that it made for a member', { payer: supplier }],
    ['whose other side is on its account', { counterpart: { party: supplier } }],
  ])('neither confirms, reverses, corrects nor moves a payment %s', (_how, details) => {
    const story = new RecordStory();
    cast.bills(story, member, 200_00, 30, 'bill');
    const paid = story.pay(member, 100_00, { obligationId: 'bill', ...details });
    const itemId = paid.events[0]!.data['itemId'] as string;
    const bounced = story.pay(member, 20_00, { obligationId: 'bill', ...details });
    const reversal = story.reverse(member, cast.idIn(bounced, 'itemId'));
    states(story, secondTreasurer);
    const entries = [
      story.enter(member, 50_00, { obligationId: 'bill', ...details }),
      story.entersReversal(member, itemId),
      story.entersReversal(member, cast.idIn(reversal, 'itemId')),
      story.enter(member, 60_00, { replaces: itemId }),
      story.enter(cast.memberId(2), 100_00, { replaces: itemId, formerParty: { kind: 'MEMBER', id: member } }),
      story.enter(member, 10_00),
    ];
    const refusals = entries.map((entry) => decides(story, entry, secondTreasurer));
    expect(refusals).toEqual([...Array<string>(5).fill('CONFLICT_OF_INTEREST'), undefined]);
  });

  it('does not approve what it charges for a run', () => {
    const story = new cast.AssetStory();
    const quantity = { value: '100', unit: 'kg' };
    const times = { joiningEndsAt: cast.monday('12:00'), start: cast.monday('14:00'), end: cast.monday('18:00') };
    const terms = { title: 'Pressing', capacity: quantity, sharing: 'EQUAL', estimatedCost: cast.etb(100) } as const;
    const runId = cast.idIn(story.does(ScheduleRun, { ...terms, ...times }), 'runId');
    story.does(JoinRun, { runId, enterpriseId: member, quantity }, cast.delegateOf(member));
    story.world.now = times.end;
    story.does(CompleteRun, { runId, cost: cast.etb(100_000), supplierId, absent: [] });
    states(story, treasurer);
    const approves = (officer: PersonId) => story.tries(ApproveRunCost, { runId }, officer).refusal?.code;
    expect([approves(treasurer), approves(secondTreasurer)]).toEqual(['CONFLICT_OF_INTEREST', undefined]);
  });

  it('is kept out everywhere if the interest was stated on an agreement', () => {
    const rounds = new cast.RoundStory().agreed([cast.article('SALT', '5')]);
    rounds.does(StateSupplierInterest, { reason: interest.reason });
    const story = new RecordStory({}, rounds.world);
    story.enters({}, treasurer);
    expect(story.approves(coordinator).refusal?.code).toBe('CONFLICT_OF_INTEREST');
  });
});

describe('An officer whose firm was credited for a sale', () => {
  function writeOffBuyer(story: RecordStory) {
    story.owns(coordinator, 1).records({ kind: 'SALE', priceAlone: cast.price('0.5'), settlement: 'BILLED' });
    story.world.now = daysAfter(story.world.now, 90);
    return story.entersWriteOff(supplierId, Object.keys(story.openOn(supplierId))[0]!);
  }

  it('leaves the buyer’s write-off to another officer', () => {
    const story = new RecordStory();
    const writeOff = writeOffBuyer(story);
    expect(decides(story, writeOff, coordinator)).toBe('FAVOURS_OWN_FIRM');
    expect(decides(story, writeOff, secondTreasurer)).toBeUndefined();
  });

  it('approves it with a mark if nobody else can', () => {
    const story = new RecordStory().dismisses(secondTreasurer);
    expect(decides(story, writeOffBuyer(story), coordinator)).toBeUndefined();
    const approval = story.world.log.findLast(({ metadata }) => metadata.command === 'ConfirmItem');
    expect(approval?.metadata.lookups).toMatchObject({ withoutThirdOfficer: 'INTERESTED_OFFICER' });
  });
});
