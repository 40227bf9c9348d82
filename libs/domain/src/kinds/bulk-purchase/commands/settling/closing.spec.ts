import { associationStream } from '../../../../framework/streams';
import { idIn, oilCluster, PurchaseStory, roleGranted, testAssociation, verifier } from '../../../../testing';
import { CancelBulkPurchase, OpenBulkPurchase } from '..';

describe('a member of the commission', () => {
  const commissioner = verifier;
  function withCommission(): PurchaseStory {
    const story = new PurchaseStory();
    story.world.tell(associationStream(testAssociation), roleGranted(commissioner, 'COMMISSION'));
    return story;
  }
  function proposed(): PurchaseStory {
    const story = withCommission();
    const opening = { clusterId: oilCluster, title: 'Niger seed', item: story.item, terms: story.terms };
    story.id = idIn(story.does(OpenBulkPurchase, opening, commissioner), 'purchaseId');
    return story;
  }
  const callOff = (story: PurchaseStory) =>
    story.tries(CancelBulkPurchase, { reason: 'Twice.' }, commissioner).refusal?.code;

  it('can cancel a purchase that they opened, but only until a member commits to buy', () => {
    expect(callOff(proposed().demand())).toBeUndefined();
    expect(callOff(proposed().commit())).toBe('NOT_PERMITTED');
  });

  it('can’t call off a purchase that another person opened', () => {
    expect(callOff(withCommission().open())).toBe('NOT_PERMITTED');
  });
});
