// Edits what a licence to use a quality mark shows: its products, its end, and the wording of its requirements.
// `needsSecondPerson` turns each command into a proposal. Its second argument says when approval is needed, which is
// always here. Its third argument checks who may approve.
import { isEqual } from 'es-toolkit';
import { accept, described, firstRefusal, optional, type EnterpriseId, type Instant } from '@jointly/kernel';
import { isNotClusterAgent, needsSecondPerson, requiresRole } from '../../authority';
import { withEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { enterpriseIdSchema, instantSchema } from '../../framework/schemas';
import { withAnyInput, withSame } from '../../framework/replacing';
import { notInOwnMatter } from '../../joint-action/another-person';
import { markCommand, type MarkRule } from './applying';
import { criteriaFields, licenceFields } from './events';
import { refusal } from './refusals';
import { getMarkHolder, licenceAt } from './state';

/** The people who check products or decide on licences. One of them proposes an edit, and another approves it. */
export const certifiers = [requiresRole('COORDINATOR', 'COMMISSION', 'INSPECTOR', 'VERIFIER'), isNotClusterAgent];

type Edit = { readonly enterpriseId: EnterpriseId; readonly products: readonly string[] };

/** The licence must be valid or suspended, and must not get more products. A further product would need an audit. */
const editsRunningLicence: MarkRule<Edit> = (mark, { data, now }) => {
  const licence = licenceAt(getMarkHolder(mark, data.enterpriseId).licences, now);
  if (licence?.standing !== 'VALID' && licence?.standing !== 'SUSPENDED')
    return refusal('NOT_LICENSED', { field: 'enterpriseId' });
  return data.products.length > licence.products.length ? refusal('PRODUCT_NOT_CHECKED') : undefined;
};

/** The new end must be in the future, and within the time that was granted. A longer time would need an audit. */
const endsInGrantedTime: MarkRule<Edit & { readonly endsAt?: Instant }> = (mark, { data, now }) => {
  const { enterpriseId, endsAt } = data;
  if (endsAt === undefined) return undefined;
  if (endsAt <= now) return refusal('DEADLINE_PASSED', { field: 'endsAt' });
  const isGranted = getMarkHolder(mark, enterpriseId).licences.some((licence) => endsAt <= licence.endsAt);
  return isGranted ? undefined : refusal('TIME_NOT_GRANTED');
};

export const EditMarkProducts = needsSecondPerson(
  markCommand({
    type: 'EditMarkProducts',
    description:
      'A coordinator, the commission, an inspector or a verifier edits the names of the products on a licence, removes some, or moves its end within the time that was granted. The licence keeps its code, and needs no new check. It takes two people who do not act for the member.',
    fields: {
      enterpriseId: described(enterpriseIdSchema, 'The member whose licence it is.'),
      products: described(
        { ...licenceFields.products, minItems: 1 },
        'All products of the licence, as they should read.',
      ),
      endsAt: optional(instantSchema, 'The new end of the licence. Absent to keep the present one.'),
    },
    lookups: withEnterprise,
    allowed: certifiers,
    rules: [notInOwnMatter, editsRunningLicence, endsInGrantedTime],
    replacesWaiting: withSame('enterpriseId'),
    decide: ({ data }, mark) => {
      const { products, endsAt } = getMarkHolder(mark, data.enterpriseId).licences.at(-1) ?? {};
      const keepsEnd = data.endsAt === undefined || data.endsAt === endsAt;
      const isSame = keepsEnd && isEqual(products, data.products);
      return isSame ? accept() : accept({ type: 'MarkProductsEdited', data });
    },
  }),
  () => true,
  (command, mark, known) => firstRefusal(certifiers, command, mark, known),
);

/** The version of the criteria must exist. `years` has one entry for each version. */
const namesAVersion: MarkRule<{ readonly criteriaVersion: number }> = ({ years }, { data }) =>
  data.criteriaVersion <= years.length ? undefined : noSuch('version of the criteria', 'criteriaVersion');

export const EditMarkRequirements = needsSecondPerson(
  markCommand({
    type: 'EditMarkRequirements',
    description:
      'A coordinator, the commission, an inspector or a verifier edits the wording of one version of the criteria. Licences under that version show the new words. For other criteria, use `changeMarkCriteria`. It takes two people.',
    fields: { criteriaVersion: licenceFields.criteriaVersion, requirements: criteriaFields.requirements },
    allowed: certifiers,
    rules: [namesAVersion],
    replacesWaiting: withAnyInput,
    decide: ({ data }) => accept({ type: 'MarkRequirementsEdited', data }),
  }),
  () => true,
  (command, mark, known) => firstRefusal(certifiers, command, mark, known),
);
