import * as fc from 'fast-check';
import { sumBy } from 'es-toolkit';
import { money, partId } from '@jointly/kernel';
import * as rounds from '.';
import { findMemberInvoice, sumWithTax } from '../../invoices/content';
import { RegisterSupplier } from '../../parties/supplier/commands';
import {
  article,
  coordinator,
  Disputes,
  etb,
  idIn,
  memberId,
  price,
  PurchaseStory,
  RoundStory,
  secondTreasurer,
  treasurer,
  type Answer,
} from '../../testing';
import { roundResults } from './results';

const ama = memberId(1);
const bekele = memberId(2);

const received = (list: rounds.Article[], baskets: Record<string, number>[], terms = {}, salesTax = '0.19') =>
  new RoundStory({ members: 2, rules: { salesTax } })
    .agreed(list, terms)
    .opened()
    .closedWith(...baskets)
    .ordered()
    .received();
const documentsIn = ({ world }: RoundStory | PurchaseStory) =>
  world.log.flatMap((event) => findMemberInvoice(event) ?? []).filter(({ enterpriseId }) => enterpriseId === ama);
const approve = (story: RoundStory, paper: Answer) =>
  story.tries(rounds.ApproveRoundInvoice, { invoiceId: idIn(paper, 'invoiceId') }, secondTreasurer);

describe('A driver’s bill that is typed as a free line before the supplier’s invoice', () => {
  function driven() {
    const story = received([article('RICE', '10')], [{ RICE: 8 }, { RICE: 4 }], { freight: etb(30) }, '0');
    const supplierId = idIn(story.world.ask(RegisterSupplier, { name: 'Driver' }, coordinator), 'supplierId');
    const freeLines = [{ name: 'Transport', amount: etb(30), taxRate: '0', borneBy: 'MEMBERS' as const }];
    story.invoice({ supplierId, number: 'D-1', freeLines, total: etb(30) });
    return story;
  }
  const owed = (story: RoundStory) => [ama, bekele].map((id) => story.owes(id) / 100);

  it('counts as the agreed freight, also when members are billed before the invoice', () => {
    const story = driven();
    story.does(rounds.BillRound, { isBeforeInvoice: true }, treasurer);
    expect(owed(story)).toEqual([100, 50]);
    expect(story.invoice({ total: etb(120) }).events[0]?.data['grounds']).toEqual([]);
    expect([owed(story.billed()), story.round.billing?.borne]).toEqual([[100, 50], etb(0)]);
  });

  it('makes a supplier’s invoice with freight wait for a second person', () => {
    const { data } = driven().invoice({ total: etb(150) }).events[0] ?? {};
    expect(data).toMatchObject({ freight: etb(30), grounds: ['ABOVE_AGREED'] });
  });
});

describe('The reduction of a member’s bill to its basket’s limit', () => {
  function invoicedAtOtherRate(salesTax: string) {
    const story = received([article('TEA', '50', { taxRate: '0.07' })], [{ TEA: 1 }], {}, salesTax);
    approve(story, story.invoice({ lines: [{ article: 'TEA', taxRate: '0.19' }], total: etb(59.5) }));
    return story.billed();
  }

  it('lowers the taxed amount', () => {
    const story = invoicedAtOtherRate('0.19');
    expect(documentsIn(story)).toMatchObject([{ taxes: [{ rate: '0.19', net: 44_96, tax: 8_54 }], total: etb(53.5) }]);
    expect([story.round.billing?.borne, story.balance('tax'), story.balance(/^action/)]).toEqual([etb(5.04), 96, 0]);
  });

  it('is a single amount if invoices state no tax', () => {
    expect(documentsIn(invoicedAtOtherRate('0'))).toMatchObject([{ taxes: [], total: etb(53.5) }]);
  });

  it('does not count as a saving if it only takes back tax that was passed on to the member', () => {
    const tea = article('TEA', '50', { priceAlone: price('60') });
    const story = received([tea], [{ TEA: 1 }], {}, '0');
    approve(story, story.invoice({ lines: [{ article: 'TEA', taxRate: '0.2' }], total: etb(60) }));
    const billed = story.billed().events.find(({ type }) => type === 'RoundMemberBilled');
    expect(roundResults.RoundMemberBilled?.(story.round, billed as never, story.round)).toMatchObject([
      { bill: 50_00, compared: 50_00 },
    ]);
  });

  it('leaves every line taxed and the total within a few cents of the limit, for any rates and surcharges', async () => {
    const rate = fc.constantFrom('0', '0.055', '0.07', '0.19');
    const cents = fc.integer({ min: 1, max: 9_999 });
    const property = fc.property(rate, rate, rate, cents, cents, (listed, invoiced, onCharge, goods, charge) => {
      const story = received([article('TEA', String(goods / 100), { taxRate: listed })], [{ TEA: 1 }]);
      const freeLines = [{ name: 'Ice', amount: money(charge, 'ETB'), taxRate: onCharge, borneBy: 'MEMBERS' as const }];
      const gross = sumWithTax([
        { minor: goods, taxRate: invoiced },
        { minor: charge, taxRate: onCharge },
      ]);
      const lines = [{ article: 'TEA', taxRate: invoiced }];
      approve(story, story.invoice({ lines, freeLines, total: money(gross, 'ETB') }));
      const [document] = documentsIn(story.billed());
      const most = sumWithTax([{ minor: goods, taxRate: listed }]);
      const net = sumBy(document?.taxes ?? [], (tax) => tax.net);
      expect(document?.lines.filter(({ taxRate }) => taxRate === undefined)).toEqual([]);
      expect([net <= goods, story.owes(ama) <= most]).toEqual([true, true]);
      expect(Math.min(goods - net, most - story.owes(ama))).toBeLessThan(3);
    });
    await fc.assert(property, { seed: 1, numRuns: 25 });
  });
});

