// Whatever a supplier sends and officers void, a member pays the decided amount plus what its bill has risen.
import { sumBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { daysAfter } from '@jointly/kernel';
import { VoidInvoice } from '../kinds/bulk-purchase';
import { Disputes, etb, memberId, morning, PurchaseStory, treasurer, isLongRun } from '../testing';

const first = memberId(1);
const disputed = 9_000;

interface Paper {
  readonly id: string;
  readonly kind: 'GOODS' | 'FREIGHT';
  /** The first member's third, in birr. Below zero for a credit note. */
  readonly share: number;
  readonly credits?: string;
}

/** The papers that are not voided. */
class Papers {
  standing: Paper[] = [];
  private count = 0;

  constructor(private readonly story: PurchaseStory) {}

  enter(kind: Paper['kind'], share: number, credited?: Paper): void {
    const credits = credited && { credits: credited.id };
    const id = this.story.invoice([{ kind, minor: share * 300 }], `P-${this.count++}`, credits);
    this.standing.push({ id, kind, share: credited ? -share : share, ...credits });
  }

  /** An invoice's credit notes go first. */
  void(paper: Paper): void {
    for (const note of this.standing.filter(({ credits }) => credits === paper.id)) this.void(note);
    this.story.does(VoidInvoice, { invoiceId: paper.id, reason: 'It was wrong.' }, treasurer);
    this.standing = this.standing.filter(({ id }) => id !== paper.id);
  }

  invoiceFor = (kind: Paper['kind']) => this.standing.find((paper) => paper.kind === kind && !paper.credits);
  totalOf = (kind: Paper['kind']) => sumBy(this.standing, (paper) => (paper.kind === kind ? paper.share : 0));
}

const anyStep = fc.record({
  action: fc.constantFrom('invoice', 'credit note', 'void', 'pay', 'wait'),
  kind: fc.constantFrom<Paper['kind']>('GOODS', 'GOODS', 'FREIGHT'),
  share: fc.constantFrom(9_000, 9_400, 7_000, 2_000),
  credit: fc.constantFrom(300, 10, 6_000, 9_400),
  place: fc.nat(3),
});
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

function play(story: PurchaseStory, papers: Papers, { action, kind, share, credit, place }: Step): void {
  const invoice = papers.invoiceFor(kind);
  const credited = Math.min(papers.totalOf(kind), credit);
  const anyPaper = papers.standing[place % papers.standing.length];
  if (action === 'invoice' && invoice) papers.void(invoice);
  if (action === 'invoice') papers.enter(kind, kind === 'GOODS' ? share : share / 100);
  if (action === 'credit note' && invoice && credited > 0) papers.enter(kind, credited, invoice);
  if (action === 'void' && anyPaper) papers.void(anyPaper);
  if (action === 'pay') story.pay(first, 1_500_00);
  if (action === 'wait') story.wait(40);
}

function order(isPrepaid: boolean): PurchaseStory {
  const terms = isPrepaid ? { prepayment: { share: '0.1', dueAt: daysAfter(morning, 65) } } : {};
  const story = new PurchaseStory({ wants: ['100', '200'], terms }).commit();
  if (isPrepaid) for (const id of story.members.slice(0, 2)) story.pay(id, story.owes(id));
  return story.order().deliver('300');
}

it('A member pays the decided amount plus any rise of its bill, and its freight, after any invoices and credit notes', async () => {
  const setting = fc.record({ isPrepaid: fc.boolean(), hasFreight: fc.boolean(), relief: fc.constantFrom(5_000, 200) });
  const property = fc.property(setting, fc.array(anyStep, { minLength: 3, maxLength: 9 }), (given, steps) => {
    const story = order(given.isPrepaid);
    const papers = new Papers(story);
    let paid = -story.owes(first);
    papers.enter('GOODS', disputed);
    const [lineId = '', open = 0] = Object.entries(story.openOn(first)).at(0) ?? [];
    paid += disputed * 100 - open;
    if (given.hasFreight) papers.enter('FREIGHT', 100);
    const disputes = new Disputes(story);
    const dispute = disputes.opens({ enterpriseId: first, lineId, action: { kind: 'bulkPurchase', id: story.id } });
    disputes.decides(dispute, { amount: etb(open / 100 - given.relief) });

    for (const step of steps) {
      play(story, papers, step);
      if (step.action === 'pay') paid += 1_500_00;
      const goods = papers.totalOf('GOODS');
      const forGoods = Math.min(goods, disputed - given.relief) + Math.max(0, goods - disputed);
      expect([story.owes(first) + paid, story.balance('loss'), story.balance(/^action:/)]).toEqual([
        (forGoods + papers.totalOf('FREIGHT')) * 100,
        (goods - forGoods) * 100,
        0,
      ]);
    }
    expect(story.world.startOver()).toEqual([]);
  });
  await fc.assert(property, { numRuns: isLongRun ? 80 : 20, seed: 79 });
});
