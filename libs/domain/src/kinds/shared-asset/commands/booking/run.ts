// Joint runs: several members use an asset together and share the cost.
import { omit } from 'es-toolkit';
import { Type } from '@sinclair/typebox';
import {
  accept,
  described,
  defineIdKind,
  optional,
  orThrow,
  quantitySchema,
  recordAs,
  type EnterpriseId,
} from '@jointly/kernel';
import { requiresRole, getRules, coordinatorsAndTreasurers, type AssociationLookups } from '../../../../authority';
import { secondPersonRefusal } from '../../../../framework/approval';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { amountSchema, enterpriseIdSchema, idSchema, type FieldValues } from '../../../../framework/schemas';
import { areValidAmounts } from '../../../../joint-action/amounts';
import { supplierDebt, creditorFields, supplierIsKnown, withCreditor } from '../../../../joint-action/creditor';
import { isNotBefore } from '../../../../joint-action/in-order';
import { runTerms, type SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { isCommissioned, type AssetRule } from '../../rules/asset';
import { mayBook } from '../../rules/booking-terms';
import { costRefusal } from '../../rules/costs';
import { withPromotions } from '../../rules/freeing';
import {
  capacityRefusal,
  costSharedEvents,
  runCostStatedEvents,
  joiningIsOpen,
  joiningRefusal,
  mostParticipants,
  onRun,
  runExists,
  runIsUnderway,
  runCostData,
  joiningEndRefusal,
} from '../../rules/runs';
import { runRefusal } from '../../rules/slots';
import type { Run, RunBill } from '../../state/asset';
import { memberAssetCommand, assetCommand } from '../asset-command';
import { newCostId } from '../upkeep/cost';

export const runIdField = { runId: described(idSchema, 'The joint run, by the id that it got when it was scheduled.') };

/** The id of the run that this command schedules. */
export const newRunId = defineIdKind('run');

const termsMakeSense: AssetRule<FieldValues<typeof runTerms>> = (_asset, { data, now }) =>
  capacityRefusal(data) ?? joiningEndRefusal(data, now);

export const ScheduleRun = assetCommand({
  type: 'ScheduleRun',
  description:
    'A coordinator schedules a joint production or testing run that members join. One person is enough: it binds no member that does not agree.',
  fields: runTerms,
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    isCommissioned,
    termsMakeSense,
    areValidAmounts('estimatedCost'),
    (asset, { data, now }) => runRefusal(asset, data, now),
  ],
  decide: ({ data, id }, _asset, { association }) => {
    const { paymentDueDays, paymentReference } = getRules(association);
    const run = { runId: newRunId(id), ...data, paymentDueDays, reference: paymentReference };
    return accept({ type: 'RunScheduled', data: run });
  },
});

export const JoinRun = memberAssetCommand({
  type: 'JoinRun',
  description:
    'A member joins a run with a quantity. Joining again replaces the quantity. It takes two people unless the member’s own delegate does it.',
  fields: { ...runIdField, quantity: described(quantitySchema, 'The quantity that it brings.') },
  mandate: 'BOOK',
  // If it is recorded from a signed paper, another person has to confirm it.
  binds: true,
  // The member's earlier papers for joining this run are rejected, if they still wait for confirmation.
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [
    runExists,
    runIsUnderway,
    joiningIsOpen,
    mayBook,
    onRun((run, { data }) => joiningRefusal(run, data.enterpriseId, data.quantity)),
  ],
  decide: recordAs('RunJoined'),
});

const takesPart = onRun<{ readonly runId: string; readonly enterpriseId: EnterpriseId }>(({ participants }, { data }) =>
  participants.has(data.enterpriseId) ? undefined : refusal('NOT_IN_RUN'),
);

export const LeaveRun = memberAssetCommand({
  type: 'LeaveRun',
  description: 'A member leaves a run. One person is enough: it is the member’s own affair.',
  fields: runIdField,
  mandate: 'BOOK',
  rules: [runExists, runIsUnderway, joiningIsOpen, takesPart],
  decide: recordAs('RunLeft'),
});

export const CancelRun = assetCommand({
  type: 'CancelRun',
  description:
    'A coordinator cancels a run. Its time is free again, and nobody owes anything. One person is enough: nobody owes more because of it.',
  fields: runIdField,
  allowed: [requiresRole('COORDINATOR')],
  rules: [runExists, runIsUnderway],
  allowedWhenClosed: true,
  // `withPromotions` gives the time that becomes free to enterprises on the waiting list.
  decide: ({ data, now }, asset) =>
    accept(...withPromotions(asset, [{ type: 'RunCancelled', data: { ...data, cause: 'COORDINATOR' } }], now)),
});

export const absentField = {
  absent: optional(
    Type.Array(enterpriseIdSchema, { maxItems: mostParticipants, uniqueItems: true }),
    'The members that did not bring the quantity that they had announced. They still share the cost.',
  ),
};

