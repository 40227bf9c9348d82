import { noMore, shown, shownWithForms, visitBy, type Asked } from '../../shown-pages.fixture';
import { formatterFor } from '../../texts/formatter.fixture';

const kg = (value: string) => ({ value, unit: 'kg' });
const advance = { amount: '0.00', currency: 'ETB' };
const deliveryDueAt = '2026-04-01T00:00:00Z';
const sale = {
  ...{ id: 'sale_1', title: 'Cocoa', phase: 'COLLECTING', dueAt: '2026-04-01T00:00:00Z', currency: 'ETB' },
  ...{ item: { name: 'Cocoa', unit: 'kg' }, terms: { grades: ['fermented'], target: kg('500') } },
  ...{ promised: kg('500'), handedOver: kg('480'), gatePrices: [], offers: [], contract: null, lots: [], costs: [] },
  ...{
    parts: { nodes: [], pageInfo: noMore },
    proposals: [],
    rejectedPapers: [],
    viewerActions: [],
    dueSteps: [],
    shares: [],
    unsettledLots: [],
  },
};
const pageOf = (more: object, visit: object = {}, show = shown) => {
  const answer = () => ({ jointSale: { ...sale, ...more }, enterprises: { nodes: [], pageInfo: noMore } });
  return show(visitBy(['COORDINATOR'], answer, visit), 'sales', 'sale_1');
};

it('The delivery form prefills the quantity that a member has yet to deliver', async () => {
  const part = (id: string, delivered: string) => ({
    ...{ enterprise: { id, name: id }, isExcused: false, promised: [{ grade: 'fermented', quantity: kg('400') }] },
    deliveries: [{ id, grade: 'fermented', weighedAt: '2026-02-02T08:00:00Z', quantity: kg(delivered), advance }],
  });
  const page = await pageOf(
    {
      parts: { nodes: [part('waits', '10'), part('next', '150')], pageInfo: noMore },
      proposals: [{ enterprise: { id: 'waits' } }],
      contract: { deliveryDueAt, prices: [{ grade: 'fermented', unitPrice: { amount: '3', currency: 'ETB' } }] },
      viewerActions: [{ command: 'recordSaleDelivery', refusal: null }],
    },
    { who: { me: { roles: ['COORDINATOR'], enterprises: [] } } },
    shownWithForms,
  );
  expect(page).toMatch(/<option [^>]*selected[^>]*>next<[^]*value="250"/);
});

it('A delivery that is entered again fills the form for a new one, even if a recorded one is alike', async () => {
  const goods = { grade: 'fermented', weighedAt: '2026-02-02T08:00:00Z', quantity: kg('40') };
  const part = {
    enterprise: { id: 'mill', name: 'Mill' },
    promised: [],
    deliveries: [{ id: 'first', ...goods, advance }],
  };
  const values = new Map(Object.entries({ ...goods, saleId: 'sale_1', enterpriseId: 'mill', quantity: kg('48') }));
  const page = await pageOf(
    { parts: { nodes: [part], pageInfo: noMore }, viewerActions: [{ command: 'recordSaleDelivery', refusal: null }] },
    { draft: { mutation: 'recordSaleDelivery', values } },
  );
  expect(page).toMatch(/<h1>Record a member’s delivery<.*value="48"/);
});

it('The page of a sale lists a delivery that was entered from a paper slip and rejected, with the reason', async () => {
  const terms = [{ field: 'command', value: 'RecordSaleDelivery' }];
  const paper = { proposedAt: '2026-02-02T08:00:00Z', enterprise: { name: 'Mill' }, supplier: null, terms };
  const page = await pageOf({ rejectedPapers: [{ ...paper, reason: 'The slip says <b>48 kg.' }] });
  expect(page).toContain('Rejected entries');
  expect(page).toContain('Mill, delivered</span><small>February 2, The slip says &lt;b>48 kg.</small>');
});

it.each([
  ['SAME_PERSON', true],
  ['NOTHING_TO_SHARE', false],
])('The page of a joint sale says who can share the proceeds if the viewer gets %s: %s', async (code, isSaid) => {
  const page = await pageOf({ viewerActions: [{ command: 'shareSaleProceeds', refusal: { code } }] });
  expect(page.includes('If none of them can, add one under Settings')).toBe(isSaid);
});

