// Records a joint action that has happened, corrects the record, or withdraws it. Only one change waits at a time, so
// the approver sees the differences that will be posted.
//
// The record's `current` is the version that counts. `changes` has the waiting command, with its input in `said`. A
// "split" is a record that a member entered itself, to share an expense with others.
import { difference, isEqual, omit, pick } from 'es-toolkit';
import {
  accept,
  daysAfter,
  defineCommand,
  inputRefusal,
  newId,
  optional,
  type Command,
  type PersonId,
  type Policy,
} from '@jointly/kernel';
import { coordinatorsAndTreasurers, getRules, type AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { findFirstRefusal } from '../../framework/first-refusal';
import { withCluster } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import {
  enterpriseIdSchema,
  idSchema,
  listSchema,
  objectionSchema,
  objectSchema,
  type FieldValues,
} from '../../framework/schemas';
import { recordedActionStream } from '../../framework/streams';
import { supplierIsKnown, withCreditor, type CreditorLookups } from '../../joint-action/creditor';
import { evidenceSchema } from '../../parts/evidence';
import { clusterExists, type ClusterLookups } from '../../programme/lookups';
import { toPart } from './answers';
import { lookUpFirms, lookUpMembers, needsApprovals } from './approvals';
import { billingRefusal, buildPostings, markErased } from './billing';
import { ageRefusal, datesRefusal } from './dates';
import type { RecordedActionEvent, RecordVersion } from './events';
import { estimateRefusal } from './estimates';
import { recordFiguresRefusal } from './figures';
import { listConcernedMembers } from './interests';
import { listConfirmedDebtors, listMemberDebts } from './member-debts';
import { listPayers } from './payers';
import { judgeRecordProof } from './proof';
import { recordCommand } from './record-command';
import { refusal } from './refusals';
import { calculateRecordShares } from './shares';
import { keepOddCents, keepRowTaxes } from './sharing';
import { findCurrentVersion, findPart, newRecord, type RecordedAction, type RecordedActionState } from './state';
import {
  deriveRecordId,
  maxRecordRows,
  recordPrefixOf,
  recordStatementFields,
  type RecordStatement,
} from './statement';
import { calculateRecordTotal } from './totals';
import { listTransferChanges } from './transfers';
import { joinRefusal } from '../../parties/duplicates';
import { describeSplit, findSplitAuthor } from './split/counting';

const fields = {
  ...recordStatementFields,
  evidence: optional(evidenceSchema, 'The invoice or receipt. A billed record needs it.'),
  comparisonEvidence: optional(evidenceSchema, 'A separate paper with the price alone, such as a shop’s receipt.'),
  corrects: optional(idSchema, 'The record that this one replaces wholly. The old version counts until the approval.'),
  upholds: optional(listSchema(enterpriseIdSchema, maxRecordRows), 'The members whose objection this correction ends.'),
};
export type RecordInput = FieldValues<typeof fields>;
type Lookups = CreditorLookups & ClusterLookups;
type RecordPolicy = Policy<RecordInput, RecordedActionState, Lookups>;

/** Refuses a change while another one waits, unless that is the sender's own command of the same type. */
export const noOtherChangeWaits = ({ changes = {} }: RecordedAction, type: string, actor: PersonId) =>
  Object.values(changes).every(({ command, by }) => command === type && by === actor)
    ? undefined
    : refusal('CORRECTION_WAITS');

/** A record that was rejected or withdrawn can be entered again. */
const isNewOrCorrection: RecordPolicy = ({ data, actor }, state) => {
  if (state.status === 'ABSENT') return data.corrects ? noSuch('record', 'corrects') : undefined;
  if (data.corrects) {
    const keepsKind = data.corrects.startsWith(`${recordPrefixOf(data.kind)}_`);
    if (!keepsKind) return inputRefusal('kind', 'must stay the same. Withdraw the record, and enter the right one');
    return noOtherChangeWaits(state, 'RecordJointAction', actor);
  }
  // An entry that is sent again with a paper is no longer marked as an estimate.
  const comparedFields = Object.keys(omit(recordStatementFields, ['isEstimate']));
  const statementIn = (input: object) => pick(input as Record<string, unknown>, comparedFields);
  const isOnlyEntry = Object.values(state.changes ?? {}).every(
    ({ by, said }) => by === actor && isEqual(statementIn(said), statementIn(data)),
  );
  return isOnlyEntry && !state.current ? undefined : refusal('ALREADY_RECORDED');
};

/** Officers can overrule an objection to a member's split (`upholds`) only if the objector had confirmed its debt. */
const respectsSplit: RecordPolicy = ({ data }, state) => {
  if (state.status === 'ABSENT' || !state.split) return undefined;
  if (!state.current) return noSuch('record', 'corrects');
  const unbound = difference(data.upholds ?? [], listConfirmedDebtors(state.current));
  return unbound.length > 0 && findSplitAuthor(state.current, data)
    ? inputRefusal(
        'upholds',
        'must name only members that confirmed a debt in this split. Correct or remove the other rows',
      )
    : undefined;
};

/** Only the member that is owed can say that a debt was repaid. */
const dropsNoDebt: RecordPolicy = ({ data }, state) =>
  data.isRepaid && state.status !== 'ABSENT' && listMemberDebts(state.current, state.repayments).length > 0
    ? inputRefusal('isRepaid', 'must be left out, since this record has debts between members. Mark them as repaid')
    : undefined;

/** The day of admission does not matter, since imported members count as admitted on the day of their import. */
const namesMembers: RecordPolicy = ({ association, data }, state, known) => {
  const members = lookUpMembers(association, listConcernedMembers({ before: undefined, after: data }), known);
  if (data.partyMemberId && members[data.partyMemberId]?.state.status === 'ABSENT')
    return noSuch('enterprise', 'partyMemberId');
  const before = findCurrentVersion(state);
  const entries = (['rows', 'paidBy'] as const).flatMap((list) =>
    (data[list] ?? []).map(({ enterpriseId }, index) => ({ enterpriseId, field: `${list}.${index}.enterpriseId` })),
  );
  return findFirstRefusal(entries, ({ enterpriseId, field }) => {
    const member = members[enterpriseId]?.state;
    if (!member || member.status === 'ABSENT') return noSuch('enterprise', field);
    if ('join' in member && member.join?.isConfirmed) return joinRefusal('ENTRY_IS_DUPLICATE', { field });
    if (findPart(before, enterpriseId) || listPayers(before).includes(enterpriseId)) return undefined;
    if (member.status === 'ERASED') return refusal('ENTERPRISE_ERASED', { field });
    return member.membership === 'NONE' ? refusal('NOT_A_MEMBER', { field }) : undefined;
  });
};

const isValidStatement: RecordPolicy = ({ association, data, now }, state, known) => {
  const { currency, timeZone } = requireExisting(known.association.state);
  if (data.supplierId && data.partyName) return inputRefusal('partyName', 'must be left out for a registered party');
  const before = findCurrentVersion(state);
  const keepsItsDay = before?.happenedAt === data.happenedAt;
  return (
    (keepsItsDay ? undefined : ageRefusal(data.happenedAt, now, timeZone)) ??
    recordFiguresRefusal(data, currency) ??
    estimateRefusal(data) ??
    datesRefusal(data, now, timeZone) ??
    billingRefusal(association, { before, after: data, currency }, known)
  );
};

const chargesTax = ({ kind, tax, salesTax }: RecordStatement): boolean =>
  kind === 'SALE' ? tax !== undefined : Number(salesTax) > 0;

/** A record that charges tax can still be corrected after the registration has ended. */
const mayChargeTax: RecordPolicy = ({ data }, state, { association }) => {
  const before = findCurrentVersion(state);
  const isRegistered = Number(getRules(association).salesTax) > 0;
  if (isRegistered || !chargesTax(data) || (before && chargesTax(before))) return undefined;
  return inputRefusal(data.kind === 'SALE' ? 'tax' : 'salesTax', 'must be left out, unless you are registered for tax');
};

/** The fields that say who decided on a change, and what it posts. The term of a bill starts with the approval. */
export function describeDecision(
  { id, association, actor: enteredBy, now }: Command<unknown>,
  { recordId, approvedBy, billedParties, current: before }: RecordedAction,
  known: AssociationLookups,
  after?: RecordStatement,
) {
  const { currency } = requireExisting(known.association.state);
  const postings = markErased(buildPostings(id, { before, after, currency }), association, known);
  const dueAt = daysAfter(now, getRules(known.association).paymentDueDays);
  const transfers = listTransferChanges({ before, after, currency }).map((transfer, index) => ({
    itemId: newId('transfer', id, String(index)),
    ...transfer,
  }));
  const books = { postings, ...(transfers.length > 0 && { transfers }), accountsToUpdate: [...billedParties] };
  return { recordId, enteredBy, approvedBy: [...approvedBy], ...books, dueAt };
}

export function describeVersion(
  command: Command<RecordInput>,
  record: RecordedAction,
  known: AssociationLookups,
): RecordVersion {
  const { association, data, now } = command;
  const { currency, timeZone } = requireExisting(known.association.state);
  const firmsOf = lookUpFirms(association, { before: undefined, after: data, currency }, known);
  const proof = judgeRecordProof(data, record.approvedBy.map(firmsOf), { currency, timeZone }, record.current);
  const parts = calculateRecordShares(data, currency).map((share) => toPart(share, record, data, now));
  return {
    ...omit(data, ['corrects', 'upholds']),
    ...describeDecision(command, record, known, data),
    version: record.versionCount + 1,
    total: calculateRecordTotal(data, currency),
    isHard: proof === 'PROVEN',
    parts,
    ...describeSplit(record.current, data),
  };
}

const proposeRecord = needsApprovals(
  defineCommand<RecordInput, RecordedActionState, Lookups, RecordedActionEvent>({
    type: 'RecordJointAction',
    description:
      'A coordinator or treasurer records a purchase, a sale, a campaign or a month of a machine that has happened, or corrects such a record. Once another person has approved it, it counts in the results of its own day. It adds nothing to reliability.',
    input: objectSchema(fields),
    foundByServer: ['clusterId', 'partyMemberId', 'isOwnMachine'],
    stream: ({ association, data }) => recordedActionStream(association, data.corrects ?? deriveRecordId(data)),
    lookups: (command) => ({ ...withCluster(command), ...withCreditor(command) }),
    policies: [
      ...coordinatorsAndTreasurers,
      clusterExists,
      supplierIsKnown,
      isNewOrCorrection,
      respectsSplit,
      dropsNoDebt,
      namesMembers,
      mayChargeTax,
      isValidStatement,
    ],
    decide(command, state, known) {
      const record = state.status === 'ABSENT' ? newRecord(deriveRecordId(command.data), command.data) : state;
      return accept({ type: 'JointActionRecorded', data: describeVersion(command, record, known) });
    },
  }),
);

/**
 * A correction keeps the rounding of the version that it replaces: who gets an odd cent, and each row's tax. This is
 * added to the input before it is proposed, so that the approver sees the shares that take effect.
 */
export const RecordJointAction: typeof proposeRecord = {
  ...proposeRecord,
  decide(command, state, known) {
    const before = findCurrentVersion(state);
    const data = keepRowTaxes(keepOddCents(command.data, before), before);
    return proposeRecord.decide({ ...command, data }, state, known);
  },
};

export const WithdrawRecordedAction = needsApprovals(
  recordCommand<AssociationLookups, { reason: typeof objectionSchema }>({
    type: 'WithdrawRecordedAction',
    description:
      'A coordinator or treasurer withdraws a record. Its bills are taken back, and what was paid for them becomes credit. It takes two people.',
    fields: { reason: objectionSchema },
    allowed: coordinatorsAndTreasurers,
    rules: [(record, { actor }) => noOtherChangeWaits(record, 'WithdrawRecordedAction', actor)],
    decide: (command, record, known) =>
      accept({
        type: 'RecordedActionWithdrawn',
        data: { ...describeDecision(command, record, known), reason: command.data.reason },
      }),
  }),
);
