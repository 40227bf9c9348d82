import { instant, sumMinor, type Instant } from '@jointly/kernel';
import * as domain from '../..';
import { article, billAccepting, coordinator, etb, idIn, memberId, price } from '../../testing';
import { RoundStory, takeExtra, treasurer } from '../../testing';

const enterpriseId = memberId(1);
const december = (day: number) => instant(`2026-12-${day}T08:00:00Z`);
const january = (day: number) => instant(`2027-01-${day}T08:00:00Z`);
const articles = [article('JUICE', '10', { deposit: price('3') }), article('FLOUR', '6', { caseSize: '10' })];

function on(day: Instant, story: RoundStory): RoundStory {
  story.world.now = day;
  return story;
}

const agree = () => on(december(10), new RoundStory()).agreed(articles, { fillFrom: '0.5' });

/** Leaves flour for 24 over. */
const order = (story = agree()) => story.opened().closedWith({ JUICE: 14, FLOUR: 6 }).ordered();

/** What the old and the new year add to a ledger account. */
const sumYears = ({ world }: RoundStory, name: string) =>
  ['2026', '2027'].map((year) => {
    const lines = world.log
      .filter(({ type }) => type === 'ItemPosted' || type === 'ItemRedated')
      .filter(({ data, occurredAt }) => ((data['datedAt'] ?? occurredAt) as string).startsWith(year))
      .flatMap(({ data }) => data['lines'] as { account: string; minor: number }[]);
    return sumMinor(lines.filter(({ account }) => account.startsWith(name))) / 100;
  });

describe('A credit of 42 for crates, of which 30 were given up in January,', () => {
  function credit(invoicedAt: Instant, line = {}) {
    const story = order().received();
    const credits = idIn(story.invoice(), 'invoiceId');
    story.does(domain.RecordRoundEmpties, { enterpriseId, lines: [{ article: 'JUICE', quantity: '14' }] });
    const loss = { from: 'EMPTIES', to: 'LOSS', amount: etb(30), reason: 'They broke.' } as const;
    const itemId = idIn(on(january(10), story.billed()).does(domain.EnterTransfer, loss, treasurer), 'itemId');
    story.does(domain.ConfirmItem, { party: { kind: 'BOOK', id: 'association' }, itemId });
    const freeLines = [{ name: 'Crates', amount: etb(-42), taxRate: '0', borneBy: 'ASSOCIATION' as const, ...line }];
    const note = on(january(11), story).invoice({ number: 'C', credits, freeLines, total: etb(42), invoicedAt });
    return { story: story.billed(), invoiceId: idIn(note, 'invoiceId') };
  }

  it.each([
    [january(11), { isRebate: false }, [42, -42]],
    [january(11), {}, [42, -42]],
    [december(30), { isRebate: false }, [0, 0]],
  ])('counts on its day %s with %j', (day, line, empties) => {
    const { story } = credit(day, line);
    expect(['loss', 'empties', 'action'].map((name) => sumYears(story, name))).toEqual([[24, 0], empties, [0, 0]]);
  });

  it('is voided on its day', () => {
    const { story, invoiceId } = credit(january(11), { isRebate: false });
    story.does(domain.VoidRoundInvoice, { invoiceId, reason: 'Wrong paper' }, treasurer);
    expect(sumYears(story.billed(), 'empties')).toEqual([42, 0]);
    expect(sumYears(story, 'loss')).toEqual([24, 0]);
  });
});

describe('A sale from the shelf that is entered in January', () => {
  function sell(story: RoundStory, quantity: string): RoundStory {
    on(january(25), story).opened().closedWith().does(domain.SkipRoundOrder, {}, coordinator, december(22));
    takeExtra(story, enterpriseId, { name: 'Flour', unit: 'bag', quantity, unitPrice: price('6') });
    billAccepting(story);
    return story;
  }

  it('can be given its day in December', () => {
    expect(domain.SkipRoundOrder.mayBeRecordedLater).toBe(true);
    expect(sumYears(sell(order().received().billed(), '3'), 'loss')).toEqual([6, 0]);
  });

  it('takes no write-off back before it was made, also after a correction', () => {
    const story = on(january(10), order().received().billed());
    sell(order(story).received().billed(), '6');
    expect(sumYears(story, 'loss')).toEqual([0, 12]);
    billAccepting(story.handedOut(enterpriseId, { [story.round.extras!.last()!.code]: 1 }));
    expect(sumYears(story, 'loss')).toEqual([18, 24]);
  });
});

describe('The corrected day of an arrival', () => {
  const receive = () => on(january(10), order()).received();
  const correct = (story: RoundStory, arrivedAt = december(22)) =>
    story.tries(domain.RecordRoundReceipt, { lines: [], arrivedAt }).refusal?.code;

  it('dates the billing, and leaves the supplier’s record alone', () => {
    const story = receive();
    correct(story);
    expect(sumYears(story.received().billed(), 'loss')).toEqual([24, 0]);
    expect(domain.findOrderOutcome({ type: 'RoundReceiptRecorded' }, story.round)?.at).toBe(january(10));
  });

  it('moves what was billed, and dates later corrections', () => {
    const story = receive();
    story.invoice({ invoicedAt: december(22) });
    correct(story.billed().handedOut(enterpriseId, { FLOUR: 5 }).billed());
    expect(sumYears(story, 'action')).toEqual([0, 0]);
    expect(sumYears(story.handedOut(enterpriseId, { FLOUR: 4 }).billed(), 'loss')).toEqual([36, 0]);
  });

  it('lies between the order and now', () => {
    expect(correct(receive(), instant('2025-12-22T08:00:00Z'))).toBe('TOLD_OUT_OF_ORDER');
    expect(correct(receive(), january(11))).toBe('OCCURRED_IN_THE_FUTURE');
  });
});
