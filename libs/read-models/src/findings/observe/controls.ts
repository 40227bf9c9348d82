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
import { toStep } from '../observed';
import { letCount, noteEntry } from '../review/fold';
import { addMarks } from '../review/mark-fold';
import { observation, tally, type Tables } from '../tables';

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
  const { actor } = event.metadata;
  noteEntry(event, lookUp(allProposals.opened, event), tables);
  for (const approved of [lookUp(allProposals.approved, event) ?? []].flat()) {
    const proposal = tables.entries.get(typeof approved === 'string' ? approved : approved.partly);
    if (!proposal?.isWaiting) continue;
    noteOwnMatter(event, proposal.id, tables);
    if (proposal.by !== actor) countApproval(event, [proposal.by, actor].sort(), tables);
    if (approved === proposal.id) letCount(proposal, tables);
  }
}

function noteOwnMatter(event: Recorded, entryId: string, tables: Tables): void {
  const variant = event.metadata.lookups?.['withoutThirdOfficer'];
  if (variant !== 'INTERESTED_OFFICER' && variant !== 'DELEGATE') return;
  addMarks(entryId, ['INTERESTED_OFFICER'], tables);
  tally(tables, 'WITHOUT_THIRD_OFFICER', `${event.recordedAt.slice(0, 7)} ${variant}`, toStep(event), { variant });
}

function countApproval(event: Recorded, personIds: string[], tables: Tables): void {
  const grants = tables.associations.get(wholeAssociation)?.grants ?? [];
  const inOffice = grants.filter((grant) => approvingRoles.includes(grant.role) && isInForce(grant, event.recordedAt));
  const officers = new Set<string>(inOffice.map(({ personId }) => personId));
  // With fewer than three officers, the same two have to approve everything. That is no finding.
  if (officers.size < 3 || !personIds.every((id) => officers.has(id))) return;
  tally(tables, 'SAME_APPROVERS', [event.recordedAt.slice(0, 4), ...personIds].join(), toStep(event), { personIds });
}
