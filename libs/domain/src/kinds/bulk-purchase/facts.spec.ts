import type { EnterpriseId } from '@jointly/kernel';
import { committee, delegateOf, memberId, PurchaseStory, treasurer } from '../../testing';
import {
  ApproveAward,
  AwardDirectly,
  CancelBulkPurchase,
  ConfirmPurchase,
  VoidInvoice,
  WithdrawFromPurchase,
} from './commands';

const first = memberId(1);
const third = memberId(3);

const savings = (story: PurchaseStory, stage: string, enterprise: EnterpriseId) =>
  story.facts('saving').filter((saving) => saving.stage === stage && saving.enterprise === enterprise);

describe('the facts of a bulk purchase', () => {
  it('record invitations, responses and intended quantities', () => {
    const story = new PurchaseStory().demand(['100']);
    expect(story.facts('invited')).toHaveLength(3);
    expect(story.facts('responded')).toMatchObject([{ enterprise: first, response: 'JOINED' }]);
    expect(story.facts('intended')).toMatchObject([{ enterprise: first, quantity: story.kg(100) }]);
    expect(story.facts('committed')).toEqual([]);
  });

  it('record only once that an enterprise joined, if it demands and then commits', () => {
    const story = new PurchaseStory().commit(['100']);
    expect(story.facts('responded')).toHaveLength(1);
  });

  it('record a commitment, the amount at risk, and the estimated saving', () => {
    const story = new PurchaseStory({ rules: { disclosure: 'OPEN' } }).commit(undefined, ['120']);
    expect(story.facts('committed')[0]).toMatchObject({
      enterprise: first,
      value: story.money(12_000_00),
      binding: true,
    });
    expect(story.facts('exposure')[0]).toMatchObject({ value: story.money(12_000_00), secured: story.money(0) });
    expect(savings(story, 'ESTIMATED', first)).toMatchObject([
      { basis: 'STANDALONE', class: 'HARD', baselineCost: story.money(10_000_00), jointCost: story.money(9_000_00) },
    ]);
  });

  it('cancel the commitment, its amount at risk and its saving after a withdrawal', () => {
    const story = new PurchaseStory().commit();
    const [made] = story.facts('committed');
    story.does(WithdrawFromPurchase, { enterpriseId: first, reason: 'Less needed.' }, delegateOf(first));
    expect(story.facts('committed').at(-1)).toMatchObject({ binding: false, supersedes: made!.id });
    expect(story.facts('exposure').at(-1)).toMatchObject({ enterprise: first, value: story.money(0) });
    expect(savings(story, 'ESTIMATED', first).at(-1)).toMatchObject({
      quantity: story.kg(0),
      jointCost: story.money(0),
    });
  });

  it('record a contracted saving once the purchase is confirmed, but not for a member whose commitment does not count', () => {
    const story = new PurchaseStory().commit(undefined, ['1000', '1000', '89']);
    story.does(ConfirmPurchase, {});
    expect(savings(story, 'CONTRACTED', first)).toMatchObject([{ jointCost: story.money(9_500_00) }]);
    expect(savings(story, 'CONTRACTED', third)).toEqual([]);
  });

  it('leave no saving for a cancelled purchase', () => {
    const story = new PurchaseStory().commit();
    story.does(ConfirmPurchase, {});
    story.does(CancelBulkPurchase, { reason: 'The ship sank.' });
    expect(savings(story, 'CONTRACTED', first).at(-1)).toMatchObject({ baselineCost: story.money(0) });
  });

  it('record realised savings once the goods are allocated, and restate them after every later invoice', () => {
    const story = new PurchaseStory().order().deliver('600');
    story.invoice([{ kind: 'FREIGHT', minor: 600_00 }], 'F-1');
    expect(savings(story, 'REALISED', first)).toEqual([]);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    story.invoice([{ kind: 'DUTY', minor: 300_00 }], 'D-1');
    expect(savings(story, 'REALISED', first)).toMatchObject([
      { quantity: story.kg(100), baselineCost: story.money(10_000_00), jointCost: story.money(9_100_00) },
      { jointCost: story.money(9_150_00) },
    ]);
  });

  it('link the buyers in the members’ network only once, however many invoices there are', () => {
    const story = new PurchaseStory().order().deliver('600');
    for (const number of ['A-1', 'A-2']) {
      story.invoice([{ kind: 'GOODS', minor: 54_000_00 }], number);
    }
    expect(story.facts('tie').map(({ parties, isCorrection }) => [[...parties].sort(), isCorrection])).toEqual([
      [story.members, undefined],
      [story.members, true],
    ]);
  });

  it('record a baseline when it is verified', () => {
    expect(new PurchaseStory().close().baseline().facts('baselineLocked')).toMatchObject([{ class: 'HARD' }]);
  });

  it('measure a member’s saving against the baseline price for its own quantity', () => {
    const story = new PurchaseStory({ rules: { disclosure: 'OPEN' } }).close(['100', '200', '300']);
    story.baseline([
      { from: '0', unitPrice: story.price('120') },
      { from: '250', unitPrice: story.price('100') },
    ]);
    const offerId = story.offer();
    story.does(AwardDirectly, { offerId, reason: 'The only one.' });
    story.does(ApproveAward, {}, committee);
    story.commitmentOf(third, '200');
    story.commitmentOf(first, '100');
    story.does(ConfirmPurchase, {});
    expect(savings(story, 'ESTIMATED', third).at(-1)?.baselineCost).toEqual(story.money(24_000_00));
    expect(savings(story, 'CONTRACTED', third).at(-1)?.baselineCost).toEqual(story.money(24_000_00));
  });

  it('leave no realised saving while the only invoice for the goods is voided', () => {
    const story = new PurchaseStory().order().deliver('600');
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    story.invoice([{ kind: 'FREIGHT', minor: 600_00 }], 'F-1');
    story.does(VoidInvoice, { invoiceId, reason: 'For another purchase.' }, treasurer);
    const nothing = story.money(0);
    expect(savings(story, 'REALISED', first).at(-1)).toMatchObject({ baselineCost: nothing, jointCost: nothing });
    story.invoice([{ kind: 'GOODS', minor: 51_000_00 }]);
    const restated = { baselineCost: story.money(10_000_00), jointCost: story.money(8_600_00) };
    expect(savings(story, 'REALISED', first).at(-1)).toMatchObject(restated);
  });

  it('record a realised saving of zero if nothing was received', () => {
    const story = new PurchaseStory().order().deliver('600', '0');
    expect(savings(story, 'REALISED', first)).toMatchObject([
      { quantity: story.kg(0), baselineCost: story.money(0), jointCost: story.money(0) },
    ]);
  });
});
