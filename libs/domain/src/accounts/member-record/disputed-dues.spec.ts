import { daysAfter, systemActor } from '@jointly/kernel';
import { Disputes, etb, idIn, PurchaseStory } from '../../testing';
import { duesKind } from '../chart';
import { PostObligation } from '../commands/post-obligation';
import { memberParty } from '../settlement/postings';
import { lenderFiguresIn, member } from '../trust.fixture';

it.each([
  ['before', 1, 0],
  ['after', 20, 26],
])(
  'Dues that were disputed %s their due day, on day %d, are %d days late after a reversal',
  (_when, day, daysPastDue) => {
    const story = new PurchaseStory();
    const action = { kind: duesKind, id: 'dues_1' } as const;
    const dues = { itemId: 'dues', action, amount: etb(100), dueAt: daysAfter(story.world.now, 14) };
    story.does(PostObligation, { party: memberParty(member), ...dues }, systemActor);
    expect(
      new Disputes(story.wait(day)).opens({ enterpriseId: member, lineId: 'dues', action }).refusal,
    ).toBeUndefined();
    const payment = story.wait(40 - day).pay(member, 100_00, { obligationId: 'dues' });
    story.reverse(member, idIn(payment, 'itemId'), daysAfter(story.world.now, 10));
    expect(lenderFiguresIn(story).bills).toMatchObject([{ unpaid: '100.00', daysPastDue }]);
  },
);
