import * as domain from '@jointly/domain';
import { article, billAccepting, coordinator, etb, idIn, memberId, price } from '@jointly/domain/testing';
import {
  kg,
  paper,
  PurchaseStory,
  RoundStory,
  secondTreasurer,
  supplierId,
  takeExtra,
  treasurer,
} from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { instant, systemActor, type Money } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const enterpriseId = memberId(1);
const party = { kind: 'BOOK', id: 'association' } as const;
const juice = article('JUICE', '10', { priceAlone: price('12'), deposit: price('3') });
const flour = article('FLOUR', '6', { priceAlone: price('10'), caseSize: '10' });

/** Figures that are not named must be zero. */
async function expectFigures(story: RoundStory, figures: object): Promise<void> {
  const { saved } = await lookAt(story, async ({ results }) => addUpResults(await results.lines(), 'ETB'));
  expect({
    saved: saved.minor / 100,
    claim: story.balance('empties') / 100,
    writtenOff: story.balance('loss') / 100,
    fees: 0 - story.balance('reserve') / 100,
    unshared: story.balance(/^action/) / 100,
  }).toEqual({ saved: 0, claim: 0, writtenOff: 0, fees: 0, unshared: 0, ...figures });
}

const buy = (goods: domain.Article, quantity: number, rules = {}) =>
  new RoundStory({ rules })
    .agreed([goods], { fillFrom: '0.5' })
    .opened()
    .closedWith({ [goods.code]: quantity })
    .ordered()
    .received()
    .billed();

function refund(story: RoundStory, quantity = '10'): RoundStory {
  story.does(domain.RecordRoundEmpties, { enterpriseId, lines: [{ article: 'JUICE', quantity }] });
  return story.billed();
}

/** The next round brings ten more crates, which save 20. */
function credit(story: RoundStory, amount: number, line = {}, total = 130 - amount): RoundStory {
  const freeLines = [{ name: 'Credit', amount: etb(-amount), taxRate: '0', borneBy: 'ASSOCIATION' as const, ...line }];
  story.opened().closedWith({ JUICE: 10 }).ordered().received();
  story.invoice({ freeLines, total: etb(total) });
  return story.billed();
}

const transfer = (story: RoundStory, amount: number, to: 'LOSS' | 'CASH' | 'RESERVE' = 'LOSS') =>
  story.tries(domain.EnterTransfer, { from: 'EMPTIES', to, amount: etb(amount), reason: 'They broke.' }, treasurer);

const confirm = (story: RoundStory, itemId: string) => story.tries(domain.ConfirmItem, { party, itemId }, coordinator);

function giveUp(story: RoundStory, amount: number): string {
  const itemId = idIn(transfer(story, amount), 'itemId');
  expect(confirm(story, itemId).refusal).toBeUndefined();
  return itemId;
}

const reverse = (story: RoundStory, itemId: string) =>
  story.tries(domain.ReverseItem, { party, itemId, reason: 'They were found.' }, treasurer);

function sell(story: RoundStory, quantity: string, amount: string, more = {}): RoundStory {
  story.opened().closedWith().does(domain.SkipRoundOrder, {});
  takeExtra(story, enterpriseId, { name: 'Flour', unit: 'bag', quantity, unitPrice: price(amount), ...more });
  expect(billAccepting(story).refusal).toBeUndefined();
  return story;
}

const yearEndsAt = instant('2026-12-31T21:00:00Z');

