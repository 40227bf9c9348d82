import { instant, type Instant } from '@jointly/kernel';
import { findMemberInvoice } from '../../invoices/content';
import { AssetStory, custodian, Disputes, etb, hourlyTariff, idIn, january } from '../../testing';
import { memberId, price, tomorrow } from '../../testing';
import { RecordPastUse, SetTariff, WithdrawUse } from './commands';

const hirer = memberId(1);
const lender = memberId(2);
const monthly = { isInvoicedMonthly: true };
const february = (day: number, time = '08:00') => instant(`2026-02-${String(day).padStart(2, '0')}T${time}:00Z`);
const listInvoices = ({ events }: AssetStory) => events.flatMap((event) => findMemberInvoice(event) ?? []);
const listTotals = (story: AssetStory) => listInvoices(story).map(({ total }) => total.minor / 100);

const correctTo = (amount: string) => (story: AssetStory) => {
  const { tariffId: corrects, taxRate } = story.asset.tariffs.first()!;
  story.does(SetTariff, { ...hourlyTariff, member: price(amount), ...(taxRate && { taxRate }), corrects });
  story.at(story.world.now);
};

const withdraw = (story: AssetStory, bookingId: string) =>
  story.does(WithdrawUse, { ...story.naming(bookingId), reason: 'It never happened.' }, custodian);

describe('Uses that are entered after their month', () => {
  const enter = (story: AssetStory, at: (day: number, time: string) => Instant, day: number) => {
    const use = { enterpriseId: hirer, startsAt: at(day, '06:00'), endsAt: at(day, '07:00') };
    return idIn(story.does(RecordPastUse, use, custodian), 'bookingId');
  };
  const inFebruary = () => new AssetStory({ rules: monthly }).at(february(3));

  it('share one invoice at the end of that day, while a use of this month waits', () => {
    const story = inFebruary();
    enter(story, february, 2);
    enter(story, january, 10);
    enter(story.wait(3), january, 20);
    expect(listTotals(story.wait(3))).toEqual([]);
    expect(listInvoices(story.at(february(4)))).toMatchObject([
      { total: etb(400), deliveredAt: '2026-01-31T20:59:59.999Z' },
    ]);
    expect(listTotals(story.wait(28 * 24))).toEqual([400, 200]);
  });

  it('can be corrected or withdrawn on that day without a credit note', () => {
    const story = inFebruary();
    enter(story, january, 10);
    withdraw(story, enter(story, january, 20));
    correctTo('150')(story);
    expect(listTotals(story.at(february(4)))).toEqual([150]);
    expect(listTotals(story.wait(28 * 24))).toEqual([150]);
  });

  it('don’t hold back the credit note for another use', () => {
    const story = new AssetStory({ rules: monthly });
    const invoicedUse = story.uses(1, tomorrow(8), tomorrow(10));
    enter(story.at(february(3)), january, 20);
    withdraw(story, invoicedUse);
    expect(listTotals(story.wait(1))).toEqual([400, -400]);
  });

  it('are invoiced on that day too if only their return was recorded late', () => {
    const story = new AssetStory({ rules: monthly }).at(january(30, '06:00'));
    const bookingId = story.book(1, january(30, '08:00'), january(30, '10:00'));
    story.handsOver(bookingId, january(30, '08:00')).at(february(3)).takesBack(bookingId, january(30, '10:00'));
    expect(listTotals(story.at(february(4)))).toEqual([400]);
  });
});

it('A raised use gets an invoice for the difference at once, which names the monthly invoice', () => {
  const story = new AssetStory({ rules: monthly });
  story.uses(1, tomorrow(8), tomorrow(10));
  correctTo('250')(story.at(february(3)));
  const [invoice, increase] = listInvoices(story);
  expect(increase).toMatchObject({ corrects: invoice?.billingId, total: etb(100) });
});

describe.each([
  ['the group', {}],
  ['a member', { owner: { kind: 'ENTERPRISE', enterpriseId: lender } as const }],
])('On a machine of %s, a use on a monthly invoice is one debt, as a use that is charged by itself is', (_, owner) => {
  const findFirstDebt = (story: AssetStory) => Object.keys(story.openOn(hirer))[0];
  const steps = {
    raised: correctTo('90'),
    lowered: correctTo('15'),
    restored: correctTo('50'),
    reduced(story: AssetStory) {
      const lineId = findFirstDebt(story);
      if (!lineId) return;
      const disputes = new Disputes(story);
      const { action } = story.account(hirer).items.get(lineId)!;
      disputes.decides(disputes.opens({ enterpriseId: hirer, lineId, action: action! }), { amount: etb(12) });
    },
    'written off'(story: AssetStory) {
      const debtId = findFirstDebt(story.wait(100 * 24));
      if (debtId) story.writeOff(hirer, debtId);
    },
  };
  const names = Object.keys(steps) as (keyof typeof steps)[];
  const histories = names
    .flatMap((first) => names.flatMap((second) => names.map((third) => [first, second, third])))
    .filter((history) => new Set(history).size === 3 && history[0] !== 'restored');
  const readBooks = (story: AssetStory) => [
    ...[hirer, lender].map((id) => story.owes(id)),
    ...[/^use:/, 'tax', 'loss', 'reserve'].map((account) => story.balance(account)),
  ];

  it.each(histories)('if it is %s, %s, %s, and then withdrawn', (...history) => {
    const terms = { association: { salesTax: '0.2' }, tariff: { member: price('50'), taxRate: '0.2' }, ...owner };
    const stories = [monthly, {}].map(
      (rules) => new AssetStory({ ...terms, rules: { ...rules, associationFee: '0.1' } }),
    );
    const bookingIds = stories.map((story) => story.uses(1, tomorrow(8), tomorrow(10)));
    for (const story of stories) story.at(february(3));
    for (const name of history) {
      stories.forEach(steps[name]);
      expect([name, readBooks(stories[0]!)]).toEqual([name, readBooks(stories[1]!)]);
    }
    withdraw(stories[0]!, bookingIds[0]!);
    expect(readBooks(stories[0]!.wait(1))).toEqual([0, 0, 0, 0, 0, 0]);
  });
});
