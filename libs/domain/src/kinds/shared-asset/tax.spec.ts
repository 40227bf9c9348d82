import { findMemberInvoice } from '../../invoices/content';
import { AssetStory, custodian, Disputes, etb, hourlyTariff, idIn, memberId, price, tomorrow } from '../../testing';
import type { AssetSetting } from '../../testing/asset-story';
import { RecordAssetCost, SetTariff, VoidAssetCost, WithdrawUse } from './commands';

const hirer = memberId(1);
const lender = memberId(2);
const tariff = { ...hourlyTariff, member: price('50'), taxRate: '0.2' };
const registered = (setting: AssetSetting = {}) =>
  new AssetStory({ association: { salesTax: '0.2' }, tariff, ...setting });
const hireForTwoHours = (story: AssetStory) => story.uses(1, tomorrow(8), tomorrow(10));
const nextMonth = tomorrow(31 * 24);
const listInvoices = ({ events }: AssetStory) => events.flatMap((event) => findMemberInvoice(event) ?? []);
const taxOwed = (story: AssetStory) => 0 - story.balance('tax');

describe.each([
  ['one by one', {}],
  ['monthly', { isInvoicedMonthly: true }],
])('Uses that are billed %s', (_how, rules) => {
  it('cost 120 for a price of 100, and the group owes the 20', () => {
    const story = registered({ rules });
    const bookingId = hireForTwoHours(story);
    expect(story.booking(bookingId)?.expectedCharge).toEqual(etb(120));
    story.at(nextMonth);
    expect([story.owes(hirer), taxOwed(story), story.balance(/^use:/)]).toEqual([120_00, 20_00, -100_00]);
    expect(listInvoices(story)).toMatchObject([
      { lines: [{ minor: 100_00, taxRate: '0.2' }], taxes: [{ net: 100_00, tax: 20_00 }] },
    ]);
  });

  it('bear tax only on the group’s fee if a member owns the machine', () => {
    const story = registered({
      owner: { kind: 'ENTERPRISE', enterpriseId: lender },
      rules: { ...rules, associationFee: '0.1' },
    });
    hireForTwoHours(story);
    story.at(nextMonth);
    expect([story.owes(hirer), story.owes(lender), taxOwed(story), story.balance('reserve')]).toEqual([
      102_00, -90_00, 2_00, -10_00,
    ]);
    expect(listInvoices(story)[0]?.lines).toMatchObject([
      { minor: 90_00 },
      { kind: 'FEE', minor: 10_00, taxRate: '0.2' },
    ]);
  });

  const terms = [
    ['50', '0'],
    ['50', '0.2'],
    ['60', '0'],
    ['20', '0.07'],
  ] as const;
  const corrections = terms.flatMap((wrong) =>
    terms.filter((right) => right !== wrong).map((right) => [...wrong, ...right] as const),
  );

  it.each(corrections)(
    'end right if %s at %s is corrected to %s at %s, and at zero if withdrawn',
    (wrongPrice, wrongRate, rightPrice, taxRate) => {
      const story = registered({ rules, tariff: { member: price(wrongPrice), taxRate: wrongRate } });
      const bookingId = hireForTwoHours(story);
      const corrects = story.at(nextMonth).asset.tariffs.first()?.tariffId ?? '';
      story.does(SetTariff, { ...tariff, member: price(rightPrice), taxRate, corrects });
      const tax = Math.round(Number(rightPrice) * 200 * Number(taxRate));
      story.wait(31 * 24);
      expect([story.owes(hirer), taxOwed(story)]).toEqual([Number(rightPrice) * 200 + tax, tax]);
      story.does(WithdrawUse, { ...story.naming(bookingId), reason: 'It never happened.' }, custodian);
      story.wait(31 * 24);
      expect([story.owes(hirer), taxOwed(story), story.balance(/^use:/)]).toEqual([0, 0, 0]);
    },
  );
});

