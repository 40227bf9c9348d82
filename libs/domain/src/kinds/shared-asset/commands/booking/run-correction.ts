// Corrects a joint run that took place: which members were absent, and which supplier is owed the cost.
import { isEqual, xor } from 'es-toolkit';
import { accept, ifSet } from '@jointly/kernel';
import { dateTrade } from '../../../../accounts/settlement/trade-day';
import { coordinatorsAndTreasurers, needsSecondPerson } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { FieldValues } from '../../../../framework/schemas';
import { withSame } from '../../../../framework/replacing';
import { creditorFields, supplierDebt, supplierIsKnown, withCreditor } from '../../../../joint-action/creditor';
import type { SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { costSharedEvents, onRun, runExists } from '../../rules/runs';
import { assetCommand } from '../asset-command';
import { newCostId } from '../upkeep/cost';
import { absentField, absenteesHadJoined, isCompleted, runIdField } from './run';

const fields = { ...runIdField, ...absentField, supplierId: creditorFields.supplierId };

/**
 * The run's cost must be shared already (`bill`), with no other cost waiting for approval (`stated`). The correction
 * must change the supplier or the list of absent members.
 */
const changesSettledRun = onRun<FieldValues<typeof fields>>(({ bill, stated, completed }, { data }) => {
  const isCostAwaitingApproval = stated && !stated.isRejected;
  if (!bill || isCostAwaitingApproval) return refusal('RUN_COST_OPEN');
  const absent = [...(data.absent ?? [])].sort();
  const changesNothing = bill.supplierId === data.supplierId && isEqual(completed?.absent, absent);
  return changesNothing ? refusal('NOTHING_TO_CORRECT', { field: 'absent' }) : undefined;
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
    replacesWaiting: withSame('runId'),
    decide: (command, asset, known) => {
      const { id, now, data } = command;
      const { assetId, runId, supplierId } = data;
      const run = getOrThrow(asset.runs, runId);
      const { bill, completed } = run;
      if (!bill || !completed) return accept();
      const costId = newCostId(id);
      const absent = [...(data.absent ?? [])].sort();
      const formerDebt = { costId: bill.costId, ...ifSet({ supplierId: bill.supplierId }) };
      const isOtherSupplier = supplierId !== bill.supplierId;
      // If the supplier changes, the debt moves from the former supplier to the new one, under a new id.
      // `dateTrade` gives the moved debt the `tradedAt` of the original bill.
      const movedDebtField = isOtherSupplier
        ? {
            moved: { ...supplierDebt(command, known), costId, cost: bill.cost, former: formerDebt },
            ...dateTrade([], bill),
          }
        : {};
      // The event with a member's part of the cost also says whether the member was absent. So that event is recorded
      // again, with the same amount, for each member whose absence changes.
      const changedMembers = new Set<string>(xor(absent, completed.absent));
      const correctedRun = { ...run, completed: { ...completed, absent } };
      const eventsOfAllMembers = costSharedEvents(asset, correctedRun, { ...bill, costId }, now);
      const eventsOfChangedMembers = eventsOfAllMembers.filter(
        ({ data: eventData }) => 'enterpriseId' in eventData && changedMembers.has(eventData.enterpriseId),
      );
      return accept<SharedAssetEvent>(
        { type: 'CompletedRunCorrected', data: { assetId, runId, absent, ...movedDebtField } },
        ...eventsOfChangedMembers,
      );
    },
  }),
);
