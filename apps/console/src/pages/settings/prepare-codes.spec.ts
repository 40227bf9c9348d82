import { renderWithMenus } from '../../components/menu/render';
import { visitBy } from '../../shown-pages.fixture';
import { codes } from './codes';

it.each([
  [false, 'Select all'],
  [true, 'Select all on this page'],
])('The list for sign-in codes has further pages (%s), and offers "%s"', async (hasNextPage, label) => {
  const visit = visitBy(['COORDINATOR'], () => ({
    association: { roles: [{ role: 'TREASURER', person: { id: 'person_1', name: 'Bea' } }] },
    enterprises: { nodes: [], pageInfo: { hasNextPage, endCursor: '100' } },
  }));
  expect(renderWithMenus(visit, await codes(visit), ({ body }) => body)).toContain(`aria-label="${label}"`);
});
