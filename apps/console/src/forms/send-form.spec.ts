import { declaredForms } from '../pages';
import { visitBy } from '../shown-pages.fixture';
import { toForm } from './requests';
import { findDeclaration } from './send-form';

const findMutation = (member: typeof coordinator, form: FormData) =>
  findDeclaration({ member, forms: declaredForms }, form)?.mutation;

const coordinator = visitBy(['COORDINATOR']);
const withoutRole = visitBy([], undefined, { who: { association: null } });

it.each([
  ['registerSupplier', true],
  ['cancelRun', true],
  ['registerPerson', false],
  ['constructor', false],
  ['', false],
])('The mutation "%s" is sent only if its form is declared: %s', (name, isSent) => {
  expect(findMutation(coordinator, toForm([['do', name]]))).toBe(isSent ? name : undefined);
});

it('A person without a role can send no form except the one to sign out', () => {
  const found = ['signOutEverywhere', 'registerSupplier'].map((name) =>
    findMutation(withoutRole, toForm([['do', name]])),
  );
  expect(found).toEqual(['signOutEverywhere', undefined]);
});
