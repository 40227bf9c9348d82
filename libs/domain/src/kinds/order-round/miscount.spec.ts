import { BillRound, RecordRoundReceipt } from '.';
import { article, etb, memberId, RoundStory, treasurer } from '../../testing';

const ordered = () =>
  new RoundStory()
    .agreed([article('MILK', '2'), article('SALT', '1')], { freight: etb(10) })
    .opened()
    .closedWith({ MILK: 40 }, { MILK: 10, SALT: 20 })
    .ordered();

function countAndBill(story: RoundStory, quantity: string, isCorrection = false): number[] {
  story.does(RecordRoundReceipt, { lines: [{ article: 'MILK', quantity }], isCorrection });
  story.does(BillRound, { isBeforeInvoice: true }, treasurer);
  return [1, 2].map((number) => story.owes(memberId(number)));
}

it.each(['3', '50'])('Members who were billed by a wrong count of %s owe what the right count gives', (wrongCount) => {
  const story = ordered();
  countAndBill(story, wrongCount);
  expect(countAndBill(story, '30', true)).toEqual(countAndBill(ordered(), '30'));
});
