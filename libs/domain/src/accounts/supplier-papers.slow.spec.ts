// A purchase has an invoice for freight and one for goods, which may be paid, credited and written off. Whatever is then
// voided and entered again, the same papers must be open in the end as without that detour.
import { mapValues } from 'es-toolkit';
import { systemActor } from '@jointly/kernel';
import { RecordInvoice } from '../kinds/bulk-purchase';
import { etb, idIn, paper, PurchaseStory, supplierId, treasurer } from '../testing';
import { voids } from './billing-again.fixture';
import { PostObligation } from './commands';

type Paper = 'freight' | 'goods' | 'note' | 'laterNote';

class Papers {
  readonly story = new PurchaseStory().saves(100_000_00).order().deliver('600');
  private readonly ids: Partial<Record<Paper, string>> = {};
  private readonly amounts = { freight: 3_000, goods: 50_000, note: 1_150, laterNote: 400 };

  enter(name: Paper, amount = this.amounts[name], corrects?: string): this {
    const lines = [{ kind: name === 'freight' ? ('FREIGHT' as const) : ('GOODS' as const), amount: etb(amount) }];
    const credits = (name === 'note' || name === 'laterNote') && { credits: this.ids.goods! };
    const invoice = { supplierId, number: name, lines, evidence: paper, ...credits, ...(corrects && { corrects }) };
    this.ids[name] = idIn(this.story.does(RecordInvoice, invoice, treasurer), 'invoiceId');
    return this;
  }

  void(name: Paper): this {
    voids(this.story, this.ids[name]!);
    return this;
  }

  again = (name: Paper, amount?: number) => this.void(name).enter(name, amount);
  correct = (name: Paper, amount?: number) => this.enter(name, amount, this.ids[name]);

  pay(name: Paper, amount = this.amounts[name]): this {
    this.story.pay(supplierId, amount * 100, { obligationId: this.ids[name]! });
    return this;
  }

  receive(amount: number): this {
    this.story.pay(supplierId, amount * 100, { direction: 'IN' });
    return this;
  }

  writeOffAll(): this {
    this.story.wait(100);
    for (const itemId of Object.keys(this.story.openOn(supplierId))) this.story.writeOff(supplierId, itemId);
    return this;
  }

  read() {
    const open = this.story.openOn(supplierId);
    const { freight, goods } = mapValues(this.ids, (id) => open[id!] ?? 0);
    return { freight, goods, owes: this.story.owes(supplierId), loss: this.story.balance('loss') };
  }
}

type Steps = (papers: Papers) => Papers;

const beginnings: Record<string, Steps> = {
  'the goods are paid': (papers) => papers.pay('goods'),
  'the goods are paid in part': (papers) => papers.pay('goods', 20_000),
  'the goods are paid, and the supplier has sent money unasked': (papers) => papers.pay('goods').receive(4_000),
  'the freight is paid': (papers) => papers.pay('freight'),
  'the rest of the goods is written off': (papers) => papers.pay('freight').pay('goods', 20_000).writeOffAll(),
  'a credit note was written off and voided': (papers) =>
    papers.pay('freight').pay('goods').enter('note').writeOffAll().void('note'),
};

const detours: Record<string, Steps> = {
  'the goods are entered again': (papers) => papers.again('goods'),
  'the freight is entered again': (papers) => papers.again('freight'),
  'both are voided, and the goods are entered first': (papers) =>
    papers.void('goods').void('freight').enter('goods').enter('freight'),
  'both are voided, and the freight is entered first': (papers) =>
    papers.void('goods').void('freight').enter('freight').enter('goods'),
  'the freight is voided first': (papers) => papers.void('freight').void('goods').enter('goods').enter('freight'),
  'the goods are mistyped once': (papers) => papers.again('goods', 5_000).again('goods'),
  'the goods are corrected down and up': (papers) => papers.correct('goods', 45_000).correct('goods'),
};

const begin = () => new Papers().enter('freight').enter('goods');

describe.each(Object.entries(beginnings))('If %s, the same papers are open', (_title, beginning) => {
  it.each(Object.entries(detours))('after %s, and after a later credit note', (_detour, detour) => {
    const plain = beginning(begin());
    const changed = detour(beginning(begin()));
    expect(changed.read()).toEqual(plain.read());
    expect(changed.enter('laterNote').read()).toEqual(plain.enter('laterNote').read());
  });
});

it.each([
  [920, 0, 920],
  [1_150, 0, 1_150],
  [1_380, 230, 1_150],
])('A written-off credit note of 1150 that is entered again as %d leaves the invoice paid', (amount, owes, loss) => {
  const papers = begin().pay('freight').pay('goods').enter('note').writeOffAll().again('note', amount);
  expect(papers.read()).toEqual({ freight: 0, goods: 0, owes: owes * 100, loss: loss * 100 });
});

it('A credit note that is entered again pays no more of what the supplier owes as a buyer', () => {
  const papers = begin().pay('goods').enter('note');
  const action = { kind: 'sharedAsset', id: 'asset_sold' } as const;
  const bill = { itemId: 'sold', action, amount: etb(5_000), dueAt: papers.story.world.now };
  papers.story.does(PostObligation, { party: { kind: 'SUPPLIER', id: supplierId }, ...bill }, systemActor);
  expect(papers.again('note').story.openOn(supplierId)).toEqual({ sold: 3_150_00 });
});

it('A paper that only got a voided paper’s payment leaves it to that paper, however often it is entered again', () => {
  const papers = new Papers().enter('goods').pay('goods').void('goods').enter('freight').again('freight');
  const before = papers.enter('goods').read();
  expect(before).toMatchObject({ goods: 0, freight: -3_000_00 });
  for (const name of ['freight', 'goods', 'freight'] as const) expect(papers.again(name).read()).toEqual(before);
});
