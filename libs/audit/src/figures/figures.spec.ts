import {
  associationStream,
  ConfirmJoin,
  translateToStoredFacts,
  JoinEntries,
  type ActiveAssociation,
} from '@jointly/domain';
import { delegateOf, idIn, memberId, PurchaseStory, testAssociation, treasurer } from '@jointly/domain/testing';
import { History } from '../history';
import { Figures } from './figures';

describe('The auditor’s figures', () => {
  it('do not count a duplicate enterprise as invited once it is joined to its original', () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).demand();
    const pair = { originalId: memberId(1), duplicateId: memberId(3) };
    const proposed = story.does(JoinEntries, { ...pair, personIds: [delegateOf(pair.duplicateId)], enterpriseIds: [] });
    story.does(ConfirmJoin, { ...pair, joinId: idIn(proposed, 'joinId') }, treasurer);
    const history = new History();
    const figures = new Figures();
    for (const event of story.world.log) {
      const { before, after } = history.add(event);
      figures.take(event, translateToStoredFacts(before, event, after, history.timeZoneOf(event)));
    }
    const { rules } = story.world.state<ActiveAssociation>(associationStream(testAssociation));
    const { funnel, members } = figures.all(rules).participation;
    expect([funnel.invited, members.length]).toEqual([2, 2]);
  });
});
