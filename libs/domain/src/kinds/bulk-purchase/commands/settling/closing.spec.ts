import { goods, voids } from '../../../../accounts/billing-again.fixture';
import { freeCredit } from '../../../../accounts/state/balances';
import { associationStream } from '../../../../framework/streams';
import {
  idIn,
  memberId,
  oilCluster,
  PurchaseStory,
  roleGranted,
  supplierId,
  testAssociation,
  verifier,
} from '../../../../testing';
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

describe('a purchase whose last bill is settled because another purchase’s invoice is voided', () => {
  const depositor = memberId(2);

  function play(deposit: number) {
    const corrected = new PurchaseStory().order().deliver('600');
    const invoiceId = corrected.invoice(goods());
    for (const id of corrected.members) corrected.pay(id, corrected.owes(id));
    const story = new PurchaseStory({}, corrected.world).charge();
    for (const id of story.members.slice(1)) story.pay(id, story.owes(id));
    story.pay(supplierId, -story.owes(supplierId));
    if (deposit > 0) story.pay(depositor, deposit, { advanceFor: { kind: 'bulkPurchase', id: story.id } });
    voids(corrected, invoiceId);
    return { story, corrected, readFreeCredit: () => freeCredit(story.account(depositor)) };
  }

  it('keeps its deposits if that invoice is entered again, and closes once the bill is paid', () => {
    const { story, corrected, readFreeCredit } = play(100);
    corrected.invoice(goods());
    expect([story.purchase.status, readFreeCredit()]).toEqual(['UNDERWAY', 0]);
    story.pay(memberId(1), story.owes(memberId(1)));
    expect([story.purchase.status, readFreeCredit()]).toEqual(['CLOSED', 100]);
  });

  it('closes and frees its deposits after 14 days if no invoice follows', () => {
    const { story, readFreeCredit } = play(100);
    const creditBefore = readFreeCredit();
    story.wait(14).world.tick(story.stream);
    expect([story.purchase.status, readFreeCredit() - creditBefore]).toEqual(['CLOSED', 100]);
  });

  it('closes at once if it holds no deposit', () => {
    expect(play(0).story.purchase.status).toBe('CLOSED');
  });
});
