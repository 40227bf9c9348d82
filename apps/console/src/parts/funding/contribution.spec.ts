import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../visit';
import { visitBy } from '../../shown-pages.fixture';
import { Contribution } from './contribution';
import type { Funding } from './query';

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const mill = { id: 'mill', name: 'Mill' };

it.each([
  ['CALLED', 'Your share is due', '500.00'],
  ['RECEIVED', 'You paid', '500.00'],
  // The member may still owe this amount.
  ['RETURNED', 'Your final share', '300.00'],
])('A member’s funding card shows the status and amount of its contribution: %s', (status, title, amount) => {
  const borne = status === 'RETURNED' ? birr('300.00') : null;
  const amounts = { amount: birr('500.00'), called: birr('500.00'), borne };
  const pledge = { enterprise: mill, status, dueAt: '2026-04-01T00:00:00Z', ...amounts };
  const funding = { outcome: 'REACHED', pledges: [pledge] } as unknown as Funding;
  const children = h(Contribution, {
    firm: mill,
    action: { id: 'fair', currency: 'ETB', viewerActions: [], fundings: [funding] },
  });
  const page = renderToString(h(VisitContext.Provider, { value: visitBy([]), children }));
  expect([page.includes(title), page.includes(amount)]).toEqual([true, true]);
});
