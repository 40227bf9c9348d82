import { instant, type Instant } from '@jointly/kernel';
import { findMemberInvoice } from '../../invoices/content';
import { AssetStory, custodian, Disputes, etb, hourlyTariff, idIn, january } from '../../testing';
import { isLongRun, memberId, price, tomorrow } from '../../testing';
import { RecordPastUse, SetTariff, WithdrawUse } from './commands';

const hirer = memberId(1);
const lender = memberId(2);
const monthly = { isInvoicedMonthly: true };
const february = (day: number, time = '08:00') => instant(`2026-02-${String(day).padStart(2, '0')}T${time}:00Z`);
const listInvoices = ({ events }: AssetStory) => events.flatMap((event) => findMemberInvoice(event) ?? []);
const listTotals = (story: AssetStory) => listInvoices(story).map(({ total }) => total.minor / 100);

const correctTo = (amount: string, newRate?: string) => (story: AssetStory) => {
  const { tariffId: corrects, taxRate: formerRate } = story.asset.tariffs.last()!;
  const taxRate = newRate ?? formerRate;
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

  it('are listed by their times, and are due at the end of a day although the clocks change', () => {
    const story = new AssetStory({ rules: monthly, timeZone: 'Europe/London' }).at(instant('2026-03-20T08:00:00Z'));
    for (const day of [20, 10]) enter(story, january, day);
    expect(listInvoices(story.wait(24))).toMatchObject([
      {
        lines: [{ name: '2026-01-10 06:00–07:00' }, { name: '2026-01-20 06:00–07:00' }],
        dueAt: expect.stringContaining('T22:59:59.999Z'),
      },
    ]);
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

  function returnLate(reviewDays: number) {
    const story = new AssetStory({ rules: { ...monthly, reviewDays } }).at(january(30, '06:00'));
    const bookingId = story.book(1, january(30, '08:00'), january(30, '10:00'));
    return story.handsOver(bookingId, january(30, '08:00')).at(february(3)).takesBack(bookingId, january(30, '10:00'));
  }

  it.each([0, 3])('are invoiced on that day too if their return is recorded after %i days of review', (reviewDays) => {
    expect(listTotals(returnLate(reviewDays).at(february(4)))).toEqual([400]);
  });

  it('go on the invoice of the month in which their days of review end, if those are still running', () => {
    const story = returnLate(7);
    expect(listTotals(story.at(february(27)))).toEqual([]);
    expect(listTotals(story.wait(2 * 24))).toEqual([400]);
  });
});

describe('A use that is raised after its monthly invoice', () => {
  function raised() {
    const story = new AssetStory({ rules: monthly });
    const bookingId = story.uses(1, tomorrow(8), tomorrow(10));
    correctTo('250')(story.at(february(3)));
    return { story, bookingId };
  }

  it('gets an invoice for the difference at once', () => {
    expect(listTotals(raised().story)).toEqual([400, 100]);
  });

  it('is credited on the invoices that charged it, the latest first', () => {
    const { story, bookingId } = raised();
    correctTo('230')(story);
    withdraw(story, bookingId);
    const [invoice, increase, ...creditNotes] = listInvoices(story.wait(1));
    expect(creditNotes).toMatchObject([
      { corrects: increase?.billingId, total: etb(-40) },
      { corrects: increase?.billingId, total: etb(-60) },
      { corrects: invoice?.billingId, total: etb(-400) },
    ]);
  });
});

/** Finds the first or the last of the hirer's open debts. One that mediators have reduced can't be disputed again. */
const findDebt = (story: AssetStory, index: number, above = 0) =>
  Object.entries(story.openOn(hirer))
    .filter(([, minor]) => minor > above)
    .at(index)?.[0];

const reduce = (index: number) => (story: AssetStory) => {
  const lineId = findDebt(story, index, 3_00);
  if (!lineId) return;
  const disputes = new Disputes(story);
  const { action } = story.account(hirer).items.get(lineId)!;
  disputes.decides(disputes.opens({ enterpriseId: hirer, lineId, action: action! }), { amount: etb(3) });
};

const writeOff = (index: number) => (story: AssetStory) => {
  const debtId = findDebt(story.wait(100 * 24), index);
  if (debtId) story.writeOff(hirer, debtId);
};

it.each([
  ['reduced by mediators', reduce(-1), 3_00],
  ['written off', writeOff(-1), 0],
])('Withdrawing a use refunds all of it, although the increase of another was %s', (_how, giveUp, stillOwed) => {
  const story = new AssetStory({ rules: monthly });
  const paidUse = story.uses(1, tomorrow(8), tomorrow(10));
  story.at(january(10, '08:00')).does(SetTariff, { ...hourlyTariff, member: price('100') });
  story.uses(1, january(12, '08:00'), january(12, '10:00'));
  story.at(february(3)).pay(hirer, 600_00);
  correctTo('250')(story);
  giveUp(story);
  withdraw(story, paidUse);
  expect(story.wait(1).owes(hirer)).toBe(stillOwed - 400_00);
});

/** Keeps the histories in which a step follows another for the first time. */
function keepNewSequels<Step extends string>(histories: readonly Step[][]): Step[][] {
  const seen = new Set<string>();
  return histories.filter(([first, second, third]) => {
    const { size } = seen;
    seen.add(`${first}, ${second}`).add(`${second}, ${third}`);
    return seen.size > size;
  });
}

describe.each([
  ['the group', {}],
  ['a member', { owner: { kind: 'ENTERPRISE', enterpriseId: lender } as const }],
])('An unpaid use of a machine of %s on a monthly invoice', (_whose, owner) => {
  function invoiced(taxRate = '0.2', rules: object = monthly) {
    const terms = { association: { salesTax: '0.2' }, tariff: { member: price('50'), taxRate }, ...owner };
    const story = new AssetStory({ ...terms, rules: { ...rules, associationFee: '0.1' } });
    const bookingId = story.uses(1, tomorrow(8), tomorrow(10));
    return { story: story.at(february(3)), bookingId };
  }
  const steps = {
    raised: correctTo('90'),
    'raised at another rate': correctTo('120', '0.07'),
    lowered: correctTo('15'),
    reduced: reduce(0),
    'reduced on its last invoice': reduce(-1),
    'written off': writeOff(0),
    'written off on its last invoice': writeOff(-1),
  };
  const names = Object.keys(steps) as (keyof typeof steps)[];
  const histories = names
    .flatMap((first) => names.flatMap((second) => names.map((third) => [first, second, third])))
    .filter((history) => new Set(history).size === 3 && history.slice(0, 2).some((name) => name.startsWith('raised')));

  it('leaves nothing in the books once it is withdrawn, whatever happened before', () => {
    const leftOver = (isLongRun ? histories : keepNewSequels(histories)).flatMap((history) => {
      const { story, bookingId } = invoiced();
      for (const name of history) steps[name](story);
      withdraw(story, bookingId);
      story.wait(1);
      const accounts = [/^use:/, 'tax', 'loss', 'reserve'].map((account) => story.balance(account));
      const balances = [story.owes(hirer), story.owes(lender), ...accounts];
      return balances.some(Boolean) ? `${history.join(', ')}: ${balances.join(' ')}` : [];
    });
    expect(leftOver).toEqual([]);
  });

  it.each(['15', '50', '90'])('is reduced at the right rate after a correction to %s at 7 percent', (amount) => {
    const { story } = invoiced();
    correctTo(amount, '0.07')(story);
    reduce(0)(story);
    const decisions = story.world.log.filter(({ type }) => type === 'DecisionInvoiced');
    expect(decisions.map((event) => findMemberInvoice(event)?.taxes)).toMatchObject([[{ rate: '0.07' }]]);
  });

  it.each([
    ['0.2', '120', '0.07'],
    ['0.2', '60', '0.07'],
    ['0.07', '60', '0.2'],
    ['0', '120', '0.2'],
    ['0.2', '120', '0'],
    ['0.2', '120', '0.2'],
  ])('loses as much tax as a single bill if its increase is disputed: from %s to %s at %s', (former, amount, rate) => {
    const [onInvoices, onSingleBill] = [monthly, {}].map((rules) => {
      const { story } = invoiced(former, rules);
      correctTo(amount, rate)(story);
      const lineId = findDebt(story, -1)!;
      const disputes = new Disputes(story);
      const { action } = story.account(hirer).items.get(lineId)!;
      const dispute = disputes.opens({ enterpriseId: hirer, lineId, action: action! });
      disputes.decides(dispute, { amount: etb(story.openOn(hirer)[lineId]! / 100 - 5) });
      return [story.owes(hirer), story.balance('tax'), story.balance('loss')];
    });
    expect(onInvoices).toEqual(onSingleBill);
  });
});
