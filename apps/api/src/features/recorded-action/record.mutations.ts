import { omit } from 'es-toolkit';
import { clusterIdSchema, RecordJointAction, withWholeDays, type RecordInput } from '@jointly/domain';
import type { Outcome } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { ifSet, optional } from '@jointly/kernel';
import { directory, recordedActions, sharedAssets, recordedActionShape } from '@jointly/read-models';
import { unknownId, type MutationContext } from '../../core/commands/handler';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { loadTimeZone } from './repeats/days';
import { loadPartyNames } from './repeats/parties';
import { sendUnlessCounted } from './repeats/refusing';
import { withoutMembersTexts } from './split/corrected-texts';

export const returns = [changedEntity(recordedActionShape)];

type SentRecord = Omit<RecordInput, 'clusterId'> & Partial<Pick<RecordInput, 'clusterId'>>;

async function findClusterId({ corrects }: SentRecord, models: ReadModels): Promise<string> {
  const [corrected] = corrects ? await models.recordedActions.recordsById([corrects]) : [];
  const clusterId = corrected?.clusterId ?? (await models.directory.clusters({ first: 1 })).entries[0]?.id;
  // An association without a cluster has no members.
  if (!clusterId) throw unknownId('enterprise', 'rows.0.enterpriseId');
  return clusterId;
}

/**
 * The rules on officers' interests follow a party's id. So a typed name is replaced by the id of the supplier or buyer
 * with that name, if an officer has or had an interest in it. Other names stay as they were sent.
 */
export async function linkInterest<Sent extends SentRecord>(record: Sent, models: ReadModels) {
  if (record.supplierId) return record;
  for (const supplierId of (await loadPartyNames(models)).listNamedLike(record, 'suppliers'))
    if (await models.directory.wasInterestStatedIn(supplierId)) return { ...omit(record, ['partyName']), supplierId };
  return record;
}

/** Whether the members paid the group for its own machine. The income of a member's machine goes to that member. */
async function isForOwnMachine({ machineId, supplierId, partyName, partyMemberId }: SentRecord, models: ReadModels) {
  if (!machineId || (supplierId ?? partyName ?? partyMemberId)) return false;
  const machine = await models.sharedAssets.asset(machineId);
  return machine !== undefined && machine.owner.kind !== 'ENTERPRISE';
}

/**
 * Adds the cluster, the member that bears the party's name, and whether the machine is the group's own. It also moves
 * each time to the start of its day.
 */
export async function completeRecord(record: SentRecord, models: ReadModels): Promise<RecordInput> {
  const namesakes = (await loadPartyNames(models)).listNamedLike(record, 'members');
  const partyMemberId = namesakes.find((id) => id === record.partyMemberId) ?? namesakes[0];
  const clusterId = record.clusterId ?? (await findClusterId(record, models));
  const isOwnMachine = (await isForOwnMachine(record, models)) || undefined;
  return withWholeDays(
    { ...(await linkInterest(record, models)), clusterId, ...ifSet({ partyMemberId, isOwnMachine }) } as RecordInput,
    await loadTimeZone(models),
  );
}

const completedRecord = defineQuery({
  waitsFor: [directory, recordedActions, sharedAssets],
  latest: true,
  answer: async (_viewer, record: SentRecord, models) =>
    // A member's unchanged texts are left out of the correction of its split, since they could not be erased there.
    withoutMembersTexts(await completeRecord(record, models), models),
});

/** Sends a record for approval. The server refuses it if it would count something twice. */
const sendRecord = async (work: MutationContext, record: SentRecord): Promise<Outcome> =>
  sendUnlessCounted(work, RecordJointAction, await work.ask(completedRecord, record));

export const recordMutation = mutation(RecordJointAction, {
  returns,
  creates: ['recordId', idOfStream],
  // Clients may also set the other fields that the server finds.
  omit: ['isOwnMachine'],
  add: {
    clusterId: optional(
      clusterIdSchema,
      'The cluster that it is for. Absent for that of the corrected record, or else the association’s first one.',
    ),
  },
  handle: (work, data) => sendRecord(work, data as SentRecord),
});
