import { daysAfter, daysBefore } from '@jointly/kernel';
import { ConfirmRecordedAction, ObjectToRecordedAction, WithdrawRecordedAction } from '.';
import { passDays } from '../../accounts/trust.fixture';
import { associationStream } from '../../framework/streams';
import { CloseAssociation, ReopenAssociation } from '../../parties/association/leaving';
import type { ActiveAssociation } from '../../party-states/association/state';
import {
  delegateOf,
  etb,
  memberId,
  RecordStory,
  secondTreasurer,
  supplierId,
  testAssociation,
  treasurer,
} from '../../testing';

const rowsOf = (...quantities: number[]) =>
  quantities.map((quantity, index) => ({ enterpriseId: memberId(index + 1), quantity: String(quantity) }));
const debts = (story: RecordStory) => [...story.members, supplierId].map((id) => story.owes(id) / 100);

describe('A recorded purchase', () => {
  it('counts only after its approval, and posts nothing if it was settled outside the books', () => {
    const story = new RecordStory();
    story.enters();
    expect(story.record.current).toBeUndefined();
    story.approves();
    expect(story.record.current).toMatchObject({
      isHard: true,
      total: etb(510),
      parts: [
        { amount: etb(255), alone: etb(330), saved: etb(75) },
        { amount: etb(170), alone: etb(220), saved: etb(50) },
        { amount: etb(85), alone: etb(110), saved: etb(25) },
      ],
    });
    expect(story.entries).toEqual([]);
  });

  it('bills only the differences of a correction, and leaves payments as credit after a withdrawal', () => {
    const story = new RecordStory().records({ settlement: 'BILLED' });
    expect(debts(story)).toEqual([255, 170, 85, -510]);
    story.pay(memberId(1), 255_00);
    story.corrects({ settlement: 'BILLED', rows: rowsOf(300, 100, 200) });
    expect(story.record.current!.postings.map(({ amount }) => amount)).toEqual([etb(-85), etb(85)]);
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    expect(debts(story)).toEqual([0, 85, 170, -510]);
    story.approves();
    expect(debts(story)).toEqual([-255, 0, 0, 0]);
  });

  it('gets its payments back from other bills if it is entered again after a withdrawal', () => {
    const story = new RecordStory().records({ settlement: 'BILLED' });
    const recordId = story.id;
    story.pay(memberId(1), 255_00);
    const openBefore = story.records({ settlement: 'BILLED', title: 'Sugar' }).openOn(memberId(1));
    story.id = recordId;
    story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
    story.approves();
    expect(story.openOn(memberId(1))).toEqual({});
    expect(story.records({ settlement: 'BILLED' }).openOn(memberId(1))).toEqual(openBefore);
  });

  it('is only an estimate without two separate papers from the 30 days before', () => {
    const { flour } = new RecordStory();
    const isHardWith = (changes: object) => new RecordStory().records(changes).record.current!.isHard;
    const doubts = [
      { evidence: undefined },
      { comparisonEvidence: undefined },
      { comparisonEvidence: flour.evidence },
      { comparedAt: undefined },
      { comparedAt: daysBefore(flour.happenedAt, 31) },
      { comparedAt: daysAfter(flour.happenedAt, 1) },
    ];
    expect(doubts.filter(isHardWith)).toEqual([]);
    expect(isHardWith({ comparedAt: daysBefore(flour.happenedAt, 30) })).toBe(true);
  });

  it('can’t be entered twice, unless it was withdrawn', () => {
    const story = new RecordStory();
    story.enters();
    expect(story.enters({}, treasurer).refusal?.code).toBe('ALREADY_RECORDED');
    story.approves();
    expect(story.enters({ title: 'FLOUR ' }).refusal?.code).toBe('ALREADY_RECORDED');
    story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
    story.approves();
    expect(story.records().record.current?.version).toBe(2);
  });

  it('is refused if its amounts alone add up to more than the largest amount', () => {
    const rows = rowsOf(1, 1).map((row) => ({ ...row, alone: etb(10 ** 11) }));
    expect(new RecordStory().enters({ rows }).refusal?.code).toBe('AMOUNT_TOO_LARGE');
  });

  it('can be corrected, but not raised, after the limit for sealed bids fell below its bill', () => {
    const story = new RecordStory().records({ settlement: 'BILLED' });
    const stream = associationStream(testAssociation);
    const { rules } = story.world.state<ActiveAssociation>(stream);
    story.world.tell(stream, { type: 'RulesChanged', data: { rules: { ...rules, sealedBidsAbove: etb(100) } } });
    const refusalAt = (amount: number) =>
      story.enters({ settlement: 'BILLED', corrects: story.id, amount: etb(amount) }).refusal?.code;
    expect([470, 480, 490].map(refusalAt)).toEqual([undefined, undefined, 'TOO_LARGE_TO_BILL']);
  });

  it('waits for the number of approvals of an award if it is billed', () => {
    const story = new RecordStory({ rules: { awardApprovals: 2 } }).records({ settlement: 'BILLED' });
    expect([story.record.current, story.approves().refusal?.code]).toEqual([undefined, 'ALREADY_APPROVED']);
    story.approves(secondTreasurer);
    expect(story.record.current?.approvedBy).toEqual([treasurer, secondTreasurer]);
  });
});

