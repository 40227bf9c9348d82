import type { EnterpriseId, NewFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { noFacts, withoutFacts, type FactTable } from '../../framework/fact-table';
import { forJoinEvents } from '../../party-states/duplicates/state';
import type { EnterpriseState } from '../../party-states/enterprise/state';
import type { EnterpriseEvent } from '../../party-states/enterprise/events';
import { correctionFolds } from '../../party-states/entry/corrections';
import { mapValues } from 'es-toolkit';

/** Who was a member, and when. Participation is measured against the members. */
export const enterpriseFacts: FactTable<EnterpriseState, EnterpriseEvent> = {
  MemberAdmitted: (before, { data }) => membershipFacts(before, data.enterpriseId, { active: true }),
  MembershipEnded: (before, { data }) => membershipFacts(before, data.enterpriseId, { active: false }),
  ...forJoinEvents(noFacts),
  EntriesJoined: (_before, { data }) => duplicateFacts(data.duplicateId, { isJoined: true }),
  EntriesSeparated: (_before, { data }) => duplicateFacts(data.duplicateId, { isJoined: false }),
  ...mapValues(correctionFolds, () => noFacts),
  ...withoutFacts(
    'EnterpriseRegistered',
    'EnterpriseReclassified',
    'DelegateAppointed',
    'MandateConfirmed',
    'MandateEnded',
    'MandateMoved',
    'PlotLocated',
    'EntryCorrected',
    'EntryErased',
  ),
};

/** People are joined by the same events, and are in no figure. */
const duplicateFacts = (id: string, { isJoined }: { readonly isJoined: boolean }): NewFact[] =>
  id.startsWith('enterprise_')
    ? [{ fact: 'duplicate', enterprise: id as EnterpriseId, isJoined, action: { kind: 'enterprise', id } }]
    : [];

/**
 * A consortium itself is not counted as a member, since its members are. Membership belongs to no joint action, so
 * `action` names the enterprise.
 */
const membershipFacts = (
  before: EnterpriseState,
  enterprise: EnterpriseId,
  { active }: { readonly active: boolean },
): NewFact[] =>
  requireExisting(before).kind === 'CONSORTIUM'
    ? []
    : [{ fact: 'membership', enterprise, active, action: { kind: 'enterprise', id: enterprise } }];
