import { shown, visitBy } from '../../shown-pages.fixture';

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const line = (kind: string, amount: string) => ({ kind, amount: birr(amount) });

it('The page that explains a saving lists only the corrected invoice’s costs, less later reductions', async () => {
  const allocations = [
    { lines: [line('GOODS', '900.00'), line('DUTY', '5.00')] },
    { lines: [line('GOODS', '-900.00'), line('DUTY', '-5.00')] },
    { lines: [line('GOODS', '800.00'), line('FREIGHT', '20.50')] },
  ];
  const results = { costAlone: birr('1000.00'), costTogether: birr('800.50'), membersSaved: birr('199.50') };
  const answer = () => ({ bulkPurchase: { id: 'purchase_1', baselines: [], part: { allocations }, results } });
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
