import { WithdrawRecordedAction } from '@jointly/domain';
import { memberId, oilCluster, RecordStory, SplitStory } from '@jointly/domain/testing';
import { daysBefore, idsOf } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const story = new RecordStory();
const silent = story.records().id;
const helped = story.records({ title: 'Salt', hasAgentHelped: true }).id;
const corrected = story.records({ title: 'Yeast', hasAgentHelped: true }).id;
story.corrects({ title: 'Yeast', hasAgentHelped: false });

test('A record counts as helped by an agent only while it says so', () =>
  lookAt(story, async ({ recordedActions }) => {
    expect(await recordedActions.helpedByAgent([silent, helped, corrected])).toEqual([helped]);
  }));

test('A cluster’s list has only its own records', () =>
  lookAt(story, async ({ recordedActions }) => {
    const listIds = async (cluster: string) =>
      idsOf((await recordedActions.records({ first: 9 }, { clusterId: cluster })).entries);
    expect(await listIds(oilCluster)).toEqual([corrected, helped, silent]);
    expect(await listIds('cluster_shoes')).toEqual([]);
  }));

test('The list is filtered by reader, member and phase, and is counted and paged by day', async () => {
  const splits = new SplitStory();
  const author = memberId(1);
  const named = memberId(2);
  const stranger = memberId(4);
  const happenedAt = daysBefore(splits.world.now, 5);
  splits.splits({ title: 'Approved' });
  splits.approves();
  splits.splits({ title: 'Corrected', splitNumber: 2, happenedAt });
  splits.approves();
  const rows = [{ enterpriseId: author }, { enterpriseId: memberId(3) }];
  splits.splits({ title: 'Corrected', corrects: splits.id, happenedAt, rows });
  splits.approves();
  splits.splits({ title: 'Waiting', splitNumber: 3, happenedAt: daysBefore(splits.world.now, 3) });
  // Members get withdrawn records, so only approved ones may be withdrawn.
  expect(splits.tries(WithdrawRecordedAction, { reason: 'Returned.' }).refusal).toBeDefined();
  await lookAt(splits, async ({ recordedActions }) => {
    const count = async (filter: object) =>
      (await recordedActions.records({ first: 1 }, { ...filter, byDay: true })).total;
    expect([await count({ own: [author] }), await count({ own: [named] }), await count({ own: [stranger] })]).toEqual([
      3, 2, 0,
    ]);
    const officer = { own: [], isOfficer: true };
    expect([await count(officer), await count({ ...officer, phase: 'RECORDED' })]).toEqual([3, 2]);
    expect([
      await count({ ...officer, enterpriseId: author }),
      await count({ ...officer, enterpriseId: named }),
    ]).toEqual([3, 1]);

    const byEntry = await recordedActions.records({ first: 9 });
    const [waiting, corrected, approved] = byEntry.entries;
    expect(byEntry.total).toBeUndefined();
    expect((await recordedActions.records({ first: 1 }, { byDay: true })).entries).toEqual([approved]);
    const rest = await recordedActions.records({ first: 2, after: approved!.since }, { byDay: true });
    expect(rest).toEqual({ entries: [waiting, corrected], hasNextPage: false, total: 3 });
  });
});
