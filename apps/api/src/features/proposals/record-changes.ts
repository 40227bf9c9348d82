// What people see of a recorded action that waits for approval. A delegate who stands in for an officer is a
// competitor. That delegate sees the price and the officers' rows, and no total from which other rows would follow.
// A change has the versions `before` and `after`. Its `proof` says whether the saving is proven, or why it is not. A
// "split" is a record that a member entered for a shared expense. An "outlay" is what a member paid for the others.
import { mapAsync } from 'es-toolkit';
import {
  associationStream,
  calculateRecordShares,
  findFirmsIn,
  findWaitingRecord,
  judgeRecordProof,
  listChanges,
  listConcernedMembers,
  pricePerUnit,
  readRecordCurrency,
  type ActiveAssociation,
  type FieldChange,
  type RecordChange,
  type RecordStatement,
  type TypedValue,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, sumAmounts, sumDecimalsBy } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { loadEnterprise, loadRecordedAction } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { loadRepayments } from './record-repayments';

/** Undefined unless the proposal is open and about a recorded action. */
async function loadWaiting({ recordedActionId, status }: ProposalDocument, models: ReadModels) {
  if (!recordedActionId || status !== 'OPEN') return undefined;
  const { state: association } = await models.load<ActiveAssociation>(associationStream(models.association));
  const waiting = findWaitingRecord(await loadRecordedAction(recordedActionId, models), association);
  return waiting && { ...waiting, association, recordId: recordedActionId };
}

/** Returns the function that gives the state of each member in the change. */
export async function loadConcernedMembers(change: RecordChange, models: ReadModels) {
  const loadMember = async (id: string) => [id, await loadEnterprise(id, models)] as const;
  const members = new Map(await mapAsync(listConcernedMembers(change), loadMember));
  return (id: string) => members.get(id);
}

/** Describes the waiting change, with the proof that its saving has if the viewer approves it. */
export async function loadWaitingRecord(proposal: ProposalDocument, { person }: Viewer, models: ReadModels) {
  const waiting = await loadWaiting(proposal, models);
  if (!waiting) return undefined;
  const { change, approvedBy, association } = waiting;
  const stateOf = await loadConcernedMembers(change, models);
  // `firmsOf` lists the members in either version for which a person ever acted.
  const firmsOf = findFirmsIn(change, stateOf);
  const firmsInNewVersionOf = findFirmsIn({ ...change, before: undefined }, stateOf);
  // A viewer who has proposed or approved the change is told what proof an approver without a firm would give it.
  const firmsOfNextApprover = [proposal.proposedById, ...approvedBy].includes(person)
    ? []
    : firmsInNewVersionOf(person);
  const firmsOfApprovers = [...approvedBy.map(firmsInNewVersionOf), firmsOfNextApprover];
  const proof = change.after && judgeRecordProof(change.after, firmsOfApprovers, association, change.before);
  return { ...waiting, firmsOf, proof };
}

/** Whether the viewer may see all rows and the bill. The award committee may while its approvals are needed. */
export async function seesWholeRecord(proposal: ProposalDocument, viewer: Viewer, models: ReadModels) {
  if (viewer.seesMembers) return true;
  // The author of a split has typed all of it, and also any version that it replaces.
  if (proposal.mutation === 'splitExpense') return proposal.proposedById === viewer.person;
  if (!viewer.holds('AWARD_COMMITTEE')) return false;
  const waiting = await loadWaiting(proposal, models);
  return waiting !== undefined && waiting.approvalsNeeded > 1;
}

/** Hides the quantities of a split in equal shares. Each is 1, which only says that the member takes part. */
function withoutEqualShares(changes: readonly FieldChange[]): readonly FieldChange[] {
  const values = changes.flatMap(({ before, after }) => [...before, ...after]);
  if (values.some(({ field, value }) => field === 'quantity' && value !== '1')) return changes;
  const keepOthers = (row: readonly TypedValue[]) => row.filter(({ field }) => field !== 'quantity');
  return changes.map((change) => ({ ...change, before: keepOthers(change.before), after: keepOthers(change.after) }));
}

