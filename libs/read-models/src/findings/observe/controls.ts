// Keeps changes of the association's rules, and who approved whose proposals.
import {
  allProposals,
  isInForce,
  lookUp,
  type AssociationRules,
  type AssociationState,
  type Role,
} from '@jointly/domain';
import { formatMoney, ifSet, type Money } from '@jointly/kernel';
import { wholeAssociation, type Recorded, type StreamStates } from '@jointly/projections';
import { toStep } from '../observed';
import type { Entry } from '../review/documents';
import { letCount, noteEntry } from '../review/fold';
import { addMark } from '../review/mark-fold';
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

/** The value of a rule as text. Undefined for a limit that is not set. */
function readRule(rules: AssociationRules, name: string): string | undefined {
  const value = rules[name as keyof AssociationRules] as Money | string | number | undefined;
  return typeof value === 'object' ? formatMoney(value) : value?.toString();
}

export function observeRules(event: Recorded, tables: Tables, { before, after }: StreamStates<AssociationState>): void {
  if (after.status !== 'ACTIVE') return;
  tables.associations.put(wholeAssociation, { rules: after.rules, grants: after.grants });
  if (before.status !== 'ACTIVE') return;
  if (event.type === 'PaymentAccountConfirmed') noteNewAccount(event, before, tables);
  if (event.type !== 'RulesChanged') return;
  const earlier = looseness(before.rules);
  for (const [name, value] of Object.entries(looseness(after.rules))) {
    if (value === earlier[name]) continue;
    const { put } = observation(tables, 'rule', `${event.sequence}/${name}`);
    const values = ifSet({ valueBefore: readRule(before.rules, name), valueAfter: readRule(after.rules, name) });
    put({ ...toStep(event), name, isLooser: value > earlier[name]!, values });
  }
}

type ActiveAssociation = Extract<AssociationState, { status: 'ACTIVE' }>;

/** What members pay to a false account is never entered, so no payment can give the change away. */
function noteNewAccount(event: Recorded, { paymentAccount, proposedAccount }: ActiveAssociation, tables: Tables): void {
  if (!paymentAccount || !proposedAccount) return;
  const [valueBefore = '', valueAfter = ''] = [paymentAccount, proposedAccount].map(({ provider, number, holder }) =>
    [provider, number, holder].join(', '),
  );
  if (valueBefore === valueAfter) return;
  const personIds = [proposedAccount.proposedBy, event.metadata.actor];
  tally(tables, 'PAY_TO_CHANGED', `${event.sequence}`, toStep(event), { valueBefore, valueAfter, personIds });
}

const bookkeepingRoles: readonly Role[] = ['COORDINATOR', 'TREASURER'];
const approvingRoles: readonly Role[] = [...bookkeepingRoles, 'AWARD_COMMITTEE', 'VERIFIER'];

export function observeApprovals(event: Recorded, tables: Tables): void {
  const { actor } = event.metadata;
  noteEntry(event, lookUp(allProposals.opened, event), tables);
  for (const approved of [lookUp(allProposals.approved, event) ?? []].flat()) {
    const proposal = tables.entries.get(typeof approved === 'string' ? approved : approved.partly);
    if (!proposal?.isWaiting) continue;
    noteOwnMatter(event, proposal, tables);
    if (proposal.by !== actor) countApproval(event, [proposal.by, actor].sort(), tables);
    if (approved === proposal.id) letCount(proposal, tables);
  }
}

function noteOwnMatter(event: Recorded, { id, by, ownMatter }: Entry, tables: Tables): void {
  const variant = event.metadata.lookups?.['withoutThirdOfficer'];
  if (variant !== 'INTERESTED_OFFICER' && variant !== 'DELEGATE') return;
  if (!ownMatter) return tables.entries.update(id, { routine: 'OWN_PAYMENT' });
  const { actor } = event.metadata;
  // Every officer who is a member begins by acting for their own enterprise.
  if (event.type === 'MandateConfirmed' && tables.delegates.get(actor)?.enterpriseIds.length === 1) return;
  addMark(id, { mark: 'INTERESTED_OFFICER', ownMatter, isByDelegate: variant === 'DELEGATE' }, tables);
  const month = event.recordedAt.slice(0, 7);
  tally(tables, 'WITHOUT_THIRD_OFFICER', `${month} ${variant}`, toStep(event), { variant, personIds: [by, actor] });
}

function countApproval(event: Recorded, personIds: string[], tables: Tables): void {
  const grants = tables.associations.get(wholeAssociation)?.grants ?? [];
  const inOffice = grants.filter((grant) => isInForce(grant, event.recordedAt));
  const holdersOf = (roles: readonly Role[]) =>
    new Set<string>(inOffice.flatMap(({ role, personId }) => (roles.includes(role) ? personId : [])));
  const officers = holdersOf(approvingRoles);
  // Most approvals are of money. If only two people keep the books, they have to give them all. That is no finding.
  if (holdersOf(bookkeepingRoles).size < 3 || !personIds.every((id) => officers.has(id))) return;
  tally(tables, 'SAME_APPROVERS', [event.recordedAt.slice(0, 4), ...personIds].join(), toStep(event), { personIds });
}
