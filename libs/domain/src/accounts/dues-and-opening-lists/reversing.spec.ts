import { days, later } from '@jointly/kernel';
import { ReverseBatch } from '.';
import { accountStream } from '../../framework/streams';
import {
  Bookkeepers,
  Disputes,
  etb,
  idIn,
  itemsOfBatch,
  memberId,
  morning,
  Story,
  testAssociation,
  treasurer,
  type Answer,
} from '../../testing';
import { memberParty } from '../settlement/postings';
import { currentDueDate, type OpenAccount } from '../state/account';
import { openItems } from '../state/balances';

const first = memberId(1);
const second = memberId(2);

function started() {
  const story = new Story();
  const books = new Bookkeepers(story);
  const propose = (batch: Answer, itemId: string, birr: number, partyId?: string) => {
    const line = { batchId: idIn(batch, 'batchId'), itemId, ...(partyId && { partyId }) };
    return story.tries(ReverseBatch, { ...line, amount: etb(birr), reason: 'Mistyped.' }, treasurer);
  };
  const openBills = () => {
    const account = story.world.state<OpenAccount>(accountStream(testAssociation, first));
    return openItems(account).map((item) => [item.open / 100, currentDueDate(account.items, item)]);
  };
  return { story, books, propose, openBills };
}

function charged() {
  const start = started();
  const run = start.books.proposeDues({ rates: [{ amount: etb(100) }] });
  start.books.approve(run);
  const [itemId = ''] = itemsOfBatch(run);
  return { ...start, run, itemId };
}

describe('Correcting the amount of one line in a run of dues or an opening list', () => {
  it('keeps the line’s due date and the payment made for it, although an older bill is open', () => {
    const { story, books, propose, openBills, run, itemId } = charged();
    books.approve(books.proposeOpening({ kind: 'RECEIVABLE', party: memberParty(first), amount: etb(70) }));
    story.pay(first, 100_00, { obligationId: itemId });
    story.world.now = later(morning, days(60));
    books.approve(propose(run, itemId, 120, first));
    story.world.startOver();
    expect(openBills()).toEqual([
      [70, morning],
      [20, later(morning, days(30))],
    ]);
    expect([story.owes(second), story.balance('revenue:dues')]).toEqual([
      100_00,
      -story.members.length * 100_00 - 20_00,
    ]);
  });

  it('keeps the reduction that mediators had granted on the line', () => {
    const { story, books, propose, run, itemId } = charged();
    const disputes = new Disputes(story);
    const action = { kind: 'dues', id: idIn(run, 'batchId') } as const;
    disputes.decides(disputes.opens({ enterpriseId: first, lineId: itemId, action }), { amount: etb(40) });
    expect(story.owes(first)).toBe(40_00);
    books.approve(propose(run, itemId, 110, first));
    expect(story.owes(first)).toBe(50_00);
  });

  it('changes the reserve by the difference in an opening list, and keeps the line’s due date', () => {
    const { story, books, propose, openBills } = started();
    const list = books.proposeOpening(
      { kind: 'BANK', amount: etb(5_000) },
      { kind: 'RECEIVABLE', party: memberParty(first), amount: etb(70) },
    );
    books.approve(list);
    const [bankId = '', debtId = ''] = itemsOfBatch(list);
    story.world.now = later(morning, days(9));
    books.approve(propose(list, bankId, 500));
    books.approve(propose(list, debtId, 700, first));
    expect(['bank', 'reserve', 'opening'].map((account) => story.balance(account))).toEqual([500_00, -1_200_00, 0]);
    expect(openBills()).toEqual([[700, morning]]);
  });

  it('is refused if it does not name the line’s party, or if the new amount is unchanged or zero', () => {
    const { propose, run, itemId } = charged();
    const answers = [propose(run, itemId, 5), propose(run, itemId, 100, first), propose(run, itemId, 0, first)];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([
      'NOTHING_TO_TAKE_BACK',
      'SAME_AMOUNT',
      'AMOUNT_NOT_POSITIVE',
    ]);
  });
});
