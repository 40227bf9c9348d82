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

describe.each([
  ['without tax', {}, {}, 1],
  ['with tax', { taxRate: '0.5', depositTaxRate: '0.5' }, {}, 1.5],
  ['with tax that comes back', { taxRate: '0.5', depositTaxRate: '0.5' }, { salesTax: '0.5' }, 1.5],
])('110 crates for the price of 100, %s', (_name, rates, rules, withTax) => {
  function received(): RoundStory {
    const story = ordered({ deposit: price('3'), ...rates }, 0, rules);
    const rice = (quantity: string) => [{ article: 'RICE', quantity }];
    story.does(RecordRoundReceipt, { lines: rice('110'), freeGoods: rice('10') });
    return story;
  }
  const paper = (story: RoundStory, net: number, more = {}) =>
    story.invoice({ number: `N-${story.events.length}`, total: etb(net * withTax), ...more });
  const creditNote = (story: RoundStory, net: number, more = {}) =>
    paper(story, net, { credits: story.round.invoices[0]!.owed.invoiceId, ...more });
  /** What the members owe, what the association bears, and its claim for deposits. */
  const outcome = (story: RoundStory) => [...bill(story.billed()), story.balance('empties') / 100];
  const owed = [678 * withTax, 452 * withTax];
  const heldDeposits = 'salesTax' in rules ? -30 : -30 * withTax;

  it('are invoiced with a deposit on all, without a second person or a loss', () => {
    const story = received();
    expect(paper(story, 1130).events.at(-1)?.data).toMatchObject({ grounds: [], agreed: etb(1130) });
    expect(outcome(story)).toEqual([...owed, 0, 0]);
  });

  it('are invoiced with a deposit on the paid ones, and later on the others', () => {
    const story = received();
    expect(paper(story, 1100).events.at(-1)?.data).toMatchObject({ grounds: [], agreed: etb(1100) });
    expect(outcome(story)).toEqual([...owed, 0, heldDeposits]);
    expect(paper(story, 30).events.at(-1)?.data).toMatchObject({ grounds: [] });
    expect(outcome(story)).toEqual([...owed, 0, 0]);
    expect(paper(story, 30).refusal?.code).toBe('ROUND_INVOICED');
  });

  it('lose that deposit again with a credit note', () => {
    const story = received();
    paper(story, 1130);
    creditNote(story, 30);
    expect(outcome(story)).toEqual([...owed, 0, heldDeposits]);
  });

  it('keep it if a credit note lowers the price', () => {
    const story = received();
    paper(story, 1130);
    creditNote(story, 100, { lines: [{ article: 'RICE', unitPrice: price('7') }] });
    expect(outcome(story)).toEqual([618 * withTax, 412 * withTax, 0, 0]);
  });

  it('take it along when they go back', () => {
    const story = received();
    paper(story, 1130);
    giveBack(story, 66, 678 * withTax);
    expect(outcome(story)).toEqual([0, 452 * withTax, 0, 0]);
  });

  it('are refused with another total, which names the nearest sum', () => {
    expect(paper(received(), 1140).refusal).toMatchObject({
      code: 'WRONG_TOTAL',
      values: { sum: etb(1130 * withTax) },
    });
  });
});
