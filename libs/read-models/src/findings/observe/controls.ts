// Keeps changes of the association's rules, and who approved whose proposals.
import {
  allProposals,
  isInForce,
  lookUp,
  type AssociationRules,
  type AssociationState,
  type Role,
} from '@jointly/domain';
import { wholeAssociation, type Recorded, type StreamStates } from '@jointly/projections';
import { toStep, withStep } from '../observed';
import { observation, type Tables } from '../tables';

/** For each rule that controls something, a number that is higher when the rule is looser. */
const looseness = (rules: AssociationRules): Record<string, number> => ({
  directAwardLimit: rules.directAwardLimit.minor,
  awardApprovals: -rules.awardApprovals,
  // Without a limit, or with zero, no purchase needs sealed bids.
  sealedBidsAbove: rules.sealedBidsAbove?.minor || Infinity,
  invoiceTolerance: Number(rules.invoiceTolerance),
  costLimit: rules.costLimit.minor,
  paymentDueDays: rules.paymentDueDays,
  graceDays: rules.graceDays,
  disclosure: Number(rules.disclosure === 'OPEN'),
});

export function observeRules(event: Recorded, tables: Tables, { before, after }: StreamStates<AssociationState>): void {
  if (after.status !== 'ACTIVE') return;
  tables.associations.put(wholeAssociation, { rules: after.rules, grants: after.grants });
  if (before.status !== 'ACTIVE' || event.type !== 'RulesChanged') return;
  const earlier = looseness(before.rules);
  for (const [name, value] of Object.entries(looseness(after.rules))) {
    if (value === earlier[name]) continue;
    const { put } = observation(tables, 'rule', `${event.sequence}/${name}`);
    put({ ...toStep(event), name, isLooser: value > earlier[name]! });
  }
}

const approvingRoles: readonly Role[] = ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE', 'VERIFIER'];

export function observeApprovals(event: Recorded, tables: Tables): void {
  const { metadata, data } = event;
  const opened = lookUp(allProposals.opened, event);
  if (opened) {
    const { id, paidAt, proposedById: by = metadata.actor } = opened;
    tables.proposed.put(id, { ...toStep(event), by, paidAt, hasPaper: 'evidence' in data });
  }
  for (const approved of [lookUp(allProposals.approved, event) ?? []].flat()) {
    const id = typeof approved === 'string' ? approved : approved.partly;
    const proposal = tables.proposed.get(id);
    if (proposal) noteOwnMatter(event, tables);
    if (proposal && proposal.by !== metadata.actor) countApproval(event, [proposal.by, metadata.actor].sort(), tables);
  }
}

function noteOwnMatter(event: Recorded, tables: Tables): void {
  const variant = event.metadata.lookups?.['withoutThirdOfficer'];
  if (variant !== 'INTERESTED_OFFICER' && variant !== 'DELEGATE') return;
  const key = `${event.recordedAt.slice(0, 7)} ${variant}`;
  const { known, put } = observation(tables, 'ownMatters', key);
  put({ key, variant, steps: withStep(known?.steps ?? [], toStep(event)) });
}

function countApproval(event: Recorded, personIds: readonly string[], tables: Tables): void {
  const grants = tables.associations.get(wholeAssociation)?.grants ?? [];
  const inOffice = grants.filter((grant) => approvingRoles.includes(grant.role) && isInForce(grant, event.recordedAt));
  const officers = new Set<string>(inOffice.map(({ personId }) => personId));
  // With fewer than three officers, the same two have to approve everything. That is no finding.
  if (officers.size < 3 || !personIds.every((id) => officers.has(id))) return;
  const year = event.recordedAt.slice(0, 4);
  const { known, put } = observation(tables, 'approvals', [year, ...personIds].join('/'));
  put({ year, personIds, count: (known?.count ?? 0) + 1, steps: withStep(known?.steps ?? [], toStep(event)) });
}