/** Adds the proof to the changes of a record, and removes what the viewer may not see. */
export async function showRecordChanges(
  changes: readonly FieldChange[],
  proposal: ProposalDocument,
  viewer: Viewer,
  models: ReadModels,
): Promise<FieldChange[]> {
  const waiting = await loadWaitingRecord(proposal, viewer, models);
  const isSplit = waiting?.change.after?.splitBy !== undefined;
  const isUncomparedSplit = isSplit && waiting.proof === 'NOT_COMPARED';
  // `listChanges` turns the fields of an old and a new object into changes. A field that is undefined gives none.
  const proof = isUncomparedSplit ? [] : listChanges({}, { proof: waiting?.proof }, {});
  const repayments = waiting ? await loadRepayments(waiting.recordId, waiting.change, models) : [];
  if (await seesWholeRecord(proposal, viewer, models))
    return [...(isSplit ? withoutEqualShares(changes) : changes), ...proof, ...repayments];
  if (!waiting) return keepVisibleChanges(changes, []);
  // Any other viewer, such as a delegate who stands in, gets only the rows of the officers' firms and of their own.
  const officersFirms = [waiting.proposal.by, ...waiting.approvedBy].flatMap(waiting.firmsOf);
  const { before, after } = waiting.change;
  const price = listChanges(describePrice(before, officersFirms), describePrice(after, officersFirms), {});
  const hasRepayments = listChanges({}, { hasRepayments: repayments.length > 0 || undefined }, {});
  return [
    ...keepVisibleChanges(changes, [...officersFirms, ...(await viewer.ownEnterprises())]),
    ...price,
    ...proof,
    ...hasRepayments,
  ];
}

/** The fields that say nothing about a member's quantity or amount. */
const harmlessFields = new Set(
  `command kind title clusterId happenedAt supplierId partyName partyMemberId machineId reference unit priceAlone
  unitPriceAlone comparedAt hasAgentHelped settlement purchaseFee salesTax isTurnover isEstimate reason payTo
  isRepaid isDebtOnly isOwnMachine defaultBorneBy interestedOfficers`.split(/\s+/),
);

const isName = ({ type }: TypedValue): boolean => type === 'REFERENCE';
const isOutlay = ({ field }: TypedValue): boolean => field === 'outlayCredited' || field === 'outlayTakenBack';

/** Keeps the harmless fields, and the rows of these firms. What a payer paid would reveal the total. */
function keepVisibleChanges(changes: readonly FieldChange[], firms: readonly string[]): FieldChange[] {
  const isShownFirm = ({ value }: TypedValue) => firms.includes(value as string);
  return changes.map((change) => {
    const { field, before, after } = change;
    if (harmlessFields.has(field)) return change;
    if (field === 'paidBy') return { field, before: before.filter(isName), after: after.filter(isName) };
    if (after.some(isOutlay)) return { field, before: [], after: [] };
    // `upholds` lists the members whose objection ends. Any other change is a row, shown whole or not at all.
    if (field === 'upholds') return { ...change, after: after.filter(isShownFirm) };
    return { field, before: before.some(isShownFirm) ? before : [], after: after.some(isShownFirm) ? after : [] };
  });
}

/** What the other members pay or get for one unit. With the officers' rows in it, it would reveal the whole quantity. */
function describePrice(statement: RecordStatement | undefined, officersFirms: readonly string[]) {
  if (!statement) return {};
  const currency = readRecordCurrency(statement);
  const shares = calculateRecordShares(statement, currency).filter(
    (share) => !officersFirms.includes(share.enterpriseId),
  );
  const quantity = sumDecimalsBy(shares, (share) => share.quantity ?? 0);
  const minor = new Decimal(sumAmounts(shares));
  return quantity.isZero() ? {} : { priceOfOthers: pricePerUnit(minor, quantity, currency) };
}
