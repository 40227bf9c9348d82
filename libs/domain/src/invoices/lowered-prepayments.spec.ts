import { sumBy } from 'es-toolkit';
import { daysAfter } from '@jointly/kernel';
import { allItems } from '../accounts/state/items';
import { VoidInvoice } from '../kinds/bulk-purchase';
import { Disputes, etb, memberId, morning, PurchaseStory, secondTreasurer } from '../testing';
import { findMemberInvoice } from './content';

const first = memberId(1);

/** The terms state 7 % of tax. Mediators take 200 off the first member's prepayment before any invoice. */
function lowerPrepayment(taxRate = '0.07') {
  const terms = { taxRate, prepayment: { share: '0.5', dueAt: daysAfter(morning, 65) } };
  const story = new PurchaseStory({ wants: ['100', '200'], terms, rules: { salesTax: '0.07' } }).commit();
  const prepaid = story.owes(first) / 100;
  for (const id of story.members.slice(0, 2)) story.pay(id, story.owes(id));
  story.order().deliver('300');
  const disputes = new Disputes(story);
  const lineId = allItems(story.account(first).items)[0]!.itemId;
  const dispute = disputes.opens({ enterpriseId: first, lineId, action: { kind: 'bulkPurchase', id: story.id } });
  disputes.decides(dispute, { amount: etb(prepaid - 200) });
  const bill = (rate: string, kind: 'GOODS' | 'FREIGHT' = 'GOODS', minor = 27_000_00) =>
    story.invoice([{ kind, minor, taxRate: rate }], kind);
  const listTaxes = () =>
    story.world.log.filter(({ type }) => type === 'DecisionInvoiced').map((event) => findMemberInvoice(event)!.taxes);
  return { story, bill, listTaxes, lift: () => disputes.decides(dispute) };
}

const assumed = { rate: '0.07', net: -186_92, tax: -13_08 };

describe('The credit note for a prepayment that mediators lowered', () => {
  it.each(['0.07', '0.070'])('stays if the bill has the rate that it assumed, written as %s', (rate) => {
    const { bill, listTaxes } = lowerPrepayment(rate);
    bill(rate);
    expect(listTaxes()).toEqual([[{ ...assumed, rate }]]);
  });

  it('is cancelled and issued again, once, if the bill has another rate', () => {
    const { story, bill, listTaxes } = lowerPrepayment();
    bill('0.15');
    bill('0.15', 'FREIGHT', 300_00);
    expect(listTaxes()).toEqual([
      [assumed],
      [{ rate: '0.07', net: 186_92, tax: 13_08 }],
      [{ rate: '0.15', net: -173_91, tax: -26_09 }],
    ]);
    const numbers = story.world.log.filter(({ type }) => type === 'InvoicesNumbered').map(({ data }) => data['first']);
    expect([story.balance('loss'), numbers, story.world.startOver()]).toEqual([173_91, [1, 2, 4, 5, 6], []]);
  });

  it.each(['before', 'after'])('leaves no tax behind if the decision is lifted %s the bill', (when) => {
    const { story, bill, listTaxes, lift } = lowerPrepayment();
    if (when === 'before') lift();
    bill('0.15');
    if (when === 'after') lift();
    expect(listTaxes()).toHaveLength(when === 'before' ? 2 : 4);
    expect([sumBy(listTaxes().flat(), ({ tax }) => tax), story.balance('loss')]).toEqual([0, 0]);
  });
});

describe('What mediators took off a prepayment', () => {
  /** Enters the supplier's papers in this order. The first member's share is 9,630 for goods and 115 for freight. */
  function enter(papers: string) {
    const { story, listTaxes } = lowerPrepayment();
    const lines = {
      goods: { kind: 'GOODS', minor: 27_000_00, taxRate: '0.07' },
      freight: { kind: 'FREIGHT', minor: 300_00, taxRate: '0.15' },
    } as const;
    const ids = { goods: '', freight: '' };
    for (const [index, paper] of papers.split(', ').entries()) {
      const [verb, name] = paper.split(' ') as [string, keyof typeof lines];
      if (verb === 'bill') ids[name] = story.invoice([lines[name]], `A-${index}`);
      else if (verb === 'credit') story.invoice([lines[name]], `C-${index}`, { credits: ids[name] });
      else story.does(VoidInvoice, { invoiceId: ids[name], reason: 'It is wrong.' }, secondTreasurer);
    }
    return { owed: story.owes(first), tax: sumBy(listTaxes().flat(), ({ tax }) => tax), loss: story.balance('loss') };
  }

  it.each([
    'bill goods',
    'bill freight, void freight, bill goods',
    'bill freight, credit freight, bill goods',
    'bill freight, bill goods, void freight',
    'bill freight, bill goods, credit freight',
    'bill goods, bill freight, void freight',
    'bill freight, void freight, bill goods, void goods, bill goods',
    'bill freight, bill goods, void goods, void freight, bill goods',
  ])('stays whole if only the goods are billed in the end: %s', (papers) => {
    expect(enter(papers)).toEqual({ owed: 4_680_00, tax: -13_08, loss: 186_92 });
  });

  it('is gone once nothing is billed, so the member gets back just what it paid', () => {
    const papers = 'bill freight, bill goods, void freight, void goods';
    expect(enter(papers)).toEqual({ owed: -4_750_00, tax: 0, loss: 0 });
  });
});