describe('The form to correct a cost of a joint sale', () => {
  const amount = { amount: '1250.00', currency: 'ETB' };
  const costs = [{ id: 'cost_1', what: 'Transport', borneBy: 'SHORT', amount, supplier: { id: 'supplier_1' } }];

  it('is prefilled with the recorded cost, including who is owed it and who bears it', async () => {
    const page = await pageOf(
      { costs, viewerActions: [{ command: 'recordSaleCost', refusal: null }] },
      {},
      shownWithForms,
    );
    const [, form = ''] = /<h1>Correct: Transport<[^]*?<form([^]*?)<\/form>/.exec(page) ?? [];
    const values = [...form.matchAll(/name="([\w.]+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value]);
    expect(Object.fromEntries(values)).toMatchObject({
      ...{ do: 'recordSaleCost', saleId: 'sale_1', corrects: 'cost_1' },
    });
    expect([...form.matchAll(/<option value="(\w+)" selected/g)].map(([, value]) => value)).toEqual([
      'supplier_1',
      'SHORT',
    ]);
    expect(form).toMatch(/value="Transport"[^]*value="1,?250(\.00?)?"/);
  });

  it('keeps what was typed after a refusal, and leaves the form for a new cost empty', async () => {
    const form = new FormData();
    const fixed = { do: 'recordSaleCost', saleId: 'sale_1', corrects: 'cost_1', borneBy: 'SHORT' };
    for (const [name, value] of Object.entries({ ...fixed, supplierId: 'supplier_1', what: 'Two trucks' }))
      form.set(name, value);
    const viewerActions = [{ command: 'recordSaleCost', refusal: null }];
    const page = await pageOf({ costs, viewerActions }, { refused: { form, reasons: [] } });
    expect(page.match(/<h1>[^<]*/g)).toEqual(['<h1>Correct: Transport']);
    expect(page.match(/value="Two trucks"/g)).toHaveLength(1);
  });

  it('has a search that keeps the form open, if there are more suppliers than it lists', async () => {
    const jointSale = { ...sale, costs, viewerActions: [{ command: 'recordSaleCost', refusal: null }] };
    const suppliers = { nodes: [], pageInfo: { hasNextPage: true } };
    const visit = visitBy(['COORDINATOR'], () => ({
      jointSale,
      suppliers,
      enterprises: { nodes: [], pageInfo: noMore },
    }));
    const pages = (await shownWithForms(visit, 'sales', 'sale_1')).split('<h1>');
    const withSearch = pages.filter((page) =>
      /name="form" value="recordSaleCost".*name="row".*name="supplier"/.test(page),
    );
    expect(withSearch.map((page) => page.split('<')[0])).toEqual(['Add a selling cost', 'Correct: Transport']);
  });

  it('is hidden from people who can’t record costs', async () => {
    expect(await pageOf({ costs })).not.toContain('form=recordSaleCost');
  });
});

it('A contract at 11 USD and a later offer of its buyer at 10 EUR are shown apart, each with its currency', async () => {
  const priced = (amount: string, currency: string) => ({
    buyer: { id: 'supplier_1', name: 'Exporter' },
    prices: [{ grade: 'fermented', unitPrice: { amount, currency } }],
    deliveryDueAt,
    exchange: { rate: '150', source: 'Bank' },
  });
  const offers = [{ ...priced('10', 'EUR'), expiresAt: '2026-04-01T00:00:00Z' }];
  const page = await pageOf({ contract: priced('11', 'USD'), offers });
  expect(page.split('<table')[1]?.match(/Exporter|Contract|\d+\.00 [A-Z]{3}/g)).toEqual([
    'Exporter',
    'Contract',
    '11.00 USD',
    'Exporter',
    '10.00 EUR',
  ]);
});

it('Officers see who still has to deliver, also beyond the first hundred members', async () => {
  const promised = [{ grade: 'fermented', leastPrice: null, quantity: kg('400') }];
  const part = (name: string) => ({ enterprise: { id: name, name }, isExcused: false, promised, deliveries: [] });
  const contract = {
    deliveryDueAt,
    prices: [{ grade: 'fermented', unitPrice: { amount: '3', currency: 'ETB' } }],
    exchange: null,
  };
  const answer = ({ after }: Asked) => {
    const pageInfo = after ? noMore : { hasNextPage: true, endCursor: 'next' };
    const parts = { nodes: [part(after ? 'Late' : 'Early')], pageInfo };
    return { jointSale: { ...sale, contract, parts }, enterprises: { nodes: [], pageInfo: noMore } };
  };
  expect(await shown(visitBy(['COORDINATOR'], answer), 'sales', 'sale_1')).toMatch(/deliver \(2\)[^]*Early[^]*Late/);
});

it.each(['en', 'fr', 'es'])(
  'The unpaid rest of a lot can be given up in dinars, in the language %s',
  async (language) => {
    const format = formatterFor(language, 'UTC', '2026-03-01T08:00:00Z');
    const open = { amount: '12.345', currency: 'TND' };
    const lot = {
      reference: 'L1',
      paid: open,
      billed: open,
      shared: open,
      openBills: [{ id: 'bill', open, waiting: [] }],
    };
    const viewerActions = [{ command: 'shareSaleProceeds', refusal: null }];
    const page = await pageOf({ unsettledLots: [lot], viewerActions }, { format }, shownWithForms);
    const [, sent = ''] = /value="writeOff".*?name="amount.amount" value="([^"]*)/.exec(page) ?? [];
    expect(format.read(sent, { currency: 'TND' })).toBe('12.345');
  },
);
