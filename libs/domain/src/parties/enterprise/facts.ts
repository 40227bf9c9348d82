import type { EnterpriseId, NewFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { noFacts, withoutFacts, type FactTable } from '../../framework/fact-table';
import { forJoinEvents } from '../../party-states/duplicates/state';
import type { EnterpriseState } from '../../party-states/enterprise/state';
import type { EnterpriseEvent } from '../../party-states/enterprise/events';
import { correctionFolds } from '../../party-states/entry/corrections';
import { mapValues } from 'es-toolkit';

/**
 * Turns the events of an enterprise into facts, from which the indicators are calculated. These facts say who was a
 * member and when, since participation is measured against the number of members.
 */
export const enterpriseFacts: FactTable<EnterpriseState, EnterpriseEvent> = {
  MemberAdmitted: (before, { data }) => membershipFacts(before, data.enterpriseId, { active: true }),
  MembershipEnded: (before, { data }) => membershipFacts(before, data.enterpriseId, { active: false }),
  // The events that join duplicate entries give no facts, except the two that are overridden below.
  ...forJoinEvents(noFacts),
  EntriesJoined: (_before, { data }) => duplicateFacts(data.duplicateId, { isJoined: true }),
  EntriesSeparated: (_before, { data }) => duplicateFacts(data.duplicateId, { isJoined: false }),
  ...mapValues(correctionFolds, () => noFacts),
  ...withoutFacts(
    'EnterpriseRegistered',
    'EnterpriseReclassified',
    'DelegateAppointed',
    'JoinRequestAgreed',
    'MandateConfirmed',
    'MandateEnded',
    'MandateMoved',
    'PlotLocated',
    'EntryCorrected',
    'EntryErased',
  ),
};

/** States whether an enterprise is a duplicate of another one. A duplicate person gives no fact. */
const duplicateFacts = (id: string, { isJoined }: { readonly isJoined: boolean }): NewFact[] =>
  id.startsWith('enterprise_')
    ? [{ fact: 'duplicate', enterprise: id as EnterpriseId, isJoined, action: { kind: 'enterprise', id } }]
    : [];

/**
 * States that a membership began or ended. A consortium gives no fact, since its members are counted themselves.
 * Membership belongs to no joint action, so `action` names the enterprise.
 */
const membershipFacts = (
  before: EnterpriseState,
  enterprise: EnterpriseId,
  { active }: { readonly active: boolean },
): NewFact[] =>
  requireExisting(before).kind === 'CONSORTIUM'
    ? []
    : [{ fact: 'membership', enterprise, active, action: { kind: 'enterprise', id: enterprise } }];