describe('A member’s objection to a record', () => {
  const enterpriseId = memberId(3);
  const objects = (story: RecordStory) =>
    story.tries(ObjectToRecordedAction, { enterpriseId, reason: 'We took less.' }, delegateOf(enterpriseId));
  const answerIn = ({ record }: RecordStory) => record.current!.parts[2]!.answer;

  it.each([
    ['stays if only the price is corrected', { amount: etb(490) }, 'OBJECTED'],
    ['ends if its row is corrected', { rows: rowsOf(300, 250, 50) }, 'NONE'],
    ['ends if the officers uphold its row', { upholds: [enterpriseId] }, 'UPHELD'],
  ])('%s', (_title, changes, answer) => {
    const story = new RecordStory().records();
    objects(story);
    expect(answerIn(story.corrects(changes))).toBe(answer);
  });

  it('is taken back by its own delegate, and by no officer', () => {
    const story = new RecordStory().records();
    objects(story);
    const onPaper = { enterpriseId, evidence: story.flour.evidence! };
    expect(story.tries(ConfirmRecordedAction, onPaper).refusal?.code).toBe('NO_MANDATE');
    story.does(ConfirmRecordedAction, { enterpriseId }, delegateOf(enterpriseId));
    expect(answerIn(story)).toBe('CONFIRMED');
  });

  it('is not repeated once the row is upheld, even after a confirmation', () => {
    const story = new RecordStory().records();
    objects(story);
    story.corrects({ upholds: [enterpriseId] });
    story.does(ConfirmRecordedAction, { enterpriseId }, delegateOf(enterpriseId));
    expect(objects(story).refusal?.code).toBe('TOO_LATE_TO_OBJECT');
  });

  it.each([
    [10, 6, undefined],
    [10, 8, 117],
    [91, 0, 90],
  ])('has a week after a closure that took its time: closed on day %d, sent %d days after', (closedOn, wait, end) => {
    const story = new RecordStory().records();
    const { world } = story;
    const endsAt = end && daysAfter(world.now, end);
    passDays(story, closedOn);
    world.approved(world.ask(CloseAssociation, {}, secondTreasurer));
    passDays(story, 100);
    world.approved(world.ask(ReopenAssociation, { debtors: [] }, secondTreasurer));
    passDays(story, wait);
    expect(objects(story).refusal?.message).toEqual(endsAt && expect.stringContaining(endsAt));
  });

  it('is refused after 90 days', () => {
    const story = new RecordStory().records();
    passDays(story, 91);
    expect(objects(story).refusal?.code).toBe('TOO_LATE_TO_OBJECT');
  });
});
