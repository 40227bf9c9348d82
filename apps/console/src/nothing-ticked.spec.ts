import { declaredForms } from './pages';
import { runChecks } from './forms/checks';
import { toForm } from './forms/requests';
import { visitBy } from './shown-pages.fixture';

it.each([
  ['createProgramKey', 'scopes'],
  ['electLeader', 'scopes'],
  ['inviteEnterprises', 'each.enterpriseIds.3.'],
  ['inviteSuppliers', 'supplierIds'],
  ['joinNetwork', 'each..*.'],
  ['nameCustodians', 'custodians'],
  ['prepareSignInSheet', 'personIds'],
  ['proposeCharges', 'memberIds'],
  ['recordBidDeadlineTold', 'supplierIds'],
  ['registerAsset', 'custodians'],
])('The form %s is sent only if something is ticked', async (mutation, name) => {
  const check = (form: FormData) =>
    runChecks(
      declaredForms.get(mutation)!,
      form,
      visitBy(['COORDINATOR'], () => ({})),
    );
  expect(await check(new FormData())).toMatchObject({ code: 'NOTHING_TICKED' });
  expect(await check(toForm([[name, 'first']]))).toBeInstanceOf(FormData);
});
