import { Decimal, type JsonObject } from '@jointly/kernel';
import { committee, coordinator, delegateOf, memberId, paper, PurchaseStory, supplierId } from '../../testing';
import * as commands from './commands';
import { calculatePackSize } from './rules/packs';
import { quote, quoteRefusal } from './rules/quote';

const inBags = () => new PurchaseStory({ terms: { packSize: '25' }, wants: ['50', '25', '225'] });
const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

describe('a purchase of goods in bags of 25 kg', () => {
  const asks = (change: JsonObject, actor = delegateOf(first)) => {
    const story = inBags().invite();
    const demand = { enterpriseId: first, quantity: story.kg(50), termsVersion: 1, ...change };
    return story.tries(commands.RegisterDemand, demand, actor).refusal;
  };

  it.each([
    ['105', '100', '125'],
    ['10', '25', '50'],
    ['124.999', '100', '125'],
  ])('refuses a demand of %s kg, and suggests %s or %s kg instead', (value, less, more) => {
    const params = { pack: '25 kg', less: `${less} kg`, more: `${more} kg` };
    const refusal = asks({ quantity: { value, unit: 'kg' } });
    expect(refusal).toMatchObject({ code: 'NOT_WHOLE_PACKS', field: 'quantity' });
    expect(refusal!.message).toBe(
      `The goods come in packages of ${params.pack}. Take ${params.less} or ${params.more}.`,
    );
  });

  it('refuses a quantity that is not whole bags, even on a signed paper or as a flexible maximum', () => {
    const quantity = { value: '30', unit: 'kg' };
    expect(asks({ quantity, evidence: paper }, coordinator)?.code).toBe('NOT_WHOLE_PACKS');
    expect(asks({ flexibleMaximum: { value: '60', unit: 'kg' } })?.field).toBe('flexibleMaximum');
    expect(asks({ quantity: { value: '75', unit: 'kg' } })).toBeUndefined();
  });

  it('refuses a commitment or a price quote for a fraction of a bag', () => {
    const story = inBags().award();
    const commitment = {
      enterpriseId: first,
      quantity: story.kg(60),
      maximumLandedUnitPrice: story.price('200'),
      termsVersion: 1,
    };
    expect(story.tries(commands.MakeCommitment, commitment, delegateOf(first)).refusal?.code).toBe('NOT_WHOLE_PACKS');
    expect(quoteRefusal(story.purchase, story.kg(60))?.code).toBe('NOT_WHOLE_PACKS');
    expect(story.order().purchase.confirmation!.quantity).toEqual(story.kg(300));
  });

  it('quotes the price of one more bag, and the gap to the threshold in whole bags', () => {
    const story = new PurchaseStory({ terms: { packSize: '25' }, wants: ['50', '50', '50'] }).award();
    story.commitmentOf(first, '50');
    const { oneUnitMore, threshold } = quote(story.purchase, first, story.kg(50), { banded: false })!;
    expect(oneUnitMore.total).toEqual(story.money(75 * 9_500));
    expect(threshold.quantityGap).toEqual(story.kg(250));
  });

  it.each([
    ['250', ['50', '25', '175']],
    ['275', ['50', '25', '200']],
    ['290', ['50', '25', '215']],
    ['10', ['0', '0', '10']],
  ])('divides a delivery of %s kg of the ordered 300 kg among the members in whole bags', (came, expected) => {
    const story = inBags().order().deliver(came);
    story.does(commands.DeclareDeliveryComplete, {});
    const shares = [first, second, third].map((id) => story.purchase.accepted!.get(id)!.value);
    expect(shares).toEqual(expected);
    expect(Decimal.sum(...shares).toFixed()).toBe(came);
  });

  it('refuses a renewed demand that is not whole bags if the bag size came with a change of terms', () => {
    const story = new PurchaseStory().demand(['110', '200']);
    const terms = { ...story.terms, packSize: '25' };
    story.does(commands.ChangeTerms, { termsVersion: 1, terms });
    const renewed = { enterpriseId: first, quantity: story.kg(110), termsVersion: 2 };
    expect(story.tries(commands.RegisterDemand, renewed, delegateOf(first)).refusal?.code).toBe('NOT_WHOLE_PACKS');
  });

  it('needs a bag size that is positive and not finer than the item’s unit allows', () => {
    const opening = (packSize: string) => () => new PurchaseStory({ terms: { packSize } }).open();
    expect(opening('0')).toThrow('QUANTITY_NOT_POSITIVE');
    expect(opening('0.0001')).toThrow('QUANTITY_TOO_FINE');
  });
});

describe('an offer in bags of 25 kg', () => {
  const offer = { pack: { value: '25', unit: 'kg' } };
  const terms = { minimumQuantity: { value: '100', unit: 'kg' } };
  const awarded = () => new PurchaseStory({ offer, terms }).award(['30', '40', '35']);

  it('makes members commit to whole bags, and shares a short delivery in whole bags', () => {
    const story = awarded();
    expect(() => story.commitmentOf(first, '30')).toThrow('NOT_WHOLE_PACKS');
    story.order(['25', '50', '50']).deliver('100').does(commands.DeclareDeliveryComplete, {});
    expect([...story.purchase.accepted!.values()].map(({ value }) => value).sort()).toEqual(['25', '25', '50']);
  });

  it('allows a price quote for a fraction of a bag only for the quantity that the member demanded earlier', () => {
    const story = awarded();
    expect(quoteRefusal(story.purchase, story.kg(30), first)).toBeUndefined();
    expect(quoteRefusal(story.purchase, story.kg(40), first)?.code).toBe('NOT_WHOLE_PACKS');
  });

  it('makes members order in multiples of 50 kg if the purchase’s terms name bags of 10 kg', () => {
    expect(calculatePackSize(new PurchaseStory({ offer, terms: { packSize: '10' } }).award().purchase)).toBe('50');
  });

  it('can’t be ordered while commitments from an earlier award add up to 105 kg, which is not whole bags', () => {
    const story = new PurchaseStory({ terms }).close(['30', '40', '35']).baseline();
    const tiers = [{ from: '1', unitPrice: story.price('96') }];
    const expiresAt = story.terms.commitmentsCloseAt;
    story.does(commands.RecordOffer, { supplierId, tiers, charges: [], expiresAt, evidence: paper, ...offer });
    story.does(commands.AwardDirectly, { offerId: story.offer() });
    story.does(commands.ApproveAward, {}, committee);
    story.commit(['30', '40', '35']).does(commands.WithdrawAward, { reason: 'It has no seed left.' });
    story.does(commands.ApproveAward, {}, committee);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.message).toMatch(/105 kg.*packages of 25 kg/);
    expect(story.commit(['25', '50', '50']).order().purchase.confirmation!.quantity).toEqual(story.kg(125));
  });

  it('is refused if the bag size is zero or in another unit', () => {
    const offering = (value: string, unit: string) => () =>
      new PurchaseStory({ offer: { pack: { value, unit } } }).award();
    expect(offering('0', 'kg')).toThrow('QUANTITY_NOT_POSITIVE');
    expect(offering('25', 'l')).toThrow('WRONG_UNIT');
  });
});