describe('A single use with tax is one debt, as a use without tax is', () => {
  const correctTo = (amount: string) => (story: AssetStory) => {
    const { tariffId: corrects, taxRate } = story.asset.tariffs.first()!;
    story.does(SetTariff, {
      ...tariff,
      taxRate: taxRate!,
      member: price(String(Number(amount) / (1 + Number(taxRate)))),
      corrects,
    });
  };
  const lowerTo = (birr: number) => (story: AssetStory) => {
    const disputes = new Disputes(story);
    const [lineId = ''] = Object.keys(story.openOn(hirer));
    const { action } = story.account(hirer).items.get(lineId)!;
    disputes.decides(disputes.opens({ enterpriseId: hirer, lineId, action: action! }), { amount: etb(birr) });
  };
  const writeOff = (story: AssetStory) =>
    story.at(tomorrow(100 * 24)).writeOff(hirer, Object.keys(story.openOn(hirer))[0]!);
  const steps = {
    raised: correctTo('90'),
    lowered: correctTo('15'),
    restored: correctTo('60'),
    halved: lowerTo(60),
    'written off': writeOff,
  };

  it.each<(keyof typeof steps)[]>([
    ['halved'],
    ['raised', 'halved'],
    ['halved', 'raised'],
    ['halved', 'lowered', 'restored'],
    ['written off', 'raised'],
    ['raised', 'written off'],
  ])('if it is %s, and then withdrawn', (...names) => {
    const [taxed, untaxed] = [
      { taxRate: '0.2', member: price('50') },
      { taxRate: '0', member: price('60') },
    ].map((terms) => registered({ tariff: terms }));
    const bookingIds = [taxed!, untaxed!].map(hireForTwoHours);
    for (const name of names) {
      for (const story of [taxed!, untaxed!]) steps[name](story);
      expect(taxed!.owes(hirer)).toBe(untaxed!.owes(hirer));
      expect([6 * taxOwed(taxed!), taxed!.balance('loss')]).toEqual([
        0 - untaxed!.balance(/^use:/),
        untaxed!.balance('loss'),
      ]);
    }
    taxed!.does(WithdrawUse, { ...taxed!.naming(bookingIds[0]!), reason: 'It never happened.' }, custodian);
    expect([taxed!.owes(hirer), taxOwed(taxed!), taxed!.balance(/^use:/), taxed!.balance('loss')]).toEqual([
      0, 0, 0, 0,
    ]);
  });
});

it('A tariff without a rate adds no tax and issues no single invoice, also in a registered group', () => {
  const story = registered({ tariff: {} });
  hireForTwoHours(story);
  expect([story.at(nextMonth).owes(hirer), taxOwed(story), listInvoices(story)]).toEqual([400_00, 0, []]);
});

it('A fee for staying away bears no tax', () => {
  const story = registered();
  story.book(1, tomorrow(8), tomorrow(10));
  expect([story.at(nextMonth).owes(hirer), taxOwed(story)]).toEqual([100_00, 0]);
});

it('A higher rate needs notice, as a higher price does', () => {
  const story = registered();
  story.book(1, tomorrow(8), tomorrow(10));
  expect(story.tries(SetTariff, { ...tariff, taxRate: '0.21' }).refusal?.code).toBe('TARIFF_NEEDS_NOTICE');
});

const repair = { category: 'MAINTENANCE', variable: false, amount: etb(120), reclaimedTax: etb(20) } as const;

it('The tax in a repair is reclaimed and is no cost, until the repair is voided', () => {
  const story = registered({ until: 'REGISTERED' });
  const costId = idIn(story.does(RecordAssetCost, repair), 'costId');
  expect([story.balance(/^cost:/), taxOwed(story)]).toEqual([100_00, -20_00]);
  story.does(VoidAssetCost, { costId, reason: 'It was entered twice.' });
  expect([story.balance(/^cost:/), taxOwed(story)]).toEqual([0, 0]);
});

it('A group that is not registered neither adds nor reclaims tax', () => {
  const story = new AssetStory();
  expect(story.tries(SetTariff, tariff).refusal?.field).toBe('taxRate');
  expect(story.tries(RecordAssetCost, repair).refusal?.field).toBe('reclaimedTax');
});
