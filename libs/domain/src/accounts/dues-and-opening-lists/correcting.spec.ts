import { days, later } from '@jointly/kernel';
import { CorrectBatch, EditBatchTitle } from '.';
import { allProposals } from '../../catalogue/catalogue';
import { lookUp } from '../../framework/proposals';
import { accountStream } from '../../framework/streams';
import { Bookkeepers, etb, idIn, memberId, morning, Story, testAssociation, treasurer } from '../../testing';
import { currentDueDate, type OpenAccount } from '../state/account';
import { openItems } from '../state/balances';

const first = memberId(1);
const second = memberId(2);
const inDays = (count: number) => later(morning, days(count));
const dues = (wrong: number, right: number) => ({ kind: 'DUES' as const, wrong: etb(wrong), right: etb(right) });

/** Members owe 100 in 30 days, except the last one, which owes 70. */
function charged() {
  const story = new Story({ members: 3 });
  const books = new Bookkeepers(story);
  books.payers = books.payers.map((payer) => (payer.id === memberId(3) ? { ...payer, size: 'SMALL' } : payer));
  const run = books.proposeDues({ rates: [{ size: 'SMALL', amount: etb(70) }, { amount: etb(100) }] });
  books.approve(run);
  const batchId = idIn(run, 'batchId');
  const propose = (right: object) => story.tries(CorrectBatch, { batchId, reason: 'Mistyped.', ...right }, treasurer);
  const openBills = (member: string) => {
    const account = story.world.state<OpenAccount>(accountStream(testAssociation, member));
    return openItems(account).map((item) => [item.open / 100, currentDueDate(account.items, item)]);
  };
  return { story, books, batchId, propose, openBills };
}

describe('An approved run of dues', () => {
  it('can get another due date and amount if two people agree, and the payments made so far still count', () => {
    const { story, books, propose, openBills } = charged();
    story.pay(first, 40_00);
    const proposed = propose({ dueAt: inDays(60), amounts: [dues(100, 90)] });
    expect(books.approve(proposed, treasurer).refusal?.code).toBe('SAME_PERSON');
    books.approve(proposed);
    expect([first, second, memberId(3)].map(openBills)).toEqual([50, 90, 70].map((open) => [[open, inDays(60)]]));
  });

  it('keeps a write-off through a correction, and the first line’s id still names the debt', () => {
    const { story, books, propose } = charged();
    const [obligationId = ''] = Object.keys(story.openOn(first));
    story.world.now = inDays(40);
    story.writeOff(first, obligationId);
    books.approve(propose({ amounts: [dues(100, 120)] }));
    expect([story.owes(first), story.balance('loss')]).toEqual([20_00, 100_00]);
    story.pay(first, 120_00, { obligationId });
    expect([story.owes(first), story.balance('loss')]).toEqual([0, 0]);
  });

  it('can be corrected again, and then withdrawn', () => {
    const { story, books, propose, openBills } = charged();
    books.approve(propose({ dueAt: inDays(10) }));
    const proposed = propose({ amounts: [dues(100, 120)] });
    expect(proposed.events[0]?.data['lines']).toHaveLength(2);
    books.approve(proposed);
    expect(openBills(first)).toEqual([[120, inDays(10)]]);
    books.approve(books.proposeReversal(proposed));
    expect(story.owes(first)).toBe(0);
  });

  it.each([
    [{ dueAt: inDays(30), amounts: [dues(100, 100)] }, 'RUN_UNCHANGED'],
    [{ dueAt: inDays(-1) }, 'DEADLINE_PASSED'],
    [{ amounts: [dues(70, 7)] }, 'CORRECTED_BY_LINE'],
    [{ amounts: [dues(70, 7)], partyId: first }, 'INVALID_INPUT'],
    [{ amounts: [dues(55, 7)] }, 'INVALID_INPUT'],
  ])('refuses the correction %j', (right, code) => {
    expect(charged().propose(right).refusal?.code).toBe(code);
  });

  it('lists members in favouredIds if a correction lowers their bills, but not if it lowers everybody’s', () => {
    const favoured = (...amounts: object[]) => {
      const [proposed] = charged().propose({ amounts }).events;
      return proposed && lookUp(allProposals.opened, proposed)?.data['favouredIds'];
    };
    expect([favoured(dues(100, 10)), favoured(dues(100, 120))]).toEqual([[first, second], undefined]);
  });

  it('can be renamed by one person, and a later correction carries the new title', () => {
    const { story, batchId, propose } = charged();
    story.does(EditBatchTitle, { batchId, title: 'Dues of the year' }, treasurer);
    expect(propose({ dueAt: inDays(60) }).events[0]?.data['title']).toBe('Dues of the year');
  });
});
