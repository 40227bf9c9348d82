import { ConfirmJoin, JoinEntries, SeparateEntries } from '@jointly/domain';
import { delegateOf, idIn, memberId, PurchaseStory, treasurer } from '@jointly/domain/testing';
import { days, later } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const originalId = memberId(1);
const duplicateId = memberId(3);

/** Three are invited and two answer. The third is a second entry of the first. */
function joined(): PurchaseStory {
  const story = new PurchaseStory({ wants: ['100', '200'] }).demand();
  const proposed = story.does(JoinEntries, {
    duplicateId,
    originalId,
    personIds: [delegateOf(duplicateId)],
    enterpriseIds: [],
  });
  story.does(ConfirmJoin, { joinId: idIn(proposed, 'joinId'), duplicateId, originalId }, treasurer);
  return story;
}

/** The invited of the association, of the purchase, since a moment, and of a period. */
async function countInvited(story: PurchaseStory): Promise<number[]> {
  const period = { from: later(story.world.now, -days(100)), until: later(story.world.now, days(1)) };
  const counts: number[] = [];
  await lookAt(story, async ({ indicators, periods }) => {
    for (const scope of [{}, { action: story.id }, { start: period.from }])
      counts.push((await indicators.participation(scope)).figure.funnel.invited);
    const { funnel } = await periods.results({}, period, { monthEnds: [period.until], currency: 'ETB', members: [] });
    counts.push(funnel.invited);
  });
  return counts;
}

describe('A duplicate entry of a member that was invited to a joint action', () => {
  it('is left out of the participation funnel once it is merged with the original entry', async () => {
    expect(await countInvited(joined())).toEqual([2, 2, 2, 2]);
  });

  it('counts in the participation funnel again once the merge is undone', async () => {
    const story = joined();
    story.does(SeparateEntries, { duplicateId });
    expect(await countInvited(story)).toEqual([3, 3, 3, 3]);
  });
});
