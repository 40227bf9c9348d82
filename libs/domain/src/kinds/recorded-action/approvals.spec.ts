import type { PersonId } from '@jointly/kernel';
import { ObjectToRecordedAction, WithdrawRecordedAction } from '.';
import { allCommands } from '../../catalogue/catalogue';
import { associationStream } from '../../framework/streams';
import type { ActiveAssociation } from '../../party-states/association/state';
import {
  cda,
  committee,
  coordinator,
  delegateOf,
  etb,
  inspector,
  memberId,
  price,
  RecordStory,
  secondTreasurer,
  testAssociation,
  treasurer,
  type Answer,
} from '../../testing';

/** The coordinator acts for the first member, and the only treasurer for the second. The fourth has no row. */
const smallAssociation = (rules = {}) =>
  new RecordStory({ members: 4, rules }).dismisses(secondTreasurer).owns(coordinator, 1).owns(treasurer, 2);

const rows = (...cells: object[]) => ({
  rows: cells.map((row, index) => ({ enterpriseId: memberId(index + 1), ...row })),
});
const took = (quantity: number, amount?: number) => ({ quantity: String(quantity), amount: amount && etb(amount) });
const mixed = (...amountsAlone: number[]) => ({
  priceAlone: undefined,
  unit: undefined,
  ...rows(...amountsAlone.map((alone) => ({ amount: etb(160), alone: etb(alone) }))),
});
const sale = { kind: 'SALE', priceAlone: price('0.5') } as const;
const billed = { settlement: 'BILLED' } as const;
const special = rows(took(300, 100), took(200), took(100));

const outcomeOf = ({ refusal, events }: Answer) =>
  refusal?.code ?? events[0]!.metadata.lookups?.['withoutThirdOfficer'] ?? events[0]!.type;
const standsIn = (story: RecordStory, member: number) =>
  outcomeOf(story.approves(delegateOf(memberId(member)), { memberId: memberId(member) }));

function rejects({ world, record }: RecordStory, actor: PersonId, standIn = {}) {
  const [changeId, { said, command }] = Object.entries(record.changes!)[0]!;
  const rejection = allCommands.find(({ type }) => type === `Reject${command}`)!;
  return outcomeOf(world.ask(rejection, { changeId, said, ...standIn }, actor));
}

/** A delegate tries too early. Then follow the treasurer, twice, both officers' colleagues, and a delegate again. */
const tryInTurn = (story: RecordStory) => [
  standsIn(story, 3),
  outcomeOf(story.approves()),
  outcomeOf(story.approves()),
  [1, 2].map((member) => standsIn(story, member)).includes('DELEGATE'),
  standsIn(story, 4),
];
const byDelegate = ['NOT_PERMITTED', 'RecordPartlyApproved', 'OWN_MATTER', false, 'DELEGATE'];

describe('If both officers are members, a record', () => {
  it.each([
    ['all rows follow from one price', {}],
    ['all amounts are typed at one price', rows(took(300, 240), took(200, 160), took(100, 80))],
    ['another member has a lower price', rows(took(300), took(200), took(100, 50))],
    ['mixed goods save all the same share', mixed(200, 200, 200)],
  ])('needs only the other officer if %s', (_title, changes) => {
    const story = smallAssociation();
    story.enters(changes);
    expect([standsIn(story, 3), outcomeOf(story.approves())]).toEqual(['NOT_PERMITTED', 'INTERESTED_OFFICER']);
  });

  it.each([
    ['the proposer’s firm has its own amount', special],
    ['the approver’s firm has its own amount', rows(took(300), took(200, 100), took(100))],
    ['a still lower price hides an officer’s', rows(took(100, 85), took(200), took(300, 30))],
    ['typed amounts favour an officer', rows(took(300, 200), took(200, 160), took(100, 120))],
    ['an officer’s firm has its own price alone', rows({ ...took(300), alone: etb(900) }, took(200), took(100))],
    ['mixed goods save an officer more', mixed(900, 200, 200)],
    [
      'an officer’s firm is the supplier',
      { partyMemberId: memberId(1), rows: rows({}, took(2), took(1)).rows.slice(1) },
    ],
    ['both officers sell', sale],
  ])('also needs another member’s delegate if %s', (_title, changes) => {
    const story = smallAssociation();
    expect(story.enters(changes).refusal).toBeUndefined();
    expect(tryInTurn(story)).toEqual(byDelegate);
    expect(story.record.current?.approvedBy).toEqual([treasurer, delegateOf(memberId(4))]);
  });

  it('is not approved by the delegate of a member that has a special amount too', () => {
    const story = smallAssociation().records(rows(took(100, 50), took(200), took(300, 30)));
    expect(standsIn(story, 3)).toBe('OWN_MATTER');
  });

  it('proves the gain of a sale only if the delegate sells nothing', () => {
    const isHardAfter = (member: number) => {
      const story = smallAssociation().records(sale);
      standsIn(story, member);
      return story.record.current?.isHard;
    };
    expect([3, 4].map(isHardAfter)).toEqual([false, true]);
  });

  it('goes to a third officer before any delegate, even if that officer has an ordinary row', () => {
    const story = new RecordStory({ members: 4 }).owns(coordinator, 1).owns(treasurer, 2).owns(secondTreasurer, 3);
    expect(standsIn(story.records(special), 4)).toBe('NOT_PERMITTED');
    story.approves(secondTreasurer);
    expect(story.record.current?.approvedBy).toEqual([treasurer, secondTreasurer]);
  });

  it('needs only one officer who has no part in it, and is then not marked', () => {
    const story = new RecordStory().owns(coordinator, 1).owns(treasurer, 2);
    story.enters(special);
    expect(outcomeOf(story.approves(secondTreasurer))).toBe('ChangeApproved');
  });

  it('needs a third person if both act for the same firm', () => {
    expect(new RecordStory().owns(coordinator, 1).owns(treasurer, 1).records().record.current).toBeUndefined();
  });
});

