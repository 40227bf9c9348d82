// Stores what the search for unusual patterns (findings) needs to know of the association's controls: changes of its
// rules, changes of the account that members pay to, and who approved whose proposals. `observation` reads and writes
// one stored note of this kind. `tally` counts an event towards a finding.
// `namePeriod` gives an event's local month or year a lasting name, which serves only in the keys of findings.
import {
  allProposals,
  isInForce,
  lookUp,
  type AssociationRules,
  type AssociationState,
  type Role,
} from '@jointly/domain';
import { formatMoney, ifSet, localMonth, localYear, type Money } from '@jointly/kernel';
import { wholeAssociation, type Recorded, type StreamStates } from '@jointly/projections';
import { noteDeciders } from '../gains/fold';
import { toStep, type Found } from '../observed';
import type { Entry } from '../review/documents';
import { putIntoEffect, noteEntry } from '../review/fold';
import { addMark } from '../review/mark-fold';
import { observation, tally, type Tables } from '../tables';
import { namePeriod } from './periods';

/** Returns a number for each rule that serves as a control. The number is higher when the rule is looser. */
const measureLooseness = (rules: AssociationRules) => ({
  directAwardLimit: rules.directAwardLimit.minor,
  awardApprovals: -rules.awardApprovals,
  // Without a limit, or with zero, no purchase needs sealed bids.
  sealedBidsAbove: rules.sealedBidsAbove?.minor || Infinity,
  invoiceTolerance: Number(rules.invoiceTolerance),
  costLimit: rules.costLimit.minor,
  paymentDueDays: rules.paymentDueDays,
  graceDays: rules.graceDays,
  disclosure: rules.disclosure === 'OPEN' ? 1 : 0,
});

/** The value of a rule as text. Undefined for a limit that is not set. */
function readRule(rules: AssociationRules, name: string): string | undefined {
  const value = rules[name as keyof AssociationRules] as Money | string | number | undefined;
  return typeof value === 'object' ? formatMoney(value) : value?.toString();
}

export function observeRules(event: Recorded, tables: Tables, { before, after }: StreamStates<AssociationState>): void {
  if (after.status !== 'ACTIVE') return;
  tables.associations.put(wholeAssociation, { rules: after.rules, grants: after.grants, timeZone: after.timeZone });
  if (before.status !== 'ACTIVE') return;
  if (event.type === 'PaymentAccountConfirmed') noteNewAccount(event, before, tables);
  if (event.type === 'RulesChanged') noteRuleChanges(event, before.rules, after.rules, tables);
}

/** Stores an observation for each controlling rule whose value changed. */
function noteRuleChanges(event: Recorded, before: AssociationRules, after: AssociationRules, tables: Tables): void {
  const loosenessBefore = measureLooseness(before);
  const loosenessAfter = measureLooseness(after);
  const names = Object.keys(loosenessAfter) as (keyof typeof loosenessAfter)[];
  for (const name of names) {
    if (loosenessAfter[name] === loosenessBefore[name]) continue;
    const { put } = observation(tables, 'rule', `${event.sequence}/${name}`);
    const values = ifSet({ valueBefore: readRule(before, name), valueAfter: readRule(after, name) });
    put({ ...toStep(event), name, isLooser: loosenessAfter[name] > loosenessBefore[name], values });
  }
}

type ActiveAssociation = Extract<AssociationState, { status: 'ACTIVE' }>;

/**
 * Makes a finding when the account that members pay to is replaced, even if no payment follows. Money that goes to a
 * false account is never entered, so no payment would reveal the change.
 */
function noteNewAccount(event: Recorded, { paymentAccount, proposedAccount }: ActiveAssociation, tables: Tables): void {
  if (!paymentAccount || !proposedAccount) return;
  const describeAccount = ({ provider, number, holder }: typeof paymentAccount) =>
    [provider, number, holder].join(', ');
  const valueBefore = describeAccount(paymentAccount);
  const valueAfter = describeAccount(proposedAccount);
  if (valueBefore === valueAfter) return;
  const personIds = [proposedAccount.proposedBy, event.metadata.actor];
  tally(tables, 'PAY_TO_CHANGED', `${event.sequence}`, toStep(event), { valueBefore, valueAfter, personIds });
}

