import {
  associationStream,
  defaultRules,
  MakeCommitment,
  quote,
  quoteShape,
  WithdrawFromPurchase,
} from '@jointly/domain';
import { delegateOf, memberId, PurchaseStory, testAssociation } from '@jointly/domain/testing';
import { toAction, bulkPurchaseShape, type PurchaseDocument } from '@jointly/read-models';
import { visiblePart } from '../../core/rights/visibility';

const spy = memberId(1);
const rival = memberId(2);
const opened = { openedBy: delegateOf(spy), since: 1 } as PurchaseDocument;

/** All that a member is told of a purchase while it commits to one quantity after the other, to find out a rival's. */
function spiedOn(rivalTakes: string): unknown[] {
  const story = new PurchaseStory({ members: 5 }).award(['100', '100', '100', '100', '100']);
  story.commitmentOf(rival, rivalTakes);
  return ['1', '50', '99', '150', '199', '200', '250', '299', '300', '600', '950'].map((own) => {
    const { termsVersion } = story.purchase;
    const bid = { quantity: story.kg(own), maximumLandedUnitPrice: story.price('1000'), termsVersion };
    const answer = story.tries(MakeCommitment, { enterpriseId: spy, ...bid }, delegateOf(spy));
    const action = visiblePart({ own: [spy] }, bulkPurchaseShape, toAction(testAssociation, story.state, opened));
    const price = quote(story.purchase, spy, story.kg(own), { banded: true })!;
    const { estimatedCost } = story.purchase.commitments.get(spy)!;
    story.does(WithdrawFromPurchase, { enterpriseId: spy, reason: 'Only looking.' }, delegateOf(spy));
    return [answer.refusal, action, visiblePart({}, quoteShape, price), estimatedCost];
  });
}

it('A running purchase still shows totals only as ranges after the association switches to open disclosure', () => {
  const story = new PurchaseStory().commit();
  const rules = { ...defaultRules('ETB'), disclosure: 'OPEN', version: 2 };
  story.world.tell(associationStream(testAssociation), { type: 'RulesChanged', data: { rules } });
  const later = new PurchaseStory({}, story.world).open();
  const shown = [story, later].map(({ state }) => toAction(testAssociation, state, opened).disclosure);
  expect(shown).toEqual(['BANDED', 'OPEN']);
});

describe('A member who commits and withdraws to find out how much a rival orders', () => {
  it('gets the same answers from the API whatever quantity the rival orders', () => {
    const observed = spiedOn('100');
    for (const quantity of ['1', '101', '250', '900']) expect(spiedOn(quantity)).toEqual(observed);
  });
});
