import * as domain from '@jointly/domain';
import {
  article,
  billAccepting,
  committee,
  Disputes,
  etb,
  lastExtraCode,
  memberId,
  paper,
} from '@jointly/domain/testing';
import { price, PurchaseStory, RoundStory, supplierId, takeExtra, treasurer } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { lookAt } from '../testing/look-at';

const first = memberId(1);
const flour = article('FLOUR', '10', { priceAlone: price('15') });
const caseOfFlour = { ...flour, caseSize: '10' };
const fee = { purchaseFee: '0.05' };

const resultsOf = (story: RoundStory | PurchaseStory, scope = {}, times = {}) =>
  lookAt(story, async ({ results }) => addUpResults(await results.lines(scope, times), 'ETB'));

const billRound = (goods: domain.Article, quantity: number, rules = {}) =>
  new RoundStory({ rules })
    .agreed([goods], { fillFrom: '0.5' })
    .opened()
    .closedWith({ [goods.code]: quantity })
    .ordered()
    .received()
    .billed();

function openShelf(story: RoundStory): RoundStory {
  story.opened().closedWith().does(domain.SkipRoundOrder, {});
  return story;
}

function sellFromShelf(story: RoundStory, goods: object): RoundStory {
  expect(takeExtra(openShelf(story), first, { name: 'Flour', unit: 'bag', ...goods }).refusal).toBeUndefined();
  expect(billAccepting(story).refusal).toBeUndefined();
  return story;
}

function lowerBill(story: RoundStory, amount: number, reason = 'NOT_AS_AGREED'): RoundStory {
  const disputes = new Disputes(story);
  const [lineId = ''] = Object.keys(story.openOn(first));
  const action = { kind: 'orderRound', id: story.named.roundId } as const;
  disputes.decides(disputes.opens({ enterpriseId: first, lineId, action }, { reason }), { amount: etb(amount) });
  return story;
}

/** Two members buy ten units at 20, or 25 alone. */
function billPurchase(rules: object, taxRate: string): PurchaseStory {
  const terms = { minimumQuantity: { value: '1', unit: 'kg' } } as never;
  const story = new PurchaseStory({ rules, terms, wants: ['6', '4'], tiers: [{ from: '1', unitPrice: price('20') }] });
  const offerId = story
    .close()
    .baseline([{ from: '0', unitPrice: price('25') }])
    .offer();
  story.does(domain.AwardDirectly, { offerId, reason: 'It is the only offer.' });
  story.does(domain.ApproveAward, {}, committee);
  const invoice = {
    supplierId,
    number: '1',
    lines: [{ kind: 'GOODS' as const, amount: etb(200), taxRate }],
    evidence: paper,
  };
  story.order().deliver('10').does(domain.RecordInvoice, invoice, treasurer);
  return story;
}

describe.each([
  ['is not registered for tax', {}],
  ['is registered for tax', { salesTax: '0.19' }],
  ['takes a fee', fee],
])('An association that %s', (_title, rules) => {
  it('saves the difference of net prices in a purchase and in a round', async () => {
    const round = billRound(article('OIL', '20', { priceAlone: price('25'), taxRate: '0.19' }), 10, rules);
    for (const story of [round, billPurchase(rules, '0.19')])
      expect(await resultsOf(story)).toMatchObject({ saved: etb(50), uncompared: etb(38) });
  });
});

it('Version 3 of the formula counts a purchase’s tax as a cost, and no fee as a gain', async () => {
  expect(await resultsOf(billPurchase({}, '0.19'), {}, { version: 3 })).toMatchObject({ saved: etb(12) });
  expect(await resultsOf(billRound(flour, 10, fee), {}, { version: 3 })).toMatchObject({ saved: etb(45) });
});

describe('A fee', () => {
  it('moves savings from members to the association', async () => {
    expect(await resultsOf(billRound(flour, 10, fee))).toMatchObject({
      membersSaved: etb(45),
      borneByAssociation: etb(-5),
      saved: etb(50),
    });
  });

  it('creates no saving on goods without a shop price', async () => {
    expect(await resultsOf(billRound(article('SALT', '10'), 10, fee))).toMatchObject({
      saved: etb(0),
      uncounted: etb(5),
      uncompared: etb(100),
    });
  });
});

