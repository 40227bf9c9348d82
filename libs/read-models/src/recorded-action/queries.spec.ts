import { oilCluster, RecordStory } from '@jointly/domain/testing';
import { idsOf } from '@jointly/kernel';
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
      idsOf((await recordedActions.records({ first: 9 }, undefined, cluster)).entries);
    expect(await listIds(oilCluster)).toEqual([corrected, helped, silent]);
    expect(await listIds('cluster_shoes')).toEqual([]);
  }));
