import { idIn, oilCluster as clusterId, paper, Story } from '../testing';
import { RecordClusterMinutes, RecordTwinningResult, ReportClusterFigure, TwinCluster } from '.';

describe('A correction of a cluster’s record', () => {
  const story = new Story();
  const { now } = story.world;
  const twinId = idIn(story.does(TwinCluster, { clusterId, name: 'Jaén', territory: 'Spain' }), 'twinId');
  const figure = { name: 'Jobs', value: '40', countedAt: now, method: 'A survey.' };

  it.each([
    ['figureId', ReportClusterFigure, figure, 'ClusterFigureVoided'],
    [
      'minutesId',
      RecordClusterMinutes,
      { body: 'COMMISSION', heldAt: now, decided: 'Buy seed.' },
      'ClusterMinutesVoided',
    ],
    [
      'resultId',
      RecordTwinningResult,
      { twinId, kind: 'VISIT', title: 'Mills', happenedAt: now },
      'TwinningRecordRemoved',
    ],
  ])('voids the record named by its %s and records a new one in its place', (field, command, record, voided) => {
    const records = (more: object = {}) =>
      story.tries(command as never, { clusterId, ...record, evidence: paper, ...more });
    const corrects = idIn(records(), field);
    expect(records({ corrects }).events.map(({ type }) => type)).toEqual([
      voided,
      expect.stringMatching(/Re[cp]or[dt]ed$/),
    ]);
    expect([records({ corrects }), records({ corrects: twinId })].map(({ refusal }) => refusal?.field)).toEqual([
      'corrects',
      'corrects',
    ]);
  });
});
