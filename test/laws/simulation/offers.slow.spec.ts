// Checks what law 13 can't: joint actions with many members, and commands that must not be offered.
import 'reflect-metadata';
import '../../../apps/api/src/app.module';
import { article, coordinator, delegateOf, PurchaseStory, RoundStory, type Story } from '@jointly/domain/testing';
import { parseStreamId, type PersonId } from '@jointly/kernel';
import { Viewer } from '../../../apps/api/src/core/rights/viewer';
import { listViewerActions } from '../../../apps/api/src/features/joint-actions/viewer-actions.fields';
import { FoldedModels } from './folded-models';

const members = 100;

async function listOffers(
  { world, stream }: Pick<Story, 'world' | 'stream'>,
  person: PersonId,
  enterpriseId: string | null = null,
) {
  const folded = new FoldedModels();
  for (const event of world.log) folded.add(event);
  const models = folded.at(world.now);
  const viewer = await Viewer.of(person, models);
  const actions = await listViewerActions(viewer, { id: parseStreamId(stream).id, enterpriseId }, models);
  return actions.filter(({ refusal }) => !refusal).map(({ command }) => command);
}

const openRound = () => new RoundStory({ members }).agreed([article('F1', '10')]).opened();

describe('viewerActions', () => {
  it('offers to move an order if only the last member has none', async () => {
    const story = new PurchaseStory({ members, wants: Array<string>(members - 1).fill('10') }).order();
    expect(await listOffers(story, coordinator)).toEqual(
      expect.arrayContaining(['correctCommitment', 'movePurchaseOrder']),
    );
  });

  it('offers orders by phone until the last member has a basket', async () => {
    const story = openRound();
    for (const member of story.members.slice(0, -1)) story.fill(member, { F1: 1 });
    expect(await listOffers(story, coordinator)).toEqual(
      expect.arrayContaining(['recordPhoneOrder', 'recordPhoneOrders', 'moveRoundBasket', 'setBaskets']),
    );
    story.fill(story.members.at(-1)!, { F1: 1 });
    expect(await listOffers(story, coordinator)).not.toContain('recordPhoneOrders');
  });

  it('offers no correction while members can change their commitments', async () => {
    const offers = await listOffers(new PurchaseStory().commit(), coordinator);
    expect(offers).not.toContain('correctCommitment');
    expect(offers).toContain('recordPhoneOrders');
  });

  it('offers a member nothing about a competitor', async () => {
    for (const story of [new PurchaseStory().order(), openRound().closedWith({ F1: 1 }, { F1: 2 }).ordered()]) {
      const delegate = delegateOf(story.members[0]!);
      expect(await listOffers(story, delegate)).toEqual([]);
      expect(await listOffers(story, delegate, story.members[1])).toEqual([]);
    }
  });
});
