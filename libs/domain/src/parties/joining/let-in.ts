// A person can open the association's link and ask to act for an enterprise. A coordinator passes that request on,
// which creates a mandate that waits for a second officer (`awaits` names the coordinator). When that officer confirms
// it, this command also lets the person sign in, and confirms the telephone number and e-mail address that they typed.
import { Type } from '@sinclair/typebox';
import { accept, optional, orThrow, type PersonId, type Policy } from '@jointly/kernel';
import { type MemberLookups } from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { withEnterprise } from '../../framework/lookups';
import { noSuch, refusal } from '../../framework/refusals';
import {
  emailSchema,
  enterpriseIdSchema,
  idSchema,
  personIdSchema,
  phoneSchema,
  type FieldValues,
} from '../../framework/schemas';
import { grantsIn, type AssociationState } from '../../party-states/association/state';
import type { PersonState } from '../../party-states/person/state';
import { personCommand } from '../person/define';
import { isSecondOfficer, isWaitingRequest } from './mandates';

/**
 * Whether a request can sign this person in. It never signs in somebody with a login, or with a role, even one that has
 * not begun or is not confirmed. The server leaves out more people, such as everybody who has ever signed in with a code.
 */
export const maySignInByRequest = (personId: PersonId, person: PersonState, association: AssociationState): boolean =>
  person.status === 'REGISTERED' &&
  !person.login &&
  !grantsIn(association).some((grant) => grant.personId === personId);

const fields = {
  personId: personIdSchema,
  enterpriseId: enterpriseIdSchema,
  mandateId: idSchema,
  phone: optional(phoneSchema, 'The telephone number that the person typed.'),
  email: optional(emailSchema, 'The e-mail address that the person typed.'),
  replacesContact: optional(Type.Boolean(), 'Whether the person was entered with another number or address.'),
};
type Input = FieldValues<typeof fields>;
type Rule = Policy<Input, PersonState, MemberLookups>;

function findPassedOnBy({ personId, mandateId }: Input, { enterprise: { state } }: MemberLookups) {
  const mandate = state.status === 'REGISTERED' ? state.mandates.get(mandateId) : undefined;
  return isWaitingRequest(mandate) && mandate.personId === personId ? mandate.awaits : undefined;
}

const isPassedOnByAnother: Rule = ({ actor, data }, _person, known) => {
  const by = findPassedOnBy(data, known);
  return secondPersonRefusal(actor, by ? { by } : noSuch('request', 'mandateId'));
};

const hasNoOtherWayIn: Rule = ({ data }, person, { association }) =>
  maySignInByRequest(data.personId, person, association.state) ? undefined : refusal('SIGNS_IN_OTHERWISE');

export const LetInByRequest = personCommand({
  type: 'LetInByRequest',
  description:
    'Another officer lets a person sign in who asked by the association’s link, and confirms the telephone number and the e-mail address that they typed.',
  isStep: true,
  lookups: withEnterprise,
  fields,
  foundByServer: ['replacesContact'],
  rules: [isSecondOfficer, isPassedOnByAnother, hasNoOtherWayIn],
  decide: ({ data }, _person, known) => {
    const recordedBy = orThrow(findPassedOnBy(data, known), 'the coordinator who passed the request on');
    return accept({ type: 'PersonLetIn', data: { ...data, recordedBy } });
  },
});
