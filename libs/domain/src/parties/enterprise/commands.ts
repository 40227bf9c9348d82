// Enters enterprises, admits them as members, and ends memberships.
import { accept, optional, described, recordAs, type Aggregate, type StreamState, type Policy } from '@jointly/kernel';
import { requiresRole, roleRefusal, type AssociationLookups, needsSecondPerson } from '../../authority';
import { clusterExists, type ClusterLookups } from '../../programme/lookups';
import { requireExisting } from '../../framework/existing';
import { refusal } from '../../framework/refusals';
import {
  clusterIdSchema,
  enterpriseIdSchema,
  keyedHashSchema,
  nameSchema,
  reasonSchema,
  type FieldValues,
} from '../../framework/schemas';
import { legalIdentityStream } from '../../framework/streams';
import { MoveMandate } from '../duplicates/mandates';
import type { LegalIdentityState } from '../../party-states/legal-identity/state';
import { GiveMandate, TakeMandateBack } from './elected';
import { AppointDelegate, ConfirmMandate, EndMandate, isRegistered } from './mandates';
import { AgreeToJoinRequest, AppointByRequest, ConfirmRequestedMandate, requestDeadlines } from '../joining/mandates';
import { LocatePlot } from './plots';
import { evolveEnterprise, isMember, noEnterprise, type EnterpriseState } from '../../party-states/enterprise/state';
import {
  enterpriseKindSchema,
  enterpriseSizeSchema,
  memberNumberSchema,
  type EnterpriseEvent,
  type EnterpriseKind,
} from '../../party-states/enterprise/events';
import { enterpriseCommand } from './define';
import { withCluster } from '../../framework/lookups';
import { withAnyInput } from '../../framework/replacing';
import { ownNumberSchema } from '../../party-states/entry/events';

const registerEnterpriseFields = {
  enterpriseId: described(enterpriseIdSchema, 'The enterprise record that owns the reserved registration number.'),
  legalIdentity: described(keyedHashSchema, 'The keyed hash of its registration number.'),
  name: described(nameSchema, 'Its name. Stored encrypted, because an artisan’s is a personal name.'),
  kind: enterpriseKindSchema,
  size: enterpriseSizeSchema,
  clusterId: described(clusterIdSchema, 'The cluster it belongs to.'),
  sector: described(nameSchema, 'The trade of the enterprise.'),
  village: optional(nameSchema, 'Its village or town. Stored encrypted.'),
  memberNumber: optional(
    memberNumberSchema,
    'The number that the association gives it if it has no registration number.',
  ),
  ownNumber: optional(ownNumberSchema, 'Its number in the association’s own list, in place of `memberNumber`.'),
};
type RegisterEnterpriseLookups = AssociationLookups &
  ClusterLookups & { readonly legalIdentity: StreamState<LegalIdentityState> };
type RegisterEnterpriseRule = Policy<
  FieldValues<typeof registerEnterpriseFields>,
  EnterpriseState,
  RegisterEnterpriseLookups
>;

/**
 * Requires a coordinator of the whole association. A role that is limited to the enterprise's cluster is not enough.
 */
const mustCoordinateAllClusters: RegisterEnterpriseRule = (command, _state, { association }) =>
  roleRefusal(association.state, command, ['COORDINATOR']);

/** Requires that the registration number (`legalIdentity` is its hash) was reserved for this very record. */
const mustOwnLegalIdentity: RegisterEnterpriseRule = ({ data }, _state, { legalIdentity }) => {
  const owner = legalIdentity.state.enterpriseId;
  if (owner === undefined) return refusal('LEGAL_IDENTITY_NOT_RESERVED');
  return owner === data.enterpriseId ? undefined : refusal('ALREADY_REGISTERED');
};

const mustNotBeRegistered: RegisterEnterpriseRule = (_command, { status }) =>
  status === 'ABSENT' ? undefined : refusal('ALREADY_REGISTERED');

