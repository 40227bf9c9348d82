import type { EnterpriseId, NewFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { noFacts, withoutFacts, type FactTable } from '../../framework/fact-table';
import { forJoinEvents } from '../duplicates/state';
import type { EnterpriseState } from './state';
import type { EnterpriseEvent } from './events';
import { correctionFolds } from '../entry/corrections';
import { mapValues } from 'es-toolkit';

/** Who was a member, and when. Participation is measured against the members. */
export const enterpriseFacts: FactTable<EnterpriseState, EnterpriseEvent> = {
  MemberAdmitted: (before, { data }) => membershipFacts(before, data.enterpriseId, true),
  MembershipEnded: (before, { data }) => membershipFacts(before, data.enterpriseId, false),
  ...forJoinEvents(noFacts),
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

/**
 * A consortium itself is not counted as a member, since its members are. Membership belongs to no joint action, so
 * `action` names the enterprise.
 */
const membershipFacts = (before: EnterpriseState, enterprise: EnterpriseId, active: boolean): NewFact[] =>
  requireExisting(before).kind === 'CONSORTIUM'
    ? []
    : [{ fact: 'membership', enterprise, active, action: { kind: 'enterprise', id: enterprise } }];
