import { visitBy } from '../shown-pages.fixture';
import { toForm } from './requests';
import { findMutation } from './send-form';

const coordinator = visitBy(['COORDINATOR']);
const withoutRole = visitBy([], undefined, { who: { association: null } });

it.each([
  ['registerSupplier', true],
  ['cancelRun', true],
  ['registerPerson', false],
  ['constructor', false],
  ['', false],
])('findMutation accepts the form name "%s" only if a page has a form for it: %s', (name, isSent) => {
  expect(findMutation(coordinator, toForm([['do', name]]))).toBe(isSent ? name : undefined);
});

it('A person without a role can only sign out', () => {
  const found = ['signOutEverywhere', 'registerSupplier'].map((name) =>
    findMutation(withoutRole, toForm([['do', name]])),
  );
  expect(found).toEqual(['signOutEverywhere', undefined]);
});
