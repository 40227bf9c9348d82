// Forms that send a whole object, or whose fields decide where money is booked, as a browser would send them.
import { h, type ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Input, MutationForm } from '../components';
import { splitIntoRequests } from './requests';
import { VisitContext } from '../visit';
import { PlanRevisionForm } from '../pages/programme/revise';
import { TariffFields } from '../pages/shared-asset/tariff';
import { noMore, shown, visitBy } from '../shown-pages.fixture';

const etb = (amount: string) => ({ amount, currency: 'ETB' });

/** What the form with these fields sends if nobody changes anything. */
function sent(html: string): Record<string, unknown> {
  const form = new FormData();
  for (const [, name, value] of html.matchAll(/<input[^>]*? name="([^"]+)"[^>]*? value="([^"]*)"/g))
    form.append(name!, value!.replaceAll('&quot;', '"').replaceAll('&amp;', '&'));
  for (const [, name, options] of html.matchAll(/<select name="([^"]+)"([^]*?)<\/select>/g))
    form.append(name!, /value="([^"]*)" selected/.exec(options!)?.[1] ?? '');
  return Object.fromEntries(splitIntoRequests(form)[0]!);
}

const rendered = (children: ComponentChildren) =>
  renderToString(h(VisitContext.Provider, { value: visitBy([]), children }));

it('The tariff form sends the meter basis, all prices, the minimum, both fees and the tax back unchanged', () => {
  const prices = { member: '2.5', nonMember: '4', minimumCharge: '30', noShowFee: '50', lateReleaseFee: '20' };
  const tariff = {
    basis: 'METER',
    taxRate: '0.2',
    ...Object.fromEntries(Object.entries(prices).map(([name, amount]) => [name, etb(amount)])),
  };
  const owner = { kind: 'ASSOCIATION' };
  const asset = { owner, currency: 'ETB', meterUnit: 'kWh', tariffs: [tariff], rules: { cutOffHours: 24 } };
  const amounts = Object.entries(prices).map(([name, amount]) => [`${name}.amount`, amount] as const);
  expect(
    sent(rendered(h(MutationForm, { mutation: 'setTariff' }, h(TariffFields, { asset: asset as never })))),
  ).toMatchObject({
    basis: 'METER',
    'taxRate.percent': '20%',
    ...Object.fromEntries(amounts),
  });
});

it('The form to revise a plan sends all its targets and linked joint actions back unchanged', () => {
  const target = (name: string, value: string) => ({ name, value, indicator: 'JOINT_ACTIONS', level: 'OUTPUT' });
  const activities = [{ name: 'Buy together', actions: [{ id: 'purchase_9', title: 'Seed' }] }];
  const plan = { targets: [target('Purchases', '4'), target('At best', '6')], activities, objectives: [] } as never;
  const form = h(PlanRevisionForm, {
    visit: visitBy([]),
    clusterId: 'cluster_1',
    plan,
    actions: [],
    people: [],
  });
  expect(sent(rendered(form))).toMatchObject({
    ...{ 'targets.0.name': 'Purchases', 'targets.22.name': 'At best', 'targets.22.indicator': 'JOINT_ACTIONS' },
    'activities.0.actionIds.0': 'purchase_9',
  });
});

it.each(['taxRate', 'depositTaxRate'])('The form for an article takes its %s as a percentage', (name) => {
  const field = h(Input, { name: `article.${name}`, value: '0.19' });
  const form = sent(rendered(h(MutationForm, { mutation: 'proposePriceChange' }, field)));
  expect(form[`article.${name}.percent`]).toBe('19%');
});

describe('The cash form', () => {
  const enterprises: Record<string, string[]> = { MEMBER: ['Mill'], FORMER: ['Debtor', 'Settled'], NONE: [] };
  const payer = (name: string) => ({ id: name, name, owed: { open: etb(name === 'Debtor' ? '70.00' : '0.00') } });
  const answer = ({ membership = 'MEMBER' }: { readonly membership?: string; readonly after?: unknown }) => ({
    enterprises: { nodes: enterprises[membership]!.map(payer), pageInfo: noMore },
  });
  const page = () => shown(visitBy(['TREASURER'], answer), 'money', 'cash');

  it('sends the payment through the account CASH', async () => {
    expect(sent(await page())).toMatchObject({ 'payments.0.through': 'CASH' });
  });

  it('offers a former member as long as it owes money', async () => {
    expect((await page()).split('</select>')[0]!.match(/(?<=<option[^>]*>)[^<]+/g)).toEqual([
      'Mill',
      'Debtor, owes 70.00',
    ]);
  });
});

it.each([
  [true, 'MOBILE'],
  [false, 'BANK'],
])(
  'A grant payment in an imported statement (mobile money: %s) is recorded in the account %s',
  async (isMessage, through) => {
    const items = [{ id: 'grant_1', party: null, action: { title: 'Fair' }, open: etb('500.00') }];
    const row = {
      day: '2026-02-01',
      text: 'Ministry',
      reference: 'Ministry',
      direction: 'IN',
      certainty: 'SURE',
      doubts: [],
      parts: [],
      recordedParts: [],
    };
    const none = { nodes: [], pageInfo: noMore };
    const bankRows = [{ ...row, amount: etb('500.00'), items }];
    const form = new FormData();
    form.set('text', isMessage ? 'You have received ETB 500 from Ministry on 2026-02-01' : '2026-02-01;Ministry;+500');
    const visit = visitBy(['TREASURER'], () => ({ bankRows, enterprises: none, suppliers: none }), { form });
    const html = await shown(visit, 'money', 'bank');
    expect(html).not.toContain('erased');
    expect(sent(html)).toMatchObject({ 'payments.0.through': through, 'payments.0.party.id': 'association' });
  },
);
