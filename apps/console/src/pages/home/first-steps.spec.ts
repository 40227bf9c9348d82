import { noMore, visitBy } from '../../shown-pages.fixture';
import { loadFirstSteps } from './first-steps';

it.each([true, false])('Home asks for a supplier if the only registered party is a buyer: %s', async (isBuyer) => {
  const query = (document: unknown) => {
    const isLeftOut = isBuyer && String(document).includes('isBuyer: false');
    return Promise.resolve({
      enterprises: { totalCount: 1, nodes: [], pageInfo: noMore },
      suppliers: { nodes: isLeftOut ? [] : [{ status: 'ACTIVE' }] },
    });
  };
  const steps = await loadFirstSteps(visitBy(['COORDINATOR'], undefined, { query }));
  expect(steps.some(({ title }) => title === 'Add a supplier')).toBe(isBuyer);
});
