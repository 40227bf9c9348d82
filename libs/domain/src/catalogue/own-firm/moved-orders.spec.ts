import { MovePurchaseOrder } from '../../kinds/bulk-purchase';
import {
  coordinator,
  delegateOf,
  memberId,
  paper,
  price,
  PurchaseStory,
  secondTreasurer,
  treasurer,
} from '../../testing';
import { appoint, decides } from './officers.fixture';

const third = memberId(1);
const wrong = memberId(2);
const right = memberId(3);
const move = {
  ...{ fromEnterpriseId: wrong, enterpriseId: right },
  ...{ termsVersion: 1, maximumLandedUnitPrice: price('99'), evidence: paper },
};

describe('Moving an order that was recorded for the wrong firm to the right one', () => {
  it.each([wrong, right])(
    'can be neither recorded nor approved by a treasurer who acts for one of the two firms (%s)',
    (firm) => {
      const story = new PurchaseStory({ wants: ['100', '200'] }).order();
      appoint(story, treasurer, firm);
      expect(story.tries(MovePurchaseOrder, move, treasurer).refusal?.code).toBe('OWN_MATTER');
      const recorded = story.does(MovePurchaseOrder, move, coordinator);
      expect(decides(story, recorded, treasurer)).toBe('OWN_MATTER');
      expect(decides(story, recorded, delegateOf(third), third)).toBe('NOT_PERMITTED');
      expect(decides(story, recorded, secondTreasurer)).toBeUndefined();
    },
  );
});
