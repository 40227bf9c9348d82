import { translatorFor } from '@jointly/languages';
import { visitBy } from '../../shown-pages.fixture';
import { formatterFor } from '../../texts/formatter.fixture';
import { describePurchase, describeSale } from './deal';
import { describeFair } from './fair';

const visit = visitBy([], undefined, {
  t: translatorFor('es'),
  format: formatterFor('es-419', 'UTC', '2026-03-01T08:00:00Z'),
});
const closesAt = '2026-03-09T15:00:00Z';
const item = { name: 'Azúcar', unit: 'kg' };
const attempts = [{ closesAt, fixedPledge: { amount: '10', currency: 'ETB' } }];
const fair = { heldAt: closesAt, minimumMembers: 3 };

it.each([
  ['purchase', describePurchase, { item, demandClosesAt: closesAt }],
  ['sale', describeSale, { item, promisesDueAt: closesAt, offers: [] }],
  ['fair', describeFair, { fair, attempts, compared: { lines: [] } }],
])('The deadline of a %s has no second full stop after "p.m."', (_kind, describeDeal, action) => {
  expect(describeDeal(visit, action as never)?.deadline).toMatch(/m\.$/);
});
