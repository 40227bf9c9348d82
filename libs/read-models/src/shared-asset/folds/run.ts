// Keeps the joint runs of an asset up to date, with their members, costs and income.
import { Decimal, earliest, ifSet, quantityFromDecimal, quantityToDecimal } from '@jointly/kernel';
import type { SharedAssetEvent } from '@jointly/domain';
import { type Change } from '@jointly/projections';
import { changeFolds, documentsUnchanged, withChangesWhere } from '../../documents';
import type { RunDocument, RunPart } from '../block-documents';
import type { LedgerRow } from '../documents';
import type { AssetTables } from '../tables';
import type { AssetFolds, EventOfType } from './update';
import { updateBlock, firstRecorded } from './upkeep';

const updateRun = (
  event: EventOfType<`Run${string}` & SharedAssetEvent['type']>,
  tables: AssetTables,
  change: Change<RunDocument>,
): void => updateBlock<'RUN'>(event, event.data.runId, tables, change);

export const runFolds = {
  RunScheduled: (event, { blocks }) => {
    const { runId: id, ...terms } = event.data;
    const run = {
      of: 'RUN',
      id,
      ...terms,
      status: 'JOINING',
      takesTime: true,
      cost: null,
      cancelledFor: null,
      isMinimumReached: null,
    } as const;
    blocks.put([terms.assetId, id], {
      ...run,
      ...withParts(terms, []),
      ...firstRecorded(event),
    });
  },
  RunTermsCorrected: ({ data: { assetId, runId, ...terms } }, { blocks }) =>
    blocks.update([assetId, runId], (block) => {
      const { minimum: _, ...run } = block as RunDocument;
      return { ...run, ...terms, ...withParts(terms, run.parts) };
    }),
  RunLeft: leaveRun,
  RunPlaceLapsed: leaveRun,
  RunCostStated: (event, tables) => (event.data.awaitsApproval ? undefined : updateCost(event, tables)),
  CompletedRunCorrected: ({ data: { assetId, runId, moved } }, { blocks }) => {
    // `moved` is present if the run's cost is owed to somebody else than before.
    if (!moved) return;
    const { supplierId: _, ...run } = blocks.getOrThrow([assetId, runId]) as RunDocument;
    blocks.put([assetId, runId], { ...run, ...ifSet({ supplierId: moved.supplierId }) });
  },
  RunCostRejected: documentsUnchanged,
  RunCostApproved: updateCost,
  RunCostShared: (event, tables) => {
    const { enterpriseId, attended, chargeId, amount, dueAt, replaces } = event.data;
    // If the share replaces an earlier one, only the difference is entered in the ledger.
    const minor = amount.minor - (replaces?.minor ?? 0);
    enterInLedger(event, 'RUN_INCOME', { enterprise: enterpriseId, minor }, tables);
    const share = { attended, chargeId, amount, dueAt };
    updateRun(event, tables, ({ parts }) => ({ parts: withChangesWhere(parts, { enterpriseId }, { share }) }));
  },
  ...changeFolds(updateRun)({
    RunMoved: ({ data: { start, end, joiningEndsAt }, recordedAt: movedAt }) => ({
      start,
      end,
      joiningEndsAt,
      movedAt,
      status: 'JOINING',
      isMinimumReached: null,
    }),
    RunJoined: ({ data: { enterpriseId, quantity } }, run) =>
      withParts(run, [...partsOfOthers(run, enterpriseId), { enterpriseId, quantity, share: null }]),
    RunJoiningClosed: ({ data: { leftOut } }, run) => ({
      status: 'READY',
      isMinimumReached: true,
      ...withParts(
        run,
        run.parts.filter(({ enterpriseId }) => !leftOut.includes(enterpriseId)),
      ),
    }),
    RunCancelled: ({ data }) => {
      const { cause: cancelledFor } = data;
      const belowMinimum = cancelledFor === 'BELOW_MINIMUM' && { isMinimumReached: false };
      return { status: 'CANCELLED', takesTime: false, cancelledFor, ...belowMinimum };
    },
    // A run that ends early frees the rest of its time.
    RunCompleted: ({ data: { at } }, { end }) => ({ status: 'COMPLETED', end: earliest(end, at) }),
  }),
} satisfies AssetFolds;

function leaveRun(event: EventOfType<'RunLeft' | 'RunPlaceLapsed'>, tables: AssetTables): void {
  updateRun(event, tables, (run) => withParts(run, partsOfOthers(run, event.data.enterpriseId)));
}

type Costing = EventOfType<`RunCost${'Stated' | 'Approved'}`>;

function updateCost(event: Costing, tables: AssetTables): void {
  const { cost, supplierId, replaces } = event.data;
  updateRun(event, tables, { cost, ...ifSet({ supplierId }) });
  enterInLedger(event, 'RUN_COST', { enterprise: null, minor: cost.minor - (replaces?.cost.minor ?? 0) }, tables);
}

const enterInLedger = (
  { data, occurredAt }: Costing | EventOfType<'RunCostShared'>,
  kind: 'RUN_COST' | 'RUN_INCOME',
  entry: Pick<LedgerRow, 'enterprise' | 'minor'>,
  { ledger }: AssetTables,
): void =>
  // Only income from bookings says whether it is from a member, and how many units of the meter were used.
  ledger.append({
    asset: data.assetId,
    at: occurredAt,
    kind,
    ...entry,
    member: null,
    reference: data.runId,
    units: null,
  });

const partsOfOthers = ({ parts }: RunDocument, enterprise: string): RunPart[] =>
  parts.filter(({ enterpriseId }) => enterpriseId !== enterprise);

/** Returns a run's `parts`, which say what each member brings, with their total quantity as `joined`. */
function withParts({ capacity }: Pick<RunDocument, 'capacity'>, parts: readonly RunPart[]) {
  const joined = parts.reduce((total, { quantity }) => total.plus(quantityToDecimal(quantity)), new Decimal(0));
  return { parts, joined: quantityFromDecimal(joined, capacity.unit) };
}
