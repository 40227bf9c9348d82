import { shown, visitBy } from '../../shown-pages.fixture';

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const line = (kind: string, amount: string) => ({ kind, amount: birr(amount) });

it('The page that explains a saving shows the costs of the corrected invoice, not of the one it replaced', async () => {
  const allocations = [
    { lines: [line('GOODS', '900.00'), line('DUTY', '5.00')] },
    { lines: [line('GOODS', '-900.00'), line('DUTY', '-5.00')] },
    { lines: [line('GOODS', '800.00'), line('FREIGHT', '20.50')] },
  ];
  const results = {
    costAlone: birr('1000.00'),
    costTogether: birr('800.50'),
    membersSaved: birr('199.50'),
    softSaved: birr('0.00'),
  };
  const answer = () => ({
    enterprise: { id: 'enterprise_1', name: 'Mill' },
    bulkPurchase: { id: 'purchase_1', baselines: [], part: { allocations }, results },
  });
  const html = await shown(visitBy([], answer, { firm: { id: 'enterprise_1', name: 'Mill' } }), 'why', 'purchase_1');
  const [, costs = ''] = html.split('<h2>Your cost');
  expect(costs.match(/(?<=<d[td]>)[^<]+/g)).toEqual([
    'Goods',
    '800.00',
    'Freight',
    '20.50',
    'Disputes and write-offs',
    '-20.00',
    'Total',
    '800.50',
  ]);
});

it('The page that explains a saving shows the estimate if the shop price is not proven', async () => {
  const zero = birr('0.00');
  const results = {
    costAlone: zero,
    costTogether: zero,
    incomeAlone: zero,
    incomeTogether: zero,
    softSaved: birr('75.50'),
  };
  const answer = () => ({ enterprise: { name: 'Mill' }, bulkPurchase: { title: 'Salt', results } });
  const html = await shown(visitBy(['COORDINATOR'], answer), 'why', 'purchase_1', 'enterprise_1');
  expect(html).toMatch(/Estimated saving.*75/s);
});

it('The page that explains a member’s saving shows an officer the prices that were compared', async () => {
  const results = {
    costAlone: birr('1000.00'),
    costTogether: birr('800.00'),
    membersSaved: birr('200.00'),
    softSaved: birr('0.00'),
  };
  const schedule = [{ from: '0', unitPrice: birr('10.00') }];
  const baselines = [{ status: 'VERIFIED', source: 'Town shop', schedule, quotedAt: '2026-02-01T08:00:00Z' }];
  const part = { acceptedQuantity: { value: '100', unit: 'kg' }, allocations: [] };
  const answer = () => ({
    enterprise: { id: 'enterprise_1', name: 'Mill' },
    bulkPurchase: { id: 'purchase_1', title: 'Salt', baselines, part, results },
  });
  const html = await shown(visitBy(['COORDINATOR'], answer), 'why', 'purchase_1', 'enterprise_1');
  expect(html).toMatch(/benefits\/enterprise_1\/purchase_1.*Mill saved.*Town shop.*10\.00/s);
  expect(html).not.toContain('Your cost');
});
