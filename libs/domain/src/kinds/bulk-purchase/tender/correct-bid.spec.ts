import { daysAfter } from '@jointly/kernel';
import { committee, coordinator, idIn, morning, paper, price, PurchaseStory, supplierId } from '../../../testing';
import * as commands from '../commands';

const bid = (amount: string) => {
  const tiers = [{ from: '1', unitPrice: price(amount) }];
  return { supplierId, tiers, charges: [], expiresAt: daysAfter(morning, 50), evidence: paper };
};
const confirms = (story: PurchaseStory, offerId: string) =>
  story.does(commands.ConfirmPaperBid, { offerId }, committee);
const validPrices = ({ purchase }: PurchaseStory) =>
  [...purchase.offers.values()].filter(({ expired }) => !expired).map(({ tiers }) => tiers[0]?.unitPrice.amount);

it('Suppliers can’t be invited to bid in a currency that does not exist', () => {
  const currencies = ['EUR', 'EUO'].map((currency) => ({ currency, rate: '60', source: 'National Bank' }));
  const invitation = { supplierIds: [supplierId], closesAt: daysAfter(morning, 7), delivery: 'Our store', currencies };
  const { refusal } = new PurchaseStory().close().baseline().tries(commands.InviteSuppliers, invitation);
  expect(refusal).toMatchObject({ code: 'UNKNOWN_CURRENCY', field: 'currencies.1.currency' });
});

/** A bid of 80 was entered as 8, and confirmed. */
function mistyped() {
  const story = new PurchaseStory().close().baseline();
  story.does(commands.InviteSuppliers, {
    supplierIds: [supplierId],
    closesAt: daysAfter(morning, 7),
    delivery: 'Our store',
  });
  story.does(commands.ApproveInvitation, {}, committee);
  const corrects = idIn(story.wait(7).does(commands.RecordOffer, bid('8')), 'offerId');
  confirms(story, corrects);
  const opens = () => {
    for (const officer of [coordinator, committee]) story.does(commands.OpenBids, {}, officer);
    story.does(commands.RecordBids, { bids: [] });
  };
  return { story, corrects, opens };
}

describe('A confirmed bid on paper', () => {
  it('is replaced by its correction once another person has confirmed that', () => {
    const { story, corrects } = mistyped();
    const offerId = idIn(story.does(commands.RecordOffer, { ...bid('80'), corrects }), 'offerId');
    expect(validPrices(story)).toEqual(['8']);
    expect(story.tries(commands.ConfirmPaperBid, { offerId }).refusal?.code).toBe('SAME_PERSON');
    confirms(story, offerId);
    expect(validPrices(story)).toEqual(['80']);
  });

  it('can be corrected after the bids are opened only with the original document as evidence', () => {
    const { story, corrects, opens } = mistyped();
    opens();
    story.does(commands.AwardDirectly, { offerId: corrects });
    const evidence = { ...paper, sha256: 'b'.repeat(64) };
    expect(story.tries(commands.RecordOffer, { ...bid('80'), corrects, evidence }).refusal?.field).toBe('evidence');
    confirms(story, idIn(story.does(commands.RecordOffer, { ...bid('80'), corrects }), 'offerId'));
    expect([validPrices(story), story.purchase.award]).toEqual([['80'], undefined]);
  });

  it('can’t have its correction confirmed once the goods are ordered', () => {
    const { story, corrects, opens } = mistyped();
    opens();
    story.does(commands.AwardDirectly, { offerId: corrects });
    story.does(commands.ApproveAward, {}, committee);
    const offerId = idIn(story.does(commands.RecordOffer, { ...bid('80'), corrects }), 'offerId');
    story.order();
    expect(story.tries(commands.ConfirmPaperBid, { offerId }, committee).refusal?.code).toBe('ALREADY_CONFIRMED');
  });
});