const bookkeepingRoles: readonly Role[] = ['COORDINATOR', 'TREASURER'];
const approvingRoles: readonly Role[] = [...bookkeepingRoles, 'AWARD_COMMITTEE', 'VERIFIER'];

/** Stores what the event enters or proposes for the auditor's review, and lets the approved entries take effect. */
export function observeApprovals(event: Recorded, tables: Tables): void {
  const { actor } = event.metadata;
  noteEntry(event, lookUp(allProposals.opened, event), tables);
  // An approval is the id of a proposal, or `{ partly: id }` if more people still have to approve.
  const approvals = lookUp(allProposals.approved, event);
  if (!approvals) return;
  for (const approval of [approvals].flat()) {
    const proposalId = typeof approval === 'string' ? approval : approval.partly;
    const proposal = tables.entries.get(proposalId);
    if (!proposal?.isWaiting) continue;
    noteOwnMatter(event, proposal, tables);
    noteDeciders(event, proposal, tables);
    if (proposal.by !== actor) countApproval(event, [proposal.by, actor].sort(), tables);
    const isFinalApproval = approval === proposal.id;
    if (isFinalApproval) putIntoEffect(proposal, tables);
  }
}

/**
 * Notes a decision in which an officer had an interest, and for which there was no third officer. A payment with the
 * bank's evidence is routine. Anything else gets a mark and counts towards a finding. The entry's `ownMatter` says why
 * it is not routine, and is absent for such a payment.
 */
function noteOwnMatter(event: Recorded, { id, by, ownMatter }: Entry, tables: Tables): void {
  // The event says who approved in place of a third officer: the interested officer, or another member's delegate.
  const variant = event.metadata.lookups?.['withoutThirdOfficer'];
  if (variant !== 'INTERESTED_OFFICER' && variant !== 'DELEGATE') return;
  const isPaymentWithBankEvidence = !ownMatter;
  if (isPaymentWithBankEvidence) return tables.entries.update(id, { routine: 'OWN_PAYMENT' });
  const { actor } = event.metadata;
  // An officer's first mandate is not marked, because every officer who is a member acts for their own enterprise.
  const isFirstMandate = event.type === 'MandateConfirmed' && tables.delegates.get(actor)?.enterpriseIds.length === 1;
  if (isFirstMandate) return;
  addMark(id, { mark: 'INTERESTED_OFFICER', ownMatter, isByDelegate: variant === 'DELEGATE' }, tables);
  const month = namePeriod(variant, event.recordedAt, localMonth, tables);
  // Releases up to 0.6 took months and years in UTC. `formerKeys` keeps the ids of their findings working.
  const formerKeys = [`${localMonth(event.recordedAt, 'UTC')} ${variant}`];
  const details = { variant, personIds: [by, actor], formerKeys } satisfies Partial<Found>;
  tally(tables, 'WITHOUT_THIRD_OFFICER', `${month} ${variant}`, toStep(event), details);
}

/** Counts how often in a year the same two officers proposed and approved something. */
function countApproval(event: Recorded, personIds: string[], tables: Tables): void {
  const grants = tables.associations.get(wholeAssociation)?.grants ?? [];
  const grantsInForce = grants.filter((grant) => isInForce(grant, event.recordedAt));
  const findHolders = (roles: readonly Role[]) =>
    new Set<string>(grantsInForce.filter(({ role }) => roles.includes(role)).map(({ personId }) => personId));
  const officers = findHolders(approvingRoles);
  // Most approvals are of money. If only two people keep the books, they have to give them all. That is no finding.
  const hasThirdBookkeeper = findHolders(bookkeepingRoles).size >= 3;
  const areBothOfficers = personIds.every((id) => officers.has(id));
  if (!hasThirdBookkeeper || !areBothOfficers) return;
  const year = namePeriod('approvals', event.recordedAt, localYear, tables);
  const yearAndPair = [year, ...personIds].join();
  const formerKeys = [[localYear(event.recordedAt, 'UTC'), ...personIds].join()];
  tally(tables, 'SAME_APPROVERS', yearAndPair, toStep(event), { personIds, formerKeys });
}
