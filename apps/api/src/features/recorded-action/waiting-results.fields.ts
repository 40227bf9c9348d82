// Provisional results: what the records that wait for approval will add to `results`, and whom they wait for.
import { Type } from '@sinclair/typebox';
import { flatMapAsync, uniqBy } from 'es-toolkit';
import { findMissingApprovals, personIdSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, idsOf, instantSchema, moneySchema, nullable, oncePerState, type PersonId } from '@jointly/kernel';
import { defineDocument, recordedActions, type RecordedActionDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { forbidden } from '../../core/http/fault';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { loadWaitingRecord } from '../proposals/record-changes';
import { whoMayDecide } from '../proposals/who-may-decide.fields';

/** The most records whose approvers are looked up. Each look-up runs the rules for every officer. */
const mostChecked = 10;
const mostListed = 200;

const approvalShape = defineDocument('AwaitedApproval', 'An approval for which one or more records wait.', {
  personIds: described(Type.Array(personIdSchema), 'Any one of these people can give it.'),
  isLast: described(Type.Boolean(), 'False if a further approval has to follow, whichever of them gives it.'),
});

const savings = {
  saved: described(
    moneySchema,
    'The saving that papers prove. That of a sale also needs an approver who sold nothing.',
  ),
  softSaved: described(moneySchema, 'The estimated saving.'),
};

const actionShape = defineDocument('WaitingSaving', 'What one record will add to `results` once it is approved.', {
  actionId: described(Type.String({ title: 'ID' }), 'The record that waits.'),
  ...savings,
});

const shape = defineDocument('WaitingResults', 'What the records that wait for approval will add to `results`.', {
  ...savings,
  byAction: described(Type.Array(actionShape), `The first ${mostListed} records, in the order of their entry.`),
  memberCount: described(Type.Integer(), 'How many members took part.'),
  actions: described(Type.Integer(), 'How many records wait.'),
  firstHappenedAt: nullable(instantSchema, 'The day of the oldest of these actions. Null if none waits.'),
  lastHappenedAt: nullable(instantSchema, 'The day of the latest. Null if none waits.'),
  approvals: described(Type.Array(approvalShape), `The next approvals, ${mostChecked} at most.`),
});

async function findNextApproval({ id }: RecordedActionDocument, viewer: Viewer, models: ReadModels) {
  const [proposal] = (await models.proposals.open({ first: 1 }, id)).entries;
  const waiting = proposal && (await loadWaitingRecord(proposal, viewer, models));
  if (!waiting) return [];
  const personIds = idsOf(await whoMayDecide.answer(viewer, proposal, models));
  const completes = (person: PersonId) =>
    findMissingApprovals({ ...waiting, approvedBy: [...waiting.approvedBy, person] }, waiting.firmsOf).isComplete;
  const isLast = personIds.some(completes);
  return [{ personIds: isLast ? personIds.filter(completes) : personIds, isLast }];
}

/** One person's estimates in a cluster have the same approvers, if they have the same supplier. */
const findGroup = ({ id, isEstimate, enteredById, clusterId, supplierId }: RecordedActionDocument): string =>
  isEstimate ? `${enteredById} ${clusterId} ${supplierId}` : id;

/** An import makes the list long, so the result is cached until the read model returns another list. */
const summarize = oncePerState((records: readonly RecordedActionDocument[]) => ({
  days: records.map(({ happenedAt }) => happenedAt).sort(),
  checked: uniqBy(records, findGroup).slice(0, mostChecked),
}));

export const waitingResults = defineField('Query', 'waitingResults', {
  description:
    'Provisional results, for coordinators and treasurers: the new records that wait for approval, without corrections and members’ splits. `results`, reports and statements never include them. A billed sale is taken as unpaid, and so gains nothing yet.',
  type: shape,
  cost: 500,
  waitsFor: [recordedActions, ...whoMayDecide.waitsFor],
  async answer(viewer, _args, models) {
    if (!viewer.isCoordinatorOrTreasurer)
      throw forbidden('Only coordinators and treasurers can see provisional results.');
    const association = await requireAssociation(models);
    const { records, figures } = await models.recordedActions.waiting(association);
    const { days, checked } = summarize(records);
    return {
      ...figures,
      byAction: figures.byAction.slice(0, mostListed),
      firstHappenedAt: days[0] ?? null,
      lastHappenedAt: days.at(-1) ?? null,
      approvals: await flatMapAsync(checked, (record) => findNextApproval(record, viewer, models)),
    };
  },
});
