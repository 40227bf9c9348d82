import { coordinator, etb, idIn, memberId, price, treasurer } from '../../testing';
import { article, RoundStory } from '../../testing/round-story';
import { ApproveRoundInvoice, RecordRoundReceipt, VoidRoundInvoice, type Article } from '.';

const ana = memberId(1);
const ben = memberId(2);

const ordered = (rice: Partial<Article> = {}, freight = 0, rules = {}) =>
  new RoundStory({ rules })
    .agreed([article('RICE', '8', { priceAlone: price('10'), ...rice })], { freight: etb(freight) })
    .opened()
    .closedWith({ RICE: 60 }, { RICE: 40 })
    .ordered();

function giveBack(story: RoundStory, quantity: number, total: number, holder: object = { enterpriseId: ana }) {
  const returned = [{ ...holder, article: 'RICE', quantity: String(quantity) }];
  const credits = story.round.invoices[0]!.owed.invoiceId;
  return story.invoice({ credits, returned, number: `C-${story.events.length}`, total: etb(total) });
}

/** What the two members owe, and what the association bears. */
const bill = (story: RoundStory) =>
  [story.owes(ana), story.owes(ben), story.round.billing!.borne.minor].map((minor) => minor / 100);

const savingOfAna = ({ round }: RoundStory) => round.bills.get(ana)!.sums.saving / 100;

describe('Goods of a round that go back', () => {
  it.each([80, 60, 95])('give the whole credit of %d to their member, until it is withdrawn', (credit) => {
    const story = ordered().received().billed();
    const invoiceId = idIn(giveBack(story, 10, credit), 'invoiceId');
    expect([...bill(story), savingOfAna(story)]).toEqual([480 - credit, 320, 0, 20 + credit]);
    story.does(VoidRoundInvoice, { invoiceId, reason: 'Wrong round.' }, treasurer);
    expect(bill(story)).toEqual([480, 320, 0]);
  });

  it.each([{}, { salesTax: '0.1' }])('take tax and deposit back, and move no freight, under the rules %j', (rules) => {
    const story = ordered({ taxRate: '0.1', deposit: price('1') }, 100, rules).received();
    story.invoice();
    giveBack(story, 10, 98);
    expect(bill(story.billed())).toEqual([550, 432, 0]);
    giveBack(story, 10, 87);
    expect(bill(story)).toEqual([463, 432, 0]);
  });

  it('are credited with the approval, if their credit note needs one', () => {
    const story = ordered().received();
    const approve = (paper: ReturnType<typeof giveBack>) =>
      story.does(ApproveRoundInvoice, { invoiceId: idIn(paper, 'invoiceId') }, coordinator);
    approve(story.invoice({ lines: [{ article: 'RICE', unitPrice: price('9') }], total: etb(900) }));
    const invoiceId = idIn(giveBack(story.billed(), 20, 180), 'invoiceId');
    story.does(VoidRoundInvoice, { invoiceId, reason: 'Only 10 went back.' }, coordinator);
    expect(story.round.isUnbilled).toBe(false);
    const note = giveBack(story, 10, 90);
    expect(bill(story)).toEqual([480, 320, 100]);
    approve(note);
    expect(bill(story)).toEqual([400, 320, 90]);
  });

  it('wait for the next billing if another change is unbilled', () => {
    const story = ordered().received().billed().handedOut(ben, { RICE: 30 });
    giveBack(story, 10, 80);
    expect(bill(story)).toEqual([480, 320, 0]);
    expect(bill(story.billed())).toEqual([400, 240, 80]);
  });

  it('never exceed what a member got or was billed', () => {
    const story = ordered().received().billed();
    giveBack(story, 50, 400);
    expect(() => story.handedOut(ana, { RICE: 49 })).toThrow('GOODS_WENT_BACK');
    const answers = [giveBack(story, 11, 88), giveBack(story, 1, 8, {}), giveBack(story, 1, 81)];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([
      'RETURN_ABOVE_TAKEN',
      'RETURN_ABOVE_TAKEN',
      'CREDIT_ABOVE_BILL',
    ]);
  });

  it('relieve the association if nobody took them', () => {
    const story = ordered().received().handedOut(ana, { RICE: 50 }).billed();
    giveBack(story, 10, 80, {});
    expect(bill(story)).toEqual([400, 320, 0]);
  });
});

function receivedWithFree(free: number): RoundStory {
  const story = ordered();
  const rice = (quantity: number) => [{ article: 'RICE', quantity: String(quantity) }];
  story.does(RecordRoundReceipt, { lines: rice(100 + free), freeGoods: rice(free) });
  return story;
}

it.each([
  [10, 180],
  [1, 130],
])('Members of a round share %d free pieces, and pay no more', (free, saving) => {
  const story = receivedWithFree(free);
  expect([...bill(story.billed()), savingOfAna(story)]).toEqual([480, 320, 0, saving]);
  expect(story.round.bills.get(ana)?.unsigned ?? 0).toBe(0);
  giveBack(story, 10, 80);
  expect(story.round.bills.get(ana)?.lines).toMatchObject([
    { unitPrice: '8', freeQuantity: String(Math.ceil(free * 0.6)), returnedQuantity: '10' },
  ]);
  expect(bill(story)).toEqual([400, 320, 0]);
});

it('Free goods of a round can go back with those that were paid for', () => {
  const story = receivedWithFree(10);
  story.invoice();
  giveBack(story, 63, 458);
  expect(bill(story.billed())).toEqual([22, 320, 0]);
  giveBack(story, 3, 22);
  expect(giveBack(story, 44, 352, { enterpriseId: ben }).refusal?.code).toBe('CREDIT_ABOVE_BILL');
  giveBack(story, 44, 320, { enterpriseId: ben });
  expect(bill(story)).toEqual([0, 0, 0]);
});
