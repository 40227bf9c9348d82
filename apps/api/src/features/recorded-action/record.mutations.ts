import { clusterIdSchema, RecordJointAction, withWholeDays, type RecordInput } from '@jointly/domain';
import { optional, orThrow } from '@jointly/kernel';
import { directory, recordedActionShape } from '@jointly/read-models';
import { allOrNothing } from '../../core/commands/handler';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { firstCluster } from '../parties/first-cluster.mutations';

export const returns = [changedEntity(recordedActionShape)];

const associationQuery = defineQuery({
  waitsFor: [directory],
  answer: async (_viewer, _args: object, { directory }) => orThrow(await directory.association(), 'the association'),
});

export const recordMutation = mutation(RecordJointAction, {
  returns,
  creates: ['recordId', idOfStream],
  add: { clusterId: optional(clusterIdSchema, 'The cluster that it is for. Absent for the association’s first one.') },
  handle: allOrNothing(async (work, data) => {
    const { clusterId } = data['clusterId'] === undefined ? await firstCluster(work, {}) : data;
    const { timeZone } = await work.ask(associationQuery, {});
    return work.send(RecordJointAction, withWholeDays({ ...data, clusterId } as RecordInput, timeZone));
  }),
});