function closeYear(story: RoundStory): RoundStory {
  story.world.now = instant('2027-01-05T08:00:00Z');
  const closing = story.does(domain.CloseYear, { yearEndsAt, cashCounted: etb(0) }, treasurer);
  story.does(domain.ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') }, secondTreasurer);
  return story;
}

/** Lists the year and the amount of each write-off. */
const listLosses = ({ world }: RoundStory) =>
  world.log
    .filter(({ type, data }) => type === 'ItemPosted' && data['to'] === 'loss')
    .map(({ data, occurredAt }) => [
      ((data['datedAt'] ?? occurredAt) as string).slice(0, 4),
      (data['amount'] as Money).minor / 100,
    ]);

describe('The deposit on returned crates', () => {
  it('is a claim that follows their count', async () => {
    const story = refund(buy(juice, 10));
    await expectFigures(story, { saved: 20, claim: 30 });
    await expectFigures(refund(story, '4'), { saved: 20, claim: 12 });
  });

  it.each([
    [12, {}, { saved: 40, claim: 18 }],
    [12, { isRebate: false }, { saved: 40, claim: 18 }],
    [30, {}, { saved: 40 }],
    [35, {}, { saved: 45, fees: 5 }],
    [12, { isRebate: true }, { saved: 52, claim: 30, fees: 12 }],
  ])('meets a later credit of %d with %j', (amount, line, figures) =>
    expectFigures(credit(refund(buy(juice, 10)), amount, line), figures),
  );

  it('is settled by a credit that was billed before the refund', async () => {
    const story = credit(buy(juice, 10), 30, { isRebate: false });
    await expectFigures(story, { saved: 40, claim: -30 });
    story.opened().closedWith({ JUICE: 10 }).ordered().received();
    await expectFigures(refund(story), { saved: 60 });
  });

  it('is written off in the year when it is given up, and lowers the savings of the last refund’s round', async () => {
    const story = refund(buy(juice, 10));
    refund(story.opened().closedWith({ JUICE: 10 }).ordered().received());
    giveUp(closeYear(story), 60);
    expect(listLosses(story)).toEqual([['2027', 60]]);
    const lines = await lookAt(story, ({ results }) => results.lines());
    const lastRound = lines.filter(({ action, at }) => action.id === story.round.roundId && at < yearEndsAt);
    expect(addUpResults(lastRound, 'ETB').saved).toEqual(etb(-40));
    await expectFigures(story, { saved: -20, writtenOff: 60 });
  });

  it.each([
    [{}, 36],
    [{ salesTax: '0.2' }, 30],
  ])('includes only tax that is not reclaimed, under the rules %j', async (rules, claim) => {
    const story = refund(buy({ ...juice, depositTaxRate: '0.2' }, 10, rules));
    await expectFigures(story, { saved: 20, claim });
    await expectFigures(credit(story, 30, { taxRate: '0.2' }, 100), { saved: 40 });
  });

  it('is lost once two people give it up, until they reverse that', async () => {
    const story = refund(buy(juice, 10));
    const itemId = idIn(transfer(story, 30), 'itemId');
    await expectFigures(story, { saved: 20, claim: 30 });
    confirm(story, itemId);
    await expectFigures(story, { saved: -10, writtenOff: 30 });
    confirm(story, idIn(reverse(story, itemId), 'itemId'));
    await expectFigures(story, { saved: 20, claim: 30 });
  });

  it('is regained only once if the supplier credits it after all', async () => {
    const story = refund(buy(juice, 10));
    const itemId = giveUp(story, 30);
    await expectFigures(credit(story, 30), { saved: 40 });
    expect(reverse(story, itemId).refusal?.code).toBe('ALREADY_REVERSED');
  });

  it('stays regained if its credit is voided and entered again', async () => {
    const story = refund(buy(juice, 10));
    giveUp(story, 30);
    const { owed, freeLines = [] } = refund(credit(story, 30)).round.invoices[0]!;
    story.does(domain.VoidRoundInvoice, { invoiceId: owed.invoiceId, reason: 'Wrong paper' }, treasurer);
    story.does(domain.BillRound, { isBeforeInvoice: true }, treasurer);
    await expectFigures(story, { saved: 40, claim: 60, unshared: -130 });
    story.invoice({ freeLines: [...freeLines], total: owed.total });
    await expectFigures(story.billed(), { saved: 40, claim: 30 });
  });

  it('is not lost if the crates that were given up were miscounted', async () => {
    const story = refund(buy(juice, 10));
    giveUp(story, 30);
    await expectFigures(refund(story, '1'), { saved: 17, writtenOff: 3 });
  });

  it('can be paid back in cash, but never leaves the books twice', async () => {
    const story = refund(buy(juice, 10));
    expect(transfer(story, 31).refusal?.code).toBe('ABOVE_DEPOSITS');
    expect(transfer(story, 1, 'RESERVE').refusal?.field).toBe('to');
    const waitingId = idIn(transfer(story, 30), 'itemId');
    confirm(story, idIn(transfer(story, 30, 'CASH'), 'itemId'));
    expect(confirm(story, waitingId).refusal?.code).toBe('ABOVE_DEPOSITS');
    await expectFigures(story, { saved: 20 });
  });
});

describe('Leftovers of 24 that were written off', () => {
  it.each([
    ['4', '6', { saved: 24 }],
    ['1', '6', { saved: 6, writtenOff: 18 }],
    ['4', '5', { saved: 20, writtenOff: 4 }],
    ['4', '8', { saved: 24, fees: 8 }],
  ])('are taken back by a sale of %s at %s', (quantity, amount, figures) =>
    expectFigures(sell(buy(flour, 6), quantity, amount), figures),
  );

  it('stay in a closed year, and are taken back in the year of their sale', async () => {
    const story = sell(closeYear(buy(flour, 6)).agreed([flour]), '4', '6');
    expect(listLosses(story)).toEqual([
      ['2026', 24],
      ['2027', -24],
    ]);
    await expectFigures(story, { saved: 24 });
  });

  it('are taken back only once', () =>
    expectFigures(sell(sell(buy(flour, 6), '3', '6'), '3', '6'), { saved: 24, fees: 12 }));

  it.each([{}, { salesTax: '0.1' }])('are taken back with their tax and deposit, under the rules %j', (rules) => {
    const figures = { taxRate: '0.1', deposit: price('2') };
    return expectFigures(sell(buy({ ...flour, ...figures }, 6, rules), '4', '6', figures), { saved: 24 });
  });

  it('are written off again if the sale is corrected', async () => {
    const story = sell(buy(flour, 6), '4', '8');
    billAccepting(story.handedOut(enterpriseId, { [story.round.extras!.last()!.code]: 1 }));
    await expectFigures(story, { saved: 8, writtenOff: 16 });
  });

  it('leave no write-off below zero if their own round is corrected after the sale', async () => {
    const story = buy(flour, 6).handedOut(enterpriseId, { FLOUR: 5 }).billed();
    const firstRound = { roundId: story.round.roundId };
    const members = [{ enterpriseId, lines: [{ article: 'FLOUR', quantity: '6' }] }];
    sell(story, '5', '6').does(domain.RecordRoundHandOut, { ...firstRound, members });
    story.does(domain.BillRound, { ...firstRound, isBeforeInvoice: false }, treasurer);
    await expectFigures(story, { saved: 24, fees: 6 });
  });
});

it('A sale from the shelf takes back no other cost that was written off', async () => {
  const story = credit(buy(juice, 10), -2);
  await expectFigures(sell(story, '1', '6'), { saved: 38, writtenOff: 2, fees: 6 });
});

describe('A sale from the shelf after a purchase', () => {
  const sellAfter = ({ world }: PurchaseStory) => sell(new RoundStory({}, world).agreed([flour]), '1', '100');
  const readBooks = (story: PurchaseStory) => ({
    writtenOff: story.balance('loss') / 100,
    fees: 0 - story.balance('reserve') / 100,
  });
  const deliver = () => new PurchaseStory().order(['100', '100', '100'], ['101', '101', '101']).deliver('300');

  it('takes back no cost above maximum prices', () => {
    const story = deliver();
    story.invoice([{ kind: 'GOODS', minor: 30_450_00 }]);
    story.does(domain.AbsorbExcessCost, { asLoss: true }, secondTreasurer);
    sellAfter(story);
    expect(readBooks(story)).toEqual({ writtenOff: 150, fees: 100 });
  });

  it.each([
    [27_000, { writtenOff: 0, fees: 10 }],
    [28_500, { writtenOff: 0, fees: 5 }],
  ])('leaves no write-off below zero if the invoice is corrected to %d', (amount, figures) => {
    const story = deliver();
    const corrects = story.invoice([{ kind: 'GOODS', minor: 30_000_00 }], 'A-1');
    const lowering = story.does(domain.CorrectCommitment, { enterpriseId, quantity: kg(99), evidence: paper });
    const confirmPaper = domain.bulkPurchase.commands.find(({ type }) => type === 'ConfirmBulkPurchaseWord')!;
    story.does(confirmPaper, { wordId: idIn(lowering, 'wordId'), enterpriseId }, treasurer);
    sellAfter(story);
    expect(readBooks(story)).toEqual({ writtenOff: 0, fees: 0 });
    const lines = [{ kind: 'GOODS' as const, amount: etb(amount) }];
    story.does(domain.RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper, corrects }, treasurer);
    const invoiceId = story.purchase.invoices.findKey(({ approval }) => approval === 'AWAITED');
    if (invoiceId) story.does(domain.ApproveInvoice, { invoiceId }, secondTreasurer);
    expect(readBooks(story)).toEqual(figures);
  });
});

it('A sale from the shelf takes back no loss that release 0.6 posted', () => {
  const story = buy(juice, 10);
  const action = { kind: 'orderRound', id: story.round.roundId } as const;
  const loss = { party, action, itemId: 'billing_1_loss', amount: etb(30), against: 'action', to: 'loss' };
  const postTransfer = domain.allCommands.find(({ type }) => type === 'PostTransfer')!;
  story.does(postTransfer, loss, systemActor);
  expect(sell(story, '1', '6').balance('loss')).toBe(30_00);
});
