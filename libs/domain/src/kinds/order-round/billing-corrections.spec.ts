import * as rounds from '.';
import { article, etb, idIn, memberId, price, RoundStory, secondTreasurer, treasurer } from '../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const rice = () =>
  new RoundStory({ members: 3, rules: { salesTax: '0' } })
    .agreed([article('RICE', '100')], {})
    .opened()
    .closedWith({ RICE: 6 }, { RICE: 4 })
    .ordered()
    .received();
const owed = (story: RoundStory) => [ama, bekele].map((id) => story.owes(id) / 100);
const free = (amount: number, borneBy: 'MEMBERS' | 'ASSOCIATION') => [
  { name: 'Other', amount: etb(amount), taxRate: '0', borneBy },
];

it.each([
  ['100', '50'],
  ['90', '50'],
  ['50', '100'],
])(
  'Members keep a whole shared discount when a price is corrected from %s to %s, and get less of it if they take less',
  (wrong, right) => {
    const story = rice();
    const at = (amount: string) => ({
      lines: [{ article: 'RICE', unitPrice: price(amount) }],
      freeLines: free(-30, 'MEMBERS'),
      total: etb(10 * Number(amount) - 30),
    });
    const paper = story.invoice(at(wrong));
    story.billed().invoice({ ...at(right), corrects: idIn(paper, 'invoiceId') });
    expect(owed(story.billed())).toEqual([6 * Number(right) - 18, 4 * Number(right) - 12]);
    expect(story.round.billing?.borne).toEqual(etb(0));
    expect(owed(story.handedOut(ama, { RICE: 3 }).billed())[0]).toBe(3 * Number(right) - 9);
  },
);

it('A treasurer who lowered a round’s receipt after its invoice was approved can’t bill the round, but another can', () => {
  const story = rice();
  const paper = story.invoice({ freeLines: free(100, 'ASSOCIATION'), total: etb(1100) });
  story.does(rounds.ApproveRoundInvoice, { invoiceId: idIn(paper, 'invoiceId') }, secondTreasurer);
  story.grant(treasurer, 'INSPECTOR');
  story.does(rounds.RecordRoundReceipt, { lines: [{ article: 'RICE', quantity: '6' }] }, treasurer);
  const bills = (actor: typeof treasurer) => story.tries(rounds.BillRound, {}, actor).refusal?.code;
  expect([bills(treasurer), bills(secondTreasurer)]).toEqual(['SAME_PERSON', undefined]);
});
