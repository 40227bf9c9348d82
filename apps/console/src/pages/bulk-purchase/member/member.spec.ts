import { noMore, shown, visitBy } from '../../../shown-pages.fixture';

const kg = (value: string) => ({ value, unit: 'kg' });
const price = (amount: string) => ({ amount, currency: 'ETB' });

/** The page of a purchase for a member that asked for 350 kg. */
function pageOf(phase: string, part: object, command?: string, more: object = {}): Promise<string> {
  const purchase = {
    ...{ id: 'purchase_1', title: 'Seed', phase, currency: 'ETB', item: { name: 'Seed', unit: 'kg', unitDecimals: 0 } },
    ...{ demandClosesAt: '2026-02-01T00:00:00Z', commitmentsCloseAt: '2026-03-09T00:00:00Z', collection: 'Store 4' },
    ...{ packSize: null, terms: { prepayment: null }, threshold: { members: 2, quantity: kg('500') }, progress: '1' },
    part: { response: 'INTERESTED', demand: { quantity: kg('350') }, allocations: [], ...part },
    baselines: [{ status: 'VERIFIED', basis: 'STANDALONE' }],
    viewerActions: command ? [{ command, refusal: null }] : [],
    ...more,
  };
  const quote = { quantity: kg('350'), highest: { unitPrice: price('80') }, present: { unitPrice: price('80') } };
  const answer = () => ({
    bulkPurchase: purchase,
    whatWillIPay: { ...quote, alone: { total: price('35000'), unitPrice: price('100') } },
    enterprises: { nodes: [], pageInfo: noMore },
  });
  return shown(visitBy([], answer, { firm: { id: 'enterprise_1', name: 'Mill' } }), 'purchases', 'purchase_1');
}

const order = (status: string, maximum = '80') => ({
  commitment: { status, quantity: kg('350'), maximumLandedUnitPrice: price(maximum), counts: Number(maximum) >= 80 },
});

describe('The page of a purchase for a member', () => {
  it.each([
    ['only asked for goods', {}],
    ['took its order back', order('WITHDRAWN')],
  ])('shows no quantity, price or place of collection to a member who %s', async (_what, part) => {
    const html = await pageOf('ORDERED', part);
    expect(html).toContain('You have no order in this purchase.');
    expect(html).not.toMatch(/350 kg|You pay at most|Store 4/);
  });

  it('says that the order was taken back, and lets the member order again', async () => {
    const html = await pageOf('COMMITTING', order('WITHDRAWN'), 'makeCommitment');
    expect(html).toMatch(/You withdrew your order\.[^]*Order 350 kg for Mill/);
  });

  it.each([
    ['COMMITTING', 'makeCommitment', ['31,500', '90.00']],
    ['ORDERED', undefined, ['31,500']],
  ])(
    'shows the order at the member’s maximum price of 90, not at the current price of 80, in the phase %s',
    async (phase, command, figures) => {
      const text = (await pageOf(phase, order('BINDING', '90'), command)).replaceAll(/<[^>]*>/g, ' ');
      expect(text.match(/31,500|28,000|[89]0\.00(?= ETB per kg,)/g)).toEqual(figures);
    },
  );

  it('warns a member whose maximum is too low, and offers the order again at the present price', async () => {
    const html = await pageOf('COMMITTING', order('BINDING', '1'), 'makeCommitment');
    expect(html).toMatch(/You agreed to 1\.00 ETB at most[^]*28,000[^]*Change to 350 kg/);
  });

  it('offers the nearest whole numbers of packages if the quantity lies between them', async () => {
    const html = await pageOf('COMMITTING', {}, 'makeCommitment', { packSize: '100' });
    expect(html.match(/(?<=\?quantity=)\d+/g)).toEqual(['300', '400']);
  });

  it.each([
    ['STANDALONE', true],
    ['BUDGET', false],
  ])(
    'shows a saving only if the price alone is a real quote, not a budget (basis %s, shown: %s)',
    async (basis, isPromised) => {
      const html = await pageOf('COMMITTING', {}, 'makeCommitment', { baselines: [{ status: 'VERIFIED', basis }] });
      expect(html.includes('You save at least 7,000')).toBe(isPromised);
    },
  );

  it('tells a member to ask a coordinator to correct a confirmed order', async () => {
    expect(await pageOf('ORDERED', order('BINDING'))).toMatch(/ask a coordinator to correct it[^]*350 kg/);
  });

  it('says why the member gets less than it ordered, and shows the price of what it gets', async () => {
    const html = await pageOf('SETTLING', { ...order('BINDING'), acceptedQuantity: kg('300') });
    expect(html).toMatch(/You ordered 350 kg, but too little was delivered[^]*300 kg[^]*<b>24,000</);
    expect(html).not.toContain('You save');
  });
});