describe('If both officers are members, a change of a billed record', () => {
  it.each([
    ['moves an officer’s goods to another member', rows(took(200), took(200), took(200))],
    ['moves both officers’ goods to another member', rows(took(100), took(100), took(400))],
    [
      'hides an officer’s smaller row behind a lower price',
      { amount: etb(200), ...rows(took(10), took(200), took(100)) },
    ],
    ['moves one cent from an officer to another member', rows(took(300), took(199.99), took(100.01))],
    ['removes an officer’s row', { rows: rows({}, took(200), took(100)).rows.slice(1) }],
  ])('needs a delegate if it %s', (_title, changes) => {
    const story = smallAssociation().records(billed);
    story.enters({ ...billed, ...changes, corrects: story.id });
    expect(tryInTurn(story)).toEqual(byDelegate);
  });

  it('needs only the other officer if it lowers the price for all, or withdraws the bills of all', () => {
    const story = smallAssociation()
      .records(billed)
      .corrects({ ...billed, amount: etb(420) });
    expect(story.record.current?.total).toEqual(etb(450));
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    expect(outcomeOf(story.approves())).toBe('INTERESTED_OFFICER');
  });

  it('needs a delegate to withdraw bills that only the officers’ firms have', () => {
    const story = smallAssociation().records({ ...billed, ...rows(took(300), took(300)) });
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    expect(tryInTurn(story)).toEqual(byDelegate);
  });

  it('needs a delegate again to uphold an officer’s special amount against an objection', () => {
    const story = smallAssociation().records({ ...billed, ...special });
    standsIn(story, 4);
    story.does(ObjectToRecordedAction, { enterpriseId: memberId(3), reason: 'Unfair.' }, delegateOf(memberId(3)));
    story.corrects({ ...billed, ...special, upholds: [memberId(3)] });
    expect(story.record.current?.parts[2]?.answer).toBe('OBJECTED');
    standsIn(story, 4);
    expect(story.record.current?.parts[2]?.answer).toBe('UPHELD');
  });
});

describe('A partly approved record', () => {
  it.each([
    ['a delegate', {}, special],
    ['the approvals of an award', { awardApprovals: 2 }, billed],
  ])('that waits for %s can be taken back, and then starts anew', (_title, rules, changes) => {
    const story = smallAssociation(rules).records(changes);
    expect(rejects(story, coordinator)).toBe('ChangeRejected');
    story.enters(changes);
    expect([standsIn(story, 3), outcomeOf(story.approves())]).toEqual(['NOT_PERMITTED', 'RecordPartlyApproved']);
  });

  it('loses its approval if its proposer replaces it', () => {
    const story = smallAssociation().records(special);
    story.enters({ ...special, amount: etb(500), corrects: story.id });
    expect(tryInTurn(story)).toEqual(byDelegate);
  });

  it('can be rejected by the delegate', () => {
    const story = smallAssociation().records(special);
    expect(rejects(story, delegateOf(memberId(3)), { memberId: memberId(3) })).toBe('DELEGATE');
    expect([story.record.changes, story.record.current]).toEqual([{}, undefined]);
  });

  it('can only be rejected once its proposer has left', () => {
    const story = smallAssociation().records(special).dismisses(coordinator);
    expect([standsIn(story, 3), outcomeOf(story.approves())]).toEqual(['NOT_PERMITTED', 'NOT_PERMITTED']);
    expect(rejects(story, treasurer)).toBe('ChangeRejected');
  });

  it('gets the further approvals of an award from the committee, and from no other role', () => {
    const story = smallAssociation({ awardApprovals: 2 }).records(billed);
    const outcomes = [coordinator, inspector, cda, committee].map((person) => outcomeOf(story.approves(person)));
    expect(outcomes).toEqual(['SAME_PERSON', 'NOT_PERMITTED', 'CDA_IS_IMPARTIAL', 'ChangeApproved']);
  });

  it('is completed by its approver if the rules ask for fewer approvals meanwhile', () => {
    const story = smallAssociation({ awardApprovals: 2 }).records(billed);
    const { rules } = story.world.state<ActiveAssociation>(associationStream(testAssociation));
    story.world.tell(associationStream(testAssociation), {
      type: 'RulesChanged',
      data: { rules: { ...rules, awardApprovals: 1 } },
    });
    story.approves();
    expect(story.record.current?.approvedBy).toEqual([treasurer]);
  });
});
