// A coordinator records how the surplus of a joint action is to be shared.
import type { Static } from '@sinclair/typebox';
import { described, defineCommand, accept, sumDecimalsBy, type Policy } from '@jointly/kernel';
import { requiresRole, isNotClusterAgent, type AssociationLookups, type PolicyOn } from '../authority';
import { withAssociation } from '../framework/lookups';
import { objectSchema, idSchema } from '../framework/schemas';
import { sharingOutStream } from '../framework/streams';
import { findFundableAction, withActions, requireActionReference, type ActionsLookups } from '../parts/kinds';
import { sharingTerms, type SharingOutEvent } from './events';
import { refusal } from './refusals';
import type { SharingOutState } from './state';

export const actionIdDescription = 'The id of the joint action that earned it: a shared asset.';

const agreement = objectSchema({ actionId: described(idSchema, actionIdDescription), ...sharingTerms });

type Agreement = Static<typeof agreement>;

type AgreementRule = Policy<Agreement, SharingOutState, AssociationLookups & ActionsLookups>;

/** Refuses a joint action that a consortium owns (`owner`). Its members vote on paying out what it earns. */
export const isNotOfConsortium: PolicyOn<AssociationLookups> = (_command, _state, { owner }) =>
  owner ? refusal('DECIDED_BY_CONSORTIUM') : undefined;

const actionExists: AgreementRule = (_command, _state, known) =>
  findFundableAction(known) ? undefined : refusal('NOTHING_TO_SHARE_OF');

const reservesGetAtMostAll: AgreementRule = ({ data: { reserves } }) =>
  sumDecimalsBy(reserves, ({ share }) => share).gt(1) ? refusal('TOO_MUCH_PUT_ASIDE') : undefined;

export const AgreeOnSharing = defineCommand<
  Agreement,
  SharingOutState,
  AssociationLookups & ActionsLookups,
  SharingOutEvent
>({
  type: 'AgreeOnSharing',
  description:
    'A coordinator records how a joint action’s surplus is shared: reserves first, then interest on capital, then the rest. What came in earlier is shared by the earlier agreement. Without an agreement, everything is shared by use. One person is enough: each distribution takes two people.',
  stream: ({ association, data }) => sharingOutStream(association, data.actionId),
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    ...withActions(association, data.actionId),
  }),
  input: agreement,
  policies: [requiresRole('COORDINATOR'), isNotClusterAgent, isNotOfConsortium, actionExists, reservesGetAtMostAll],
  decide: ({ data: { actionId, ...terms } }, _state, known) =>
    accept({ type: 'SharingAgreed', data: { action: requireActionReference(known, actionId), ...terms } }),
});