/** The second step of a registration, after the registration number was reserved for this record. */
export const RegisterEnterprise = enterpriseCommand({
  type: 'RegisterEnterprise',
  description:
    'A coordinator enters an enterprise. Only a keyed hash of its registration number is stored. One person is enough: an entry can’t act or be paid until another person confirms that.',
  lookups: ({ association, data }) => ({
    ...withCluster({ association, data }),
    legalIdentity: legalIdentityStream(association, data.legalIdentity),
  }),
  fields: registerEnterpriseFields,
  rules: [mustCoordinateAllClusters, clusterExists, mustOwnLegalIdentity, mustNotBeRegistered],
  // The event needs no hash, since the hash is already the name of the stream that reserves the number.
  decide: ({ data: { legalIdentity: _hash, ...data } }) => accept({ type: 'EnterpriseRegistered', data }),
});
type MembershipRule = Policy<unknown, EnterpriseState, AssociationLookups>;

const mustNotBeMember: MembershipRule = (_command, enterprise) =>
  isMember(enterprise) ? refusal('ALREADY_A_MEMBER') : undefined;

const mustBeMember: MembershipRule = (_command, enterprise) =>
  isMember(enterprise) ? undefined : refusal('NOT_A_MEMBER');

/** A former member gets back its old record with its history. */
export const AdmitMember = needsSecondPerson(
  enterpriseCommand({
    type: 'AdmitMember',
    description:
      'A coordinator admits an enterprise as a member, for the first time or again. It takes two people if its membership was ended before.',
    fields: { enterpriseId: enterpriseIdSchema },
    rules: [requiresRole('COORDINATOR'), isRegistered, mustNotBeMember],
    decide: recordAs('MemberAdmitted'),
  }),
  // Only the admission of a former member needs a second person.
  (enterprise) => requireExisting(enterprise).membership === 'FORMER',
);

/** Mandates stay in force, since a former member still pays what it owes. */
export const EndMembership = needsSecondPerson(
  enterpriseCommand({
    type: 'EndMembership',
    description:
      'A coordinator ends a membership. Its demands, bookings, pledges and whatever else binds nobody yet end with it. What the enterprise owes stays owed. It takes two people.',
    fields: {
      enterpriseId: enterpriseIdSchema,
      reason: described(reasonSchema, 'Why the membership ends. Stored encrypted.'),
    },
    rules: [requiresRole('COORDINATOR'), isRegistered, mustBeMember],
    decide: recordAs('MembershipEnded'),
  }),
);

const isKnownCluster: Policy<unknown, EnterpriseState, AssociationLookups & ClusterLookups> = clusterExists;

/** No enterprise becomes or ceases to be a consortium, since a consortium counts as no member and may own a book. */
const keepsConsortiumApart: Policy<{ readonly kind?: EnterpriseKind }, EnterpriseState, unknown> = (
  { data: { kind: newKind } },
  state,
) => {
  const presentKind = requireExisting(state).kind;
  if (!newKind || newKind === presentKind) return undefined;
  return newKind === 'CONSORTIUM' || presentKind === 'CONSORTIUM' ? refusal('CONSORTIUM_KEEPS_KIND') : undefined;
};

export const ReclassifyEnterprise = needsSecondPerson(
  enterpriseCommand({
    type: 'ReclassifyEnterprise',
    description:
      'A coordinator corrects the size, the kind or the cluster of an enterprise. It takes two people, since later dues depend on them.',
    lookups: withCluster,
    fields: {
      enterpriseId: enterpriseIdSchema,
      size: enterpriseSizeSchema,
      clusterId: registerEnterpriseFields.clusterId,
      kind: optional(
        enterpriseKindSchema,
        'Absent to keep the present one. No enterprise becomes or ceases to be a CONSORTIUM.',
      ),
    },
    rules: [requiresRole('COORDINATOR'), isRegistered, isKnownCluster, keepsConsortiumApart],
    replacesWaiting: withAnyInput,
    decide: recordAs('EnterpriseReclassified'),
  }),
);

export const enterprise: Aggregate<EnterpriseState, EnterpriseEvent> = {
  category: 'enterprise',
  initial: noEnterprise,
  evolve: evolveEnterprise,
  commands: [
    RegisterEnterprise,
    ReclassifyEnterprise,
    AdmitMember,
    EndMembership,
    AppointDelegate,
    ConfirmMandate,
    EndMandate,
    GiveMandate,
    TakeMandateBack,
    LocatePlot,
    MoveMandate,
    AppointByRequest,
    AgreeToJoinRequest,
    ConfirmRequestedMandate,
  ],
  ...requestDeadlines,
};