describe('Leftovers', () => {
  it('are a cost when they are bought', async () => {
    expect(await resultsOf(billRound(caseOfFlour, 6))).toMatchObject({ saved: etb(-10) });
  });

  it.each([
    ['5', 10, 0],
    ['10', 30, 0],
    ['14', 30, 16],
  ])('that a later round sells at %s are recovered up to their cost', async (amount, saved, uncounted) => {
    const story = sellFromShelf(billRound(caseOfFlour, 6), { quantity: '4', unitPrice: price(amount) });
    expect(await resultsOf(story)).toMatchObject({ saved: etb(saved), uncounted: etb(uncounted) });
    expect(await resultsOf(story, { action: story.named.roundId })).toMatchObject({ saved: etb(saved + 10) });
  });

  it('are recovered only once', async () => {
    const bags = { quantity: '3', unitPrice: price('10') };
    const story = sellFromShelf(sellFromShelf(billRound(caseOfFlour, 6), bags), bags);
    expect(await resultsOf(story)).toMatchObject({ saved: etb(30), uncounted: etb(20) });
  });

  it('are not recovered by an earlier sale', async () => {
    const story = sellFromShelf(billRound(caseOfFlour, 10), { unitPrice: price('40') });
    story.opened().closedWith({ FLOUR: 6 }).ordered().received().billed();
    expect(await resultsOf(story)).toMatchObject({ saved: etb(50 - 10) });
  });
});

describe('A deposit changes no saving', () => {
  function returnEmpties(story: RoundStory, code: string): void {
    const lines = [{ article: code, quantity: '2' }];
    story.opened().closedWith({ FLOUR: 2 }).ordered().received().invoice();
    story.does(domain.RecordRoundEmpties, { enterpriseId: first, lines, isFromEarlierRounds: true });
  }

  it('before or after the supplier has credited the crates that a member returned', async () => {
    const story = billRound({ ...flour, deposit: price('3') }, 2);
    returnEmpties(story, 'FLOUR');
    expect(await resultsOf(story.billed())).toMatchObject({ saved: etb(20) });
    const freeLines = [{ name: 'Crates', amount: etb(-6), taxRate: '0', borneBy: 'ASSOCIATION' as const }];
    story
      .opened()
      .closedWith({ FLOUR: 2 })
      .ordered()
      .received()
      .invoice({ freeLines, total: etb(20) });
    expect(await resultsOf(story.billed())).toMatchObject({ saved: etb(30) });
  });

  it('before or after a later invoice credits empties that came back by their deposit', async () => {
    const story = billRound(article('JAM', '10', { deposit: price('3') }), 2);
    story.does(domain.RecordRoundEmpties, { enterpriseId: first, byDeposit: { deposit: price('3'), quantity: 2 } });
    story.does(domain.BillRound, {}, treasurer);
    expect(await resultsOf(story)).toMatchObject({ saved: etb(0) });
    const freeLines = [{ name: 'Jars', amount: etb(-6), taxRate: '0', borneBy: 'ASSOCIATION' as const }];
    story.opened().closedWith({ JAM: 2 }).ordered().received();
    story.invoice({ freeLines, total: etb(20) });
    expect(await resultsOf(story.billed())).toMatchObject({ saved: etb(0) });
    expect([story.balance('loss'), story.balance('reserve')]).toEqual([0, 0]);
  });

  it('if the crates are the association’s own', async () => {
    const story = sellFromShelf(billRound(flour, 2), { name: 'Crate', quantity: '2', deposit: price('3') });
    expect(await resultsOf(story)).toMatchObject({ saved: etb(10) });
    returnEmpties(story, lastExtraCode(story));
    expect(billAccepting(story).refusal).toBeUndefined();
    expect(await resultsOf(story)).toMatchObject({ saved: etb(20), uncounted: etb(0) });
  });
});

it.each([
  ['NOT_AS_AGREED', 60, { membersSaved: etb(90), saved: etb(50) }],
  ['NOT_AS_AGREED', 0, { membersSaved: etb(150), saved: etb(50) }],
  ['NOT_OURS', 60, { membersSaved: etb(30), saved: etb(-10) }],
  ['NOT_OURS', 0, { membersSaved: etb(0), saved: etb(-100) }],
])('The reason %s decides what is saved if mediators lower a bill of 100 to %d', async (reason, amount, expected) => {
  const story = lowerBill(billRound(flour, 10), amount, reason);
  expect(await resultsOf(story)).toMatchObject(expected);
});

describe('Goods without a shop price give neither a saving nor a loss', () => {
  const salt = article('SALT', '10');

  it('if mediators take the fee off their bill', async () => {
    expect(await resultsOf(lowerBill(billRound(salt, 10, fee), 100))).toMatchObject({
      saved: etb(0),
      uncounted: etb(0),
    });
  });

  it('if the supplier gives the association a rebate', async () => {
    const story = new RoundStory().agreed([salt]).opened().closedWith({ SALT: 10 }).ordered().received();
    story.invoice({
      freeLines: [{ name: 'Rebate', amount: etb(-20), taxRate: '0', borneBy: 'ASSOCIATION' }],
      total: etb(80),
    });
    expect(await resultsOf(story.billed())).toMatchObject({ saved: etb(0), uncounted: etb(20) });
  });
});

it('A deposit that mediators waive is a loss, since the crate can still be returned for it', async () => {
  const story = sellFromShelf(new RoundStory().agreed([flour]), { name: 'Crate', deposit: price('6') });
  expect(await resultsOf(lowerBill(story, 0))).toMatchObject({ saved: etb(-6), uncompared: etb(0) });
});
