import { days, instant, later, type PersonId } from '@jointly/kernel';
import { bulkPurchaseStream } from '../../../../framework/streams';
import { coordinator, idIn, morning, PurchaseStory, supplierId, testAssociation, treasurer } from '../../../../testing';
import { OpenBulkPurchaseAgain } from '..';
import type { Purchase } from '../../state/purchase';

describe('A coordinator opens a purchase again', () => {
  const prepayment = { share: '0.5', dueAt: later(morning, days(62)) };
  const story = new PurchaseStory({ terms: { prepayment } }).award().wait(100);
  const again = (more = {}, actor: PersonId = coordinator) =>
    story.tries(OpenBulkPurchaseAgain, { previousPurchaseId: story.id, ...more }, actor);
  const day = (count: number) => later(story.world.now, days(count));

  it('with its item and terms, as much time as before, and the name of its supplier but no award', () => {
    const opened = again();
    const purchase = story.world.state<Purchase>(bulkPurchaseStream(testAssociation, idIn(opened, 'purchaseId')));
    const deadlines = {
      demandClosesAt: day(30),
      commitmentsCloseAt: day(60),
      prepayment: { share: '0.5', dueAt: day(62) },
    };
    expect(purchase).toMatchObject({ title: 'Niger seed', item: story.item, terms: { ...story.terms, ...deadlines } });
    expect(opened.events).toMatchObject([{ data: { previousPurchaseId: story.id, previousSupplierId: supplierId } }]);
    expect(purchase.award).toBeUndefined();
  });

  it('with another title and deadline, which the later deadlines follow', () => {
    expect(again({ title: 'Seed for May', demandClosesAt: day(5) }).events).toMatchObject([
      { data: { title: 'Seed for May', terms: { demandClosesAt: day(5), commitmentsCloseAt: day(35) } } },
    ]);
  });

  it('and is refused an impossible deadline or an unknown purchase, and others are refused', () => {
    const answers = [
      again({ demandClosesAt: day(-1) }),
      again({ demandClosesAt: instant('2200-12-30') }),
      again({ previousPurchaseId: 'purchase_none' }),
      again({}, treasurer),
    ];
    expect(answers.map(({ refusal }) => [refusal?.code, refusal?.field])).toEqual([
      ['DEADLINE_PASSED', 'demandClosesAt'],
      ['INVALID_INPUT', 'demandClosesAt'],
      ['NOT_FOUND', 'previousPurchaseId'],
      ['NOT_PERMITTED', undefined],
    ]);
  });
});
