import { daysAfter } from '@jointly/kernel';
import { ObjectToRecordedAction } from '../../kinds/recorded-action';
import { bills, delegateOf, idIn, PurchaseStory, RecordStory, treasurer } from '../../testing';
import { ReverseItem } from '../commands/correcting';
import { memberParty } from '../settlement/postings';
import { lenderFiguresIn, member, passDays, trustIn } from '../trust.fixture';

type Cause = { isReturned?: boolean; dueAt?: ReturnType<typeof daysAfter> };

/** After three punctual months, the member has a bill of 100 that is due today. */
function billMember(): PurchaseStory {
  const story = new PurchaseStory();
  for (const id of ['one', 'two', 'three']) {
    bills(story, member, 100_00, 0, id);
    story.pay(member, 100_00);
    passDays(story, 31);
  }
  bills(story, member, 100_00, 0, 'last');
  return story;
}

const pay = (story: PurchaseStory) => idIn(story.pay(member, 100_00), 'itemId');

const enterReversal = ({ world }: PurchaseStory, itemId: string, cause: Cause = {}) =>
  world.ask(ReverseItem, { party: memberParty(member), itemId, reason: 'No money came.', ...cause }, treasurer);

const reverse = (...reversal: Parameters<typeof enterReversal>) =>
  idIn(reversal[0].confirm(enterReversal(...reversal)), 'itemId');

function judge(story: PurchaseStory) {
  const { goodRecord, commitments, byAccount } = trustIn(story);
  expect(byAccount).toMatchObject({ goodRecord, commitments });
  return { goodRecord, daysLate: lenderFiguresIn(story).bills.at(-1)!.daysPastDue };
}

describe('A bill is paid 73 days after its due day, and three payments before were reversed.', () => {
  it.each([
    ['It is 73 days late if the bank returned them', { isReturned: true }, { goodRecord: false, daysLate: 73 }],
    ['It is not late if they were mistakes', { isReturned: false }, { goodRecord: true, daysLate: 0 }],
    ['It is not late if a program names no cause', {}, { goodRecord: true, daysLate: 0 }],
  ])('%s', (_title, cause, expected) => {
    const story = billMember();
    for (const dayCount of [20, 19, 19]) {
      const paymentId = pay(story);
      passDays(story, dayCount);
      reverse(story, paymentId, cause);
      passDays(story, 5);
    }
    pay(story);
    expect(judge(story)).toEqual(expected);
  });
});

describe('The reversal of a payment, 20 days after the due day,', () => {
  function reverseLate(isReturned: boolean) {
    const story = billMember();
    const paymentId = pay(story);
    passDays(story, 20);
    return { story, paymentId, reversalId: reverse(story, paymentId, { isReturned }) };
  }

  it.each([
    [true, 23],
    [false, 0],
  ])('can be mended to isReturned: %s, even after the money came', (isReturned, daysLate) => {
    const { story, paymentId, reversalId } = reverseLate(!isReturned);
    passDays(story, 3);
    pay(story);
    passDays(story, 30);
    reverse(story, reversalId);
    passDays(story, 1);
    reverse(story, paymentId, { isReturned });
    expect(judge(story).daysLate).toBe(daysLate);
  });

  it('leaves no mark once it is taken back, and keeps its cause if it is restored', () => {
    const { story, reversalId } = reverseLate(true);
    const restoringId = reverse(story, reversalId);
    expect(judge(story)).toEqual({ goodRecord: true, daysLate: 0 });
    reverse(story, restoringId);
    expect(judge(story)).toEqual({ goodRecord: false, daysLate: 20 });
  });
});

it('Only a payment can be returned, and that gives no new due date', () => {
  const story = billMember();
  const paymentId = pay(story);
  const dueAt = daysAfter(story.world.now, 30);
  expect(enterReversal(story, paymentId, { isReturned: true, dueAt }).refusal?.field).toBe('dueAt');
  expect(enterReversal(story, reverse(story, paymentId), { isReturned: true }).refusal?.field).toBe('isReturned');
});

it('An objection that nobody answers holds a bill for 180 days, and held it for ever in version 6', () => {
  const story = new RecordStory().records({ settlement: 'BILLED' });
  story.does(ObjectToRecordedAction, { enterpriseId: member, reason: 'Too much.' }, delegateOf(member));
  passDays(story, 179);
  expect(trustIn(story).overdue).toBe(0);
  passDays(story, 2);
  expect(trustIn(story, 6)).toMatchObject({ overdue: 1, byAccount: { overdue: 0 } });
});
