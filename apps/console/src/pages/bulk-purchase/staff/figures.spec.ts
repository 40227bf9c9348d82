import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../../visit';
import { visitBy } from '../../../shown-pages.fixture';
import { BeforeOrder } from './figures';

const pool = { quantity: { value: '100', unit: 'kg' }, members: 1 };
const enterprise = { id: 'mill', name: 'Mill' };

function figures(holdsBack: boolean): string {
  const purchase = {
    ...{ phase: 'COMMITTING', item: { unit: 'kg' }, threshold: pool, committed: pool, demanded: pool },
    participants: [{ enterprise }],
    orderPrices: [{ enterprise, holdsBack }],
  };
  const value = visitBy(['COORDINATOR']);
  return renderToString(h(VisitContext.Provider, { value }, h(BeforeOrder, { purchase } as never)));
}

it('The officers’ page of a purchase says that the minimum quantity is not reached if members’ price limits are too low', () => {
  expect(figures(false)).toMatch(/Minimum of 100.kg reached/);
  expect(figures(true)).toMatch(/Too little of it counts for the minimum of 100.kg/);
});
