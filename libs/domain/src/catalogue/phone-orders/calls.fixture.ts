import { RecordPhoneOrder } from '../../kinds/order-round';
import { article, kg, memberId, price, PurchaseStory, RoundStory } from '../../testing';
import { MakeCommitmentByPhone } from './commands';

const enterpriseId = memberId(1);

export const storiesOfCalls = {
  'an order by phone'() {
    const story = new RoundStory().agreed([article('FLOUR', '100')]).opened();
    story.does(RecordPhoneOrder, { enterpriseId, lines: [{ article: 'FLOUR', quantity: '2' }] });
    return story;
  },
  'a commitment by phone'() {
    const story = new PurchaseStory().award();
    const commitment = { quantity: kg(150), maximumLandedUnitPrice: price('99'), termsVersion: 1 };
    story.does(MakeCommitmentByPhone, { enterpriseId, ...commitment });
    return story;
  },
};
