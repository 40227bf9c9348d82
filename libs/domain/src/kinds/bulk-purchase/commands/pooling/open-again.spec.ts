import { days, instant, later, type PersonId } from '@jointly/kernel';
import { bulkPurchaseStream } from '../../../../framework/streams';
import { coordinator, idIn, morning, PurchaseStory, supplierId, testAssociation, treasurer } from '../../../../testing';
import { OpenBulkPurchaseAgain } from '..';
import type { Purchase } from '../../state/purchase';

describe('Repeating an earlier purchase', () => {
  const prepayment = { share: '0.5', dueAt: later(morning, days(62)) };
  const story = new PurchaseStory({ terms: { prepayment } }).award().wait(100);
  const again = (more = {}, actor: PersonId = coordinator) =>
    story.tries(OpenBulkPurchaseAgain, { previousPurchaseId: story.id, ...more }, actor);
  const day = (count: number) => later(story.world.now, days(count));

  it('copies its item, terms and time spans, and names its supplier without awarding', () => {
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

  it('accepts another title and demand deadline, and shifts the later deadlines', () => {
    expect(again({ title: 'Seed for May', demandClosesAt: day(5) }).events).toMatchObject([
      { data: { title: 'Seed for May', terms: { demandClosesAt: day(5), commitmentsCloseAt: day(35) } } },
    ]);
  });

  it('is refused for an impossible deadline, for an unknown purchase, and to a treasurer', () => {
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
