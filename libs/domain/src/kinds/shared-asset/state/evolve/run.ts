// How joint runs, such as one pressing for several members, change the state of an asset.
import { omit } from 'es-toolkit';
import { Map } from 'immutable';
import { ifSet, type EventOf } from '@jointly/kernel';
import { updateOrThrow, getOrThrow } from '../../../../framework/get-or-throw';
import { unchanged, type FoldTable } from '../../../../framework/fold-table';
import { withoutBlock, withBlock, type Block, type Calendar } from '../calendar';
import type { RecordedSharedAssetEvent } from '../../events';
import type { Slot } from '../../events/schemas';
import type { Asset, Run, RunBill, SharedAssetState } from '../asset';
import type * as runEvents from '../../events/run';

export const runFolds: FoldTable<SharedAssetState, EventOf<typeof runEvents>> = {
  RunScheduled: (asset, { data: { assetId: _, title: _title, ...terms } }) => ({
    ...asset,
    runs: asset.runs.set(terms.runId, { ...terms, participants: Map(), joiningClosed: false }),
    calendar: withBlock(asset.calendar, toRunBlock(terms)),
  }),
  RunMoved: (asset, { data: { assetId: _, ...newTimes } }) => ({
    ...withRun(asset, newTimes, { ...newTimes, joiningClosed: false }),
    calendar: withBlock(calendarWithoutRun(asset, newTimes.runId), toRunBlock(newTimes)),
  }),
  RunTermsCorrected: (asset, { data: { assetId: _, ...terms } }) => {
    const run = omit(getOrThrow(asset.runs, terms.runId), ['minimum']);
    return { ...asset, runs: asset.runs.set(terms.runId, { ...run, ...terms }) };
  },
  RunJoined: (asset, { data, eventId: joinedBy, occurredAt: joinedAt }) => {
    const { enterpriseId, quantity } = data;
    const { participants } = getOrThrow(asset.runs, data.runId);
    return withRun(asset, data, { participants: participants.set(enterpriseId, { quantity, joinedBy, joinedAt }) });
  },
  RunLeft: withoutParticipant,
  RunPlaceLapsed: withoutParticipant,
  RunJoiningClosed: (asset, { data }) => {
    const { participants } = getOrThrow(asset.runs, data.runId);
    return withRun(asset, data, { joiningClosed: true, participants: participants.deleteAll(data.leftOut) });
  },
  RunCancelled: withClosedRun,
  RunCompleted: (asset, event) => {
    const { at, absent } = event.data;
    return withRun(withClosedRun(asset, event), event.data, { completed: { at, absent } });
  },
  RunCostStated: (asset, { data, metadata }) => {
    const { awaitsApproval, ...cost } = data;
    const stated = { ...toBill(cost), by: metadata.actor };
    return awaitsApproval ? withRun(asset, data, { stated }) : withBill(asset, cost);
  },
  // If the run has no shared cost yet, the rejected cost stays in `stated`, marked as rejected. The cost that is
  // entered next takes its supplier and its due date from there.
  RunCostRejected: (asset, { data: { runId } }) => {
    const { stated, ...run } = getOrThrow(asset.runs, runId);
    const keepsRejectedCost = stated !== undefined && run.bill === undefined;
    const rejectedCost = keepsRejectedCost ? { stated: { ...stated, isRejected: true as const } } : {};
    return { ...asset, runs: asset.runs.set(runId, { ...run, ...rejectedCost }) };
  },
  RunCostApproved: (asset, { data }) => withRun(withBill(asset, data), data, { isCostApproved: true }),
  CompletedRunCorrected: (asset, { data: { runId, absent, moved, tradedAt } }) => {
    const { completed } = getOrThrow(asset.runs, runId);
    // `moved` is the new debt, if another supplier is owed the cost.
    const bill = moved && { ...omit(moved, ['former']), ...ifSet({ tradedAt }) };
    const correctedCompletion = completed && { ...completed, absent };
    return withRun(asset, { runId }, ifSet({ completed: correctedCompletion, bill }));
  },
  // A member's part of the cost is kept in the member's account, and not in the asset's state.
  RunCostShared: unchanged,
};

function withoutParticipant(asset: Asset, { data }: RecordedSharedAssetEvent<'RunLeft' | 'RunPlaceLapsed'>): Asset {
  const { participants } = getOrThrow(asset.runs, data.runId);
  return withRun(asset, data, { participants: participants.delete(data.enterpriseId) });
}

type StatedCost = RecordedSharedAssetEvent<'RunCostApproved'>['data'];

const toBill = (cost: StatedCost): RunBill => omit(cost, ['assetId', 'runId', 'replaces']);

/** Sets the cost that the participants share, and removes any cost that waits for approval (`stated`). */
function withBill(asset: Asset, cost: StatedCost): Asset {
  const { stated: _, ...run } = getOrThrow(asset.runs, cost.runId);
  return { ...asset, runs: asset.runs.set(cost.runId, { ...run, bill: toBill(cost) }) };
}

/** Closes a run that took place or was cancelled. It no longer occupies the asset. */
function withClosedRun(
  asset: Asset,
  { data, recordedAt }: RecordedSharedAssetEvent<'RunCancelled' | 'RunCompleted'>,
): Asset {
  const assetAfter = withRun(asset, data, { joiningClosed: true, closedAt: recordedAt });
  return { ...assetAfter, calendar: calendarWithoutRun(asset, data.runId) };
}

export const calendarWithoutRun = ({ calendar, runs }: Asset, runId: string): Calendar =>
  withoutBlock(calendar, toRunBlock(getOrThrow(runs, runId)));

const withRun = (asset: Asset, { runId }: Pick<Run, 'runId'>, change: Partial<Run>): Asset => ({
  ...asset,
  runs: updateOrThrow(asset.runs, runId, change),
});

const toRunBlock = ({ runId, start, end }: Pick<Run, 'runId'> & Slot): Block => ({ id: runId, of: 'RUN', start, end });
