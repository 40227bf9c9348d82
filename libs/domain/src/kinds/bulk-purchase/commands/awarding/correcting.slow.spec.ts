import { days, later } from '@jointly/kernel';
import {
  cda,
  committee,
  coordinator,
  delegateOf,
  idIn,
  memberId,
  morning,
  paper,
  PurchaseStory,
  supplierId,
  verifier,
} from '../../../../testing';
import {
  ApproveAward,
  ConfirmPurchase,
  DeclareBaseline,
  RecordOffer,
  RejectBaseline,
  VerifyBaseline,
  WithdrawFromPurchase,
} from '..';

const prices = (story: PurchaseStory, amount: string) => [{ from: '0', unitPrice: story.price(amount) }];

describe('correcting the baseline price of a purchase', () => {
  const declaration = (story: PurchaseStory, amount: string) => ({
    basis: 'STANDALONE' as const,
    schedule: prices(story, amount),
    source: 'The shop',
    quotedAt: morning,
    evidence: paper,
  });
  const correct = (
    story: PurchaseStory,
    amount: string,
    corrects = story.purchase.baselines.findKey(() => true) ?? '',
  ) => story.does(DeclareBaseline, { ...declaration(story, amount), corrects });
  const frozenPrice = ({ purchase }: PurchaseStory) =>
    purchase.commitments.get(memberId(1))?.baselines[0]?.unitPrice.amount;

  it('replaces the verified price, also in existing commitments, once another person has verified the correction', () => {
    const story = new PurchaseStory().charge();
    const baselineId = idIn(correct(story, '120'), 'baselineId');
    expect(frozenPrice(story)).toBe('100');
    story.does(VerifyBaseline, { baselineId }, verifier);
    expect([frozenPrice(story), [...story.purchase.baselines.keys()]]).toEqual(['120', [baselineId]]);
  });

  it('flags the correction with isAfterOffer only if an offer is recorded already', () => {
    expect(correct(new PurchaseStory().close().baseline(), '120').events[0]?.data).not.toHaveProperty('isAfterOffer');
    expect(correct(new PurchaseStory().award(), '120').events[0]?.data).toHaveProperty('isAfterOffer', true);
  });

  it('leaves only the latest correction awaiting verification if it is done several times', () => {
    const story = new PurchaseStory().award();
    const [originalId] = story.purchase.baselines.keys();
    correct(story, '130', idIn(correct(story, '120'), 'baselineId'));
    const baselineId = idIn(correct(story, '140', originalId), 'baselineId');
    expect([...story.purchase.baselines.keys()].sort()).toEqual([originalId, baselineId].sort());
  });

  it('keeps the verified price if the correction is rejected', () => {
    const story = new PurchaseStory().award();
    const { baselines } = story.purchase;
    story.does(RejectBaseline, { baselineId: idIn(correct(story, '120'), 'baselineId'), reason: 'No.' }, verifier);
    expect([...story.purchase.baselines]).toEqual([...baselines]);
  });

  it('refuses a baseline with another basis once an offer is recorded', () => {
    const story = new PurchaseStory().award();
    const [corrects = ''] = story.purchase.baselines.keys();
    const benchmark = { ...declaration(story, '120'), basis: 'BENCHMARK' as const };
    expect(story.tries(DeclareBaseline, { ...benchmark, corrects }).refusal?.field).toBe('basis');
    expect(story.tries(DeclareBaseline, benchmark).refusal?.code).toBe('BASELINES_ARE_FIXED');
  });
});

describe('correcting a supplier’s offer', () => {
  function correct(story: PurchaseStory, amount: string, actor = coordinator) {
    const corrects = story.purchase.offers.findKey(({ expired }) => !expired) ?? '';
    const expiresAt = later(morning, days(20));
    return story.tries(
      RecordOffer,
      {
        supplierId,
        tiers: prices(story, amount),
        charges: [],
        expiresAt,
        evidence: paper,
        corrects,
      },
      actor,
    );
  }

  it('leaves only the corrected offer valid', () => {
    const story = new PurchaseStory().close().baseline();
    story.offer();
    const offerId = idIn(correct(story, '80'), 'offerId');
    expect([...story.purchase.offers.filter(({ expired }) => !expired).keys()]).toEqual([offerId]);
  });

  it('stores the address of its evidence as the supplier’s personal data while it waits', () => {
    const story = new PurchaseStory().commit();
    correct(story, '80');
    const findData = (type: string) => story.world.log.findLast((event) => event.type === type)?.data;
    expect(findData('ChangeProposed')).toMatchObject({
      subjectId: supplierId,
      evidence: paper,
      said: { evidence: { uri: null } },
    });
    expect(findData('OfferRecorded')).toMatchObject({ corrects: expect.any(String), evidence: paper });
  });

  it('makes the award need a new approval, and keeps the members’ commitments', () => {
    const story = new PurchaseStory().commit();
    correct(story, '80');
    expect(story.tries(ConfirmPurchase, {}).refusal?.code).toBe('NO_AWARD');
    story.does(ApproveAward, {}, committee);
    story.does(ConfirmPurchase, {});
    expect(story.purchase.confirmation?.landedCost).toEqual(story.money(48_000_00));
  });

  it('lets members withdraw their commitments while the award awaits its new approval', () => {
    const story = new PurchaseStory().commit();
    const enterpriseId = memberId(1);
    correct(story, '80');
    story.does(WithdrawFromPurchase, { enterpriseId, reason: 'Too late.' }, delegateOf(enterpriseId));
    expect(story.purchase.commitments.has(enterpriseId)).toBe(false);
  });

  it('is refused to a cluster development agent if the offer is awarded', () => {
    expect(correct(new PurchaseStory().commit(), '80', cda).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('is refused after the order', () => {
    expect(correct(new PurchaseStory().order(), '80').refusal?.code).toBe('ALREADY_CONFIRMED');
  });
});
