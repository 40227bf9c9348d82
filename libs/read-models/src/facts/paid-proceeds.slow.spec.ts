import { RecordSaleCost, ShareSaleProceeds } from '@jointly/domain';
import { etb, exporter, idIn, memberId, price, RecordStory, SaleStory, treasurer } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { daysAfter } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

// Two members sell 600 and 400 kg for 2,600. Traders pay 1,600.
interface Terms {
  readonly taxPercent: number;
  readonly commission: number;
}

const rules = { salesTax: '0.1' };

function sellStepByStep({ taxPercent, commission }: Terms) {
  const story = new SaleStory(taxPercent ? { rules, terms: { taxRate: rules.salesTax } } : {}).contracts(600, 400);
  const lotId = story.sends(story.delivers(1, 600), story.delivers(2, 400));
  story.judges(lotId, 1000);
  if (commission) story.does(RecordSaleCost, { what: 'Fee', amount: etb(commission), borneBy: 'ALL' }, treasurer);
  story.ends();
  function share(amount?: number) {
    if (amount === undefined) return story.shares();
    const sharing = { saleId: story.id, partPayments: [{ lotId, amount: etb(amount) }] };
    return story.world.approved(story.world.ask(ShareSaleProceeds, sharing, treasurer));
  }
  return { story, share };
}

function recordSale({ taxPercent, commission }: Terms) {
  const story = new RecordStory({ rules }).records({
    kind: 'SALE',
    settlement: 'BILLED',
    amount: etb(2600),
    costs: undefined,
    tax: taxPercent ? etb(26 * taxPercent) : undefined,
    commission: commission ? etb(commission) : undefined,
    priceAlone: price('1.6'),
    rows: ['600', '400'].map((quantity, index) => ({ enterpriseId: memberId(index + 1), quantity })),
  });
  // A record has credited its members already.
  return { story, share: () => undefined };
}

/** The whole gain, and that of the first member as its own pages read it. */
const readGains = (story: SaleStory | RecordStory, version?: number) =>
  lookAt(story, async ({ results }) => {
    const lists = await Promise.all([{}, { enterprise: memberId(1) }].map((of) => results.lines(of, { version })));
    return lists.map((lines) => addUpResults(lines, 'ETB').saved.minor / 100);
  });

describe.each([
  ['step by step', sellStepByStep, 0],
  ['as a billed record', recordSale, 1000],
])('A sale %s', (_way, sell, gainOfVersion5) => {
  describe.each([
    { taxPercent: 0, commission: 0 },
    { taxPercent: 10, commission: 50 },
  ])('with $taxPercent % tax and a commission of $commission', (terms) => {
    const gainsOf = (total: number) => [total, ((total - terms.commission) * 6) / 10];

    function begin() {
      const { story, share } = sell(terms);
      const pay = (net: number) =>
        idIn(story.pay(exporter, net * (100 + terms.taxPercent), { direction: 'IN' }), 'itemId');
      return { story, share, pay };
    }

    it('gains by each payment above the traders’ price, until that is reversed', async () => {
      const { story, share, pay } = begin();
      expect(await readGains(story)).toEqual([0, 0]);
      const firstPayment = pay(1500);
      share(1500);
      expect(await readGains(story)).toEqual([0, 0]);
      pay(1090);
      share(2590);
      expect(await readGains(story)).toEqual(gainsOf(990));
      expect((await readGains(story, 5))[0]).toBe(gainOfVersion5);
      const lastPayment = pay(10);
      share();
      expect(await readGains(story)).toEqual(gainsOf(1000));
      story.reverse(exporter, lastPayment);
      expect(await readGains(story)).toEqual(gainsOf(990));
      story.reverse(exporter, firstPayment);
      expect(await readGains(story)).toEqual([0, 0]);
    });

    it('loses a rest that is written off once, with its tax', async () => {
      const { story, share, pay } = begin();
      pay(2590);
      share(2590);
      story.world.now = daysAfter(story.world.now, 200);
      story.writeOff(exporter, Object.keys(story.openOn(exporter))[0]!);
      const gain = 990 - terms.taxPercent / 10;
      expect((await readGains(story))[0]).toBe(gain);
      share();
      expect(await readGains(story)).toEqual([gain, gainsOf(1000)[1]]);
    });
  });
});
