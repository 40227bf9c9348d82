import { clusterStream } from '../../framework/streams';
import {
  article,
  AssetStory,
  CampaignStory,
  clusterCreated,
  ConsortiumStory,
  coordinator,
  MarkStory,
  oilCluster,
  PurchaseStory,
  RoundStory,
  SaleStory,
  testAssociation,
} from '../../testing';
import { actionStream, CorrectCluster } from './cluster';

const clusterId = 'cluster_leather';

type Action = Pick<CampaignStory, 'world' | 'id'>;

function moves({ world, id }: Action, to = clusterId) {
  world.tell(clusterStream(testAssociation, clusterId), {
    ...clusterCreated,
    data: { ...clusterCreated.data, clusterId },
  });
  return world.ask(CorrectCluster, { actionId: id, clusterId: to }, coordinator);
}

function clusterOf({ world, id }: Action) {
  const stream = actionStream({ association: testAssociation, data: { id } });
  return stream && world.state<{ readonly clusterId: string }>(stream).clusterId;
}

function openRound(): Action {
  const { world, named } = new RoundStory().agreed([article('FLOUR', '100')]).opened();
  return { world, id: named.roundId };
}

describe('The cluster of a joint action', () => {
  it.each<[string, () => Action]>([
    ['purchase', () => new PurchaseStory().order()],
    ['round', openRound],
    ['machine', () => new AssetStory()],
    ['sale', () => new SaleStory()],
    ['campaign', () => new CampaignStory()],
    ['consortium', () => new ConsortiumStory({ until: 'PROPOSED' })],
  ])('is corrected for a %s once a second person has approved it', (_kind, begin) => {
    const story = begin();
    const proposed = moves(story);
    expect(clusterOf(story)).toBe(oilCluster);
    story.world.approved(proposed);
    expect(clusterOf(story)).toBe(clusterId);
  });

  it('can’t be changed to an unknown cluster, and can’t be set for a quality mark', () => {
    const refusals = [moves(new CampaignStory(), 'cluster_none'), moves(new MarkStory())];
    expect(refusals.map(({ refusal }) => refusal?.field)).toEqual(['clusterId', 'actionId']);
  });
});
