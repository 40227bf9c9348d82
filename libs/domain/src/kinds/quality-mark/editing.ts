// Edits the names of the products on a licence.
import { isEqual } from 'es-toolkit';
import { accept, described, firstRefusal, type EnterpriseId } from '@jointly/kernel';
import { isNotClusterAgent, needsSecondPerson, requiresRole } from '../../authority';
import { withEnterprise } from '../../framework/lookups';
import { enterpriseIdSchema } from '../../framework/schemas';
import { notInOwnMatter } from '../../parts/another-person';
import { markCommand, type MarkRule } from './applying';
import { licenceFields } from './events';
import { refusal } from './refusals';
import { holderIn, licenceAt } from './state';

/** The people who check products or decide on licences. */
const certifiers = [requiresRole('COORDINATOR', 'COMMISSION', 'INSPECTOR', 'VERIFIER'), isNotClusterAgent];

type Edit = { readonly enterpriseId: EnterpriseId; readonly products: readonly string[] };

/** A further product needs a check, so an edit only renames or removes. */
const editsRunningLicence: MarkRule<Edit> = (mark, { data, now }) => {
  const licence = licenceAt(holderIn(mark, data.enterpriseId).licences, now);
  if (licence?.standing !== 'VALID' && licence?.standing !== 'SUSPENDED')
    return refusal('NOT_LICENSED', { field: 'enterpriseId' });
  return data.products.length > licence.products.length ? refusal('PRODUCT_NOT_CHECKED') : undefined;
};

export const EditMarkProducts = needsSecondPerson(
  markCommand({
    type: 'EditMarkProducts',
    description:
      'A coordinator, the commission, an inspector or a verifier edits the names of the products on a licence, or removes some. The licence keeps its code and its end, and needs no new check. It takes two people who do not act for the member.',
    fields: {
      enterpriseId: described(enterpriseIdSchema, 'The member whose licence it is.'),
      products: described(
        { ...licenceFields.products, minItems: 1 },
        'All products of the licence, as they should read.',
      ),
    },
    lookups: withEnterprise,
    allowed: certifiers,
    rules: [notInOwnMatter, editsRunningLicence],
    decide: ({ data }, mark) =>
      isEqual(holderIn(mark, data.enterpriseId).licences.at(-1)?.products, data.products)
        ? accept()
        : accept({ type: 'MarkProductsEdited', data }),
  }),
  () => true,
  (command, mark, known) => firstRefusal(certifiers, command, mark, known),
);
