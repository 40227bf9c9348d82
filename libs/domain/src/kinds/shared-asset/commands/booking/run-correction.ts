// Corrects who was absent from a run that took place, and who is owed its cost.
import { isEqual, xor } from 'es-toolkit';
import { accept, ifSet } from '@jointly/kernel';
import { coordinatorsAndTreasurers, needsSecondPerson } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { FieldValues } from '../../../../framework/schemas';
import { creditorFields, supplierDebt, supplierIsKnown, withCreditor } from '../../../../joint-action/creditor';
import type { SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { costSharedEvents, onRun, runExists } from '../../rules/runs';
import { assetCommand } from '../asset-command';
import { newCostId } from '../upkeep/cost';
import { absentField, absenteesHadJoined, isCompleted, runIdField } from './run';

const fields = { ...runIdField, ...absentField, supplierId: creditorFields.supplierId };

const changesSettledRun = onRun<FieldValues<typeof fields>>(({ bill, stated, completed }, { data }) => {
  if (!bill || (stated && !stated.isRejected)) return refusal('RUN_COST_OPEN');
  const isSame = bill.supplierId === data.supplierId && isEqual(completed?.absent, [...(data.absent ?? [])].sort());
  return isSame ? refusal('NOTHING_TO_CORRECT', { field: 'absent' }) : undefined;
});

export const CorrectCompletedRun = needsSecondPerson(
  assetCommand({
    type: 'CorrectCompletedRun',
    description:
      'A coordinator or treasurer corrects who was absent from a run, and to which supplier its cost is owed. Members’ parts of the cost stay. It takes two people.',
    fields,
    lookups: withCreditor,
    allowed: [...coordinatorsAndTreasurers, supplierIsKnown],
    rules: [runExists, isCompleted, absenteesHadJoined, changesSettledRun],
    allowedWhenClosed: true,
    decide: (command, asset, known) => {
      const { id, now, data } = command;
      const { assetId, runId, supplierId } = data;
      const run = getOrThrow(asset.runs, runId);
      const { bill, completed } = run;
      if (!bill || !completed) return accept();
      const costId = newCostId(id);
      const absent = [...(data.absent ?? [])].sort();
      const former = { costId: bill.costId, ...ifSet({ supplierId: bill.supplierId }) };
      const moved = supplierId !== bill.supplierId && {
        ...supplierDebt(command, known),
        costId,
        cost: bill.cost,
        former,
      };
      const changed = xor(absent, completed.absent);
      // The parts say who was absent. They are stated again with the same amounts.
      const parts = costSharedEvents(asset, { ...run, completed: { ...completed, absent } }, { ...bill, costId }, now);
      return accept<SharedAssetEvent>(
        { type: 'CompletedRunCorrected', data: { assetId, runId, absent, ...(moved && { moved }) } },
        ...parts.filter(({ data: part }) => 'enterpriseId' in part && changed.some((one) => one === part.enterpriseId)),
      );
    },
  }),
);
