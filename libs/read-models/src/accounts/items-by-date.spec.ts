import { memberId, PurchaseStory } from '@jointly/domain/testing';
import { sortBy } from 'es-toolkit';
import { lookAt } from '../testing/look-at';

test('Account items sorted by date can be read page by page, oldest or newest first', async () => {
  const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
  for (const member of [1, 2, 1]) story.wait(1).pay(memberId(member), 100_00);
  await lookAt(story, async ({ accounts }) => {
    const all = sortBy((await accounts.items({ first: 99 })).entries, ['datedAt', 'since']);
    const after = [all[2]!.datedAt, all[2]!.since];
    expect(await accounts.itemsByDate({ first: 2 }, {}, after)).toEqual({ items: all.slice(3, 5), total: all.length });
    expect((await accounts.itemsByDate({ first: 9, backward: true }, {}, after)).items).toEqual([all[1], all[0]]);
  });
});