describe('A mediator’s credit note', () => {
  const list = [article('OIL', '100', { taxRate: '0.1' }), article('BOX', '100', { taxRate: '0.2' })];
  function dispute(story: RoundStory) {
    const disputes = new Disputes(story);
    const lineId = partId('item', documentsIn(story).at(-1)?.billingId ?? '', ama);
    const action = { kind: 'orderRound', id: story.round.roundId } as const;
    const opened = disputes.opens({ enterpriseId: ama, lineId, action });
    return (birr: number) => disputes.decides(opened, { amount: etb(birr) });
  }

  it('states the tax, which the association no longer owes', () => {
    const story = received(list, [{ OIL: 1 }]).billed();
    dispute(story)(55);
    expect(documentsIn(story).at(-1)).toMatchObject({
      lines: [{ kind: 'DECISION', minor: -50_00, taxRate: '0.1' }],
      taxes: [{ rate: '0.1', net: -50_00, tax: -5_00 }],
    });
    expect(['tax', 'loss'].map((name) => story.balance(name))).toEqual([5_00, 50_00]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('is split among the tax rates of the invoice, and is reversed at the same rates', () => {
    const story = received(list, [{ OIL: 1, BOX: 1 }]).billed();
    const decide = dispute(story);
    decide(115);
    expect(
      documentsIn(story)
        .at(-1)
        ?.taxes.map(({ tax }) => tax),
    ).toEqual([-5_00, -10_00]);
    decide(230);
    expect(['tax', 'loss'].map((name) => story.balance(name))).toEqual([0, 0]);
  });

  it('uses the tax rate of a later invoice if that invoice is the disputed one', () => {
    const story = received(list, [{ OIL: 1 }, { BOX: 1 }]).billed();
    story.handedOut(bekele, { BOX: 0 }).handedOut(ama, { BOX: 1 }).billed();
    dispute(story)(60);
    expect(documentsIn(story).at(-1)?.taxes).toEqual([{ rate: '0.2', net: -50_00, tax: -10_00 }]);
  });

  it('states no tax where the invoice states none', () => {
    const story = received(list, [{ OIL: 1 }], {}, '0').billed();
    dispute(story)(55);
    expect([documentsIn(story).at(-1)?.taxes, story.balance('loss')]).toEqual([[], 55_00]);
  });

  it('states the tax if it credits a bill for a bulk purchase', () => {
    const terms = { buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL' as const };
    const story = new PurchaseStory({ wants: ['100', '200'], terms, rules: { salesTax: '0.1' } }).commit();
    story.order().deliver('300');
    story.invoice([{ kind: 'GOODS', minor: 300_00 }], 'A');
    const disputes = new Disputes(story);
    const lineId = partId('charge', documentsIn(story)[0]?.billingId ?? '', ama);
    const opened = disputes.opens({ enterpriseId: ama, lineId, action: { kind: 'bulkPurchase', id: story.id } });
    disputes.decides(opened, { amount: etb(55) });
    expect(documentsIn(story).at(-1)?.taxes).toEqual([{ rate: '0.1', net: -50_00, tax: -5_00 }]);
  });
});