const completion = {
  ...runIdField,
  cost: described(amountSchema, 'The total cost.'),
  ...creditorFields,
  ...absentField,
};
type Completion = FieldValues<typeof completion>;

const joiningIsOver = onRun(({ joiningClosed }) => (joiningClosed ? undefined : refusal('JOINING_OPEN')));

/** A run can't have taken place before its planned start. */
const tookPlace: AssetRule<Completion> = isNotBefore(({ runs }, { runId }) => getOrThrow(runs, runId).start);

export const absenteesHadJoined = onRun<Pick<Completion, 'runId' | 'absent'>>(
  ({ participants }, { data: { absent = [] } }) =>
    absent.every((enterprise) => participants.has(enterprise)) ? undefined : refusal('NOT_IN_RUN', { field: 'absent' }),
);

export const CompleteRun = assetCommand({
  type: 'CompleteRun',
  mayBeRecordedLater: true,
  description:
    'A coordinator records that a run took place at `occurredAt`. All members that had joined share its cost. If the cost is far above the estimate, another person has to approve it first. It takes two people far above the estimate that members agreed to.',
  fields: completion,
  lookups: withCreditor,
  allowed: [requiresRole('COORDINATOR'), supplierIsKnown],
  rules: [runExists, runIsUnderway, joiningIsOver, tookPlace, absenteesHadJoined, areValidAmounts('cost')],
  allowedWhenClosed: true,
  decide: (command, asset, known) => {
    const { id, now, occurredAt: at, data } = command;
    const { cost, runId } = data;
    const run = getOrThrow(asset.runs, runId);
    const absent = [...(data.absent ?? [])].sort();
    const runData = { assetId: asset.assetId, runId, at, members: run.participants.size, absent };
    const bill = { costId: newCostId(id), cost, ...supplierDebt(command, known) };
    // The members’ parts of the cost also say who was absent. So they need the run as it is after this event.
    const completedRun = { ...run, completed: { at, absent } };
    return accept(
      ...withPromotions(asset, [{ type: 'RunCompleted', data: runData }], now),
      ...runCostStatedEvents(asset, completedRun, { bill, known, now }),
    );
  },
});

export const isCompleted = onRun(({ completed }) => (completed ? undefined : refusal('RUN_NOT_COMPLETED')));

export const CorrectRunCost = assetCommand({
  type: 'CorrectRunCost',
  description:
    'A coordinator or treasurer corrects the cost of a run. Each member owes the difference or gets it back. If the cost is far above the estimate, or the earlier cost was approved, another person has to approve it first. It takes two people far above the estimate that members agreed to.',
  fields: { ...runIdField, cost: completion.cost },
  allowed: coordinatorsAndTreasurers,
  rules: [runExists, isCompleted, areValidAmounts('cost')],
  allowedWhenClosed: true,
  decide: ({ id, now, data: { runId, cost } }, asset, known) => {
    const run = getOrThrow(asset.runs, runId);
    // The supplier and the due date stay those of the cost that was shared or that still waits for approval.
    const bill = { ...(run.bill ?? billAwaitingApproval(run)), costId: newCostId(id), cost };
    return accept(...runCostStatedEvents(asset, run, { bill, known, now }));
  },
});

/** Returns the cost that another person still has to approve. The run keeps it in `stated`. */
const billAwaitingApproval = ({ stated }: Run): RunBill =>
  omit(orThrow(stated, 'the cost of a run that waits for approval'), ['by', 'isRejected']);

/** A cost must wait for approval (`stated`), and the approver must not be the person who entered it. */
const isProposedByAnother = onRun(({ stated }, { actor }) => {
  const awaitsApproval = stated !== undefined && !stated.isRejected;
  const proposalOrRefusal = awaitsApproval ? stated : refusal('NO_COST_TO_APPROVE');
  return secondPersonRefusal(actor, proposalOrRefusal);
});

/**
 * If a consortium owns the asset, the cost must be within what it may spend on the asset. That is what its members
 * approved, plus the amount that its officers decide alone.
 */
const isApprovedByOwner: AssetRule<{ readonly runId: string }, AssociationLookups> = (asset, { data }, known) =>
  costRefusal(asset, billAwaitingApproval(getOrThrow(asset.runs, data.runId)).cost, known);

export const ApproveRunCost = assetCommand({
  type: 'ApproveRunCost',
  description: 'Another person approves the cost of a run that is far above the estimate. The members then share it.',
  isStep: true,
  fields: runIdField,
  allowed: coordinatorsAndTreasurers,
  rules: [runExists, isProposedByAnother, isApprovedByOwner],
  allowedWhenClosed: true,
  decide: ({ now, data }, asset) => {
    const run = getOrThrow(asset.runs, data.runId);
    const bill = billAwaitingApproval(run);
    return accept<SharedAssetEvent>(
      { type: 'RunCostApproved', data: runCostData(asset, run, bill) },
      ...costSharedEvents(asset, run, bill, now),
    );
  },
});
