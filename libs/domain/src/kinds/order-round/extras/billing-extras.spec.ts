import * as rounds from '..';
import { article, billAccepting, coordinator, etb, honey, lastExtraCode, memberId } from '../../../testing';
import { price, RoundStory, takeExtra, treasurer } from '../../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const chala = memberId(3);
const milk = article('MILK', '10', { priceAlone: price('15'), deposit: price('1') });
const crate = { name: 'Crate', unit: 'crate', deposit: price('3') };

/** Ama and Bekele order 6 and 4 bottles. Freight is 10.00, and the fee 10 %. */
function received(arrived = 10) {
  const story = new RoundStory({ rules: { purchaseFee: '0.1', salesTax: '0.2' } });
  story.agreed([milk], { freight: etb(10) }).opened();
  return story.closedWith({ MILK: 6 }, { MILK: 4 }).ordered().received({ MILK: arrived });
}

const sumsOf = ({ round }: RoundStory, member = ama) => round.bills.get(member)?.sums;

describe('Goods from the association’s own shelf', () => {
  it('are billed with fee and tax, and change no freight and no saving', () => {
    const plain = received().billed();
    const story = received();
    takeExtra(story, ama, honey);
    takeExtra(story, chala, { ...honey, quantity: '2' });
    story.invoice();
    billAccepting(story);
    expect(sumsOf(story, chala)).toMatchObject({ goods: 20_00, freight: 0, fee: 2_00, tax: 2_40, covered: 0 });
    expect(sumsOf(story, bekele)).toEqual(sumsOf(plain, bekele));
    expect(sumsOf(story)).toMatchObject({ goods: 70_00, freight: 6_00, saving: sumsOf(plain)?.saving });
    expect([story.round.extras?.size, story.round.billing?.borne]).toEqual([1, etb(-30)]);
  });

  it('are refused on the supplier’s receipt and invoice', () => {
    const story = received();
    takeExtra(story, chala, honey);
    expect(rounds.plannedFor(story.received({ MILK: 5 }).round, ama, 'MILK')).toBe('3');
    const lines = [{ article: lastExtraCode(story), quantity: '1' }];
    expect(story.tries(rounds.RecordRoundReceipt, { lines }).refusal?.code).toBe('ARTICLE_NOT_LISTED');
    expect(story.invoice({ lines }).refusal?.code).toBe('ARTICLE_NOT_LISTED');
  });

  it('are billed in a round that ordered nothing', () => {
    const story = new RoundStory().agreed([milk], { minimumOrder: etb(100) }).opened();
    story.closedWith({ MILK: 1 }).does(rounds.SkipRoundOrder, {});
    expect(takeExtra(story, ama, { ...honey, source: 'DELIVERY' }).refusal?.code).toBe('ORDER_SKIPPED');
    takeExtra(story, bekele, honey);
    billAccepting(story);
    expect([story.owes(ama), story.owes(bekele), story.round.status]).toEqual([0, 11_00, 'BILLED']);
  });
});

describe('Goods that the supplier delivered although they are not on the price list', () => {
  it('are invoiced at the recorded price without needing approval, and bear a part of the freight', () => {
    const story = received(0);
    takeExtra(story, ama, { ...honey, source: 'DELIVERY', quantity: '3', received: '4' });
    takeExtra(story, ama, { ...crate, source: 'DELIVERY' });
    expect(story.invoice({ total: etb(57) }).events.at(-1)?.data['grounds']).toEqual([]);
    billAccepting(story);
    const kinds = story.round.bills.get(ama)?.lines.map(({ kind }) => kind);
    expect(kinds).toEqual(['GOODS', 'DEPOSIT', 'FREIGHT', 'FEE']);
    expect(sumsOf(story)).toMatchObject({ goods: 30_00, freight: 10_00, other: 3_00 });
    expect(story.round.billing?.borne).toEqual(etb(10));
  });

  it('make the supplier’s invoice need approval if the same person recorded both the goods and the invoice', () => {
    const story = received();
    story.grant(treasurer, 'INSPECTOR');
    takeExtra(story, ama, { ...honey, source: 'DELIVERY' }, treasurer);
    expect(story.invoice().events.at(-1)?.data['grounds']).toEqual(['SAME_RECORDER']);
  });
});

it('Leftovers sold at a lower price count as handed out from the original article, with its bottle deposit', () => {
  const story = received(12).billed();
  takeExtra(story, chala, { source: 'LEFTOVERS', basedOn: 'MILK', unitPrice: price('5'), quantity: '2' });
  expect(rounds.sumTakenQuantities(story.round).get('MILK')?.toFixed()).toBe('12');
  story.does(rounds.RecordRoundEmpties, { enterpriseId: chala, lines: [{ article: 'MILK', quantity: '1' }] });
  billAccepting(story);
  expect(sumsOf(story, chala)).toMatchObject({ goods: 10_00, freight: 0, other: 1_00 });
  expect(story.round.billing).toMatchObject({ members: [{ enterpriseId: chala }] });
});

it('Leftovers of an unlisted article that the supplier delivered can be sold at a lower price', () => {
  const story = received();
  takeExtra(story, ama, { ...honey, source: 'DELIVERY', received: '3', quantity: '1' });
  const basedOn = lastExtraCode(story);
  takeExtra(story, chala, { source: 'LEFTOVERS', basedOn, unitPrice: price('1'), quantity: '2' });
  expect(rounds.sumTakenQuantities(story.round).get(basedOn)?.toFixed()).toBe('3');
  billAccepting(story);
  expect(sumsOf(story, chala)).toMatchObject({ goods: 2_00, freight: 0 });
});

it('Empties come back in a later round, also after their article has left the list', () => {
  const story = received();
  takeExtra(story, ama, { ...crate, quantity: '2' });
  const code = lastExtraCode(story);
  billAccepting(story);
  story.agreed([article('RICE', '5')]).opened();
  story.closedWith({}, { RICE: 1 }).ordered().received();
  const returns = (crates: string) => {
    const lines = [
      { article: code, quantity: crates },
      { article: 'MILK', quantity: '6' },
    ];
    return story.tries(rounds.RecordRoundEmpties, { enterpriseId: ama, lines, isFromEarlierRounds: true }).refusal;
  };
  expect([returns('3')?.code, returns('2')]).toEqual(['MORE_EMPTIES_THAN_HELD', undefined]);
  billAccepting(story);
  expect(sumsOf(story)?.total).toBe(-12_00);
});

it.each([
  ['price', { unitPrice: price('5') }, 6_10],
  ['name', { name: 'Forest honey' }, 12_20],
])('A wrong %s of an extra article can be corrected after the billing', (_what, right, total) => {
  const story = received();
  takeExtra(story, chala, honey);
  billAccepting(story);
  story.does(rounds.RecordRoundExtra, { ...honey, ...right, corrects: lastExtraCode(story) }, coordinator);
  billAccepting(story);
  expect(story.round.bills.get(chala)?.lines.find(({ kind }) => kind === 'GOODS')?.name).toBe(
    { ...honey, ...right }.name,
  );
  expect(story.owes(chala)).toBe(total);
});
