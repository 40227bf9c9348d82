import * as domain from '@jointly/domain';
import { coordinator, delegateOf, etb, idIn, memberId, receipt, RecordStory, treasurer } from '@jointly/domain/testing';
import { lookAt } from '../../testing/look-at';

const first = memberId(1);
const party = { kind: 'MEMBER', id: first } as const;
const inCash = { through: 'CASH' } as const;

/** What is in the books, what members confirmed, and what has only the officers' word. */
const readParts = (story: RecordStory) =>
  lookAt(story, async ({ results, directory }) => {
    const request = { lines: await results.lines(), currency: 'ETB', mandates: await directory.mandates() };
    return Object.values((await results.backing(request))!).map(({ minor }) => minor / 100);
  });

describe('A member with a bill of 255 and a saving of 75', () => {
  let story: RecordStory;
  beforeEach(() => {
    story = new RecordStory().records({ settlement: 'BILLED' });
  });

  const findBillId = () => story.account(first).items.find(({ kind }) => kind === 'OBLIGATION')!.itemId;
  const describePayment = (amount: number) => ({ party, amount: etb(amount), paidAt: story.world.now, ...inCash });
  const report = (amount: number) =>
    story.world.ask(domain.ReportPayment, { ...describePayment(amount), itemId: findBillId() }, delegateOf(first));

  it('confirms cash without a receipt by reporting it', async () => {
    report(255);
    story.pay(first, 255_00, inCash);
    expect(await readParts(story)).toEqual([0, 75, 75]);
  });

  it('confirms nothing if it is an officer’s firm', async () => {
    story.owns(coordinator, 1);
    report(255);
    story.pay(first, 255_00, inCash);
    expect(await readParts(story)).toEqual([0, 0, 150]);
  });

  it('confirms no more than it reported', async () => {
    report(17);
    story.pay(first, 170_00, { ...inCash, obligationId: findBillId() });
    story.pay(first, 85_00, inCash);
    expect(await readParts(story)).toEqual([0, 5, 145]);
  });

  it('confirms each instalment that it reports, until that is reversed', async () => {
    report(85);
    const paymentId = idIn(story.pay(first, 85_00, inCash), 'itemId');
    report(17);
    story.pay(first, 17_00, inCash);
    expect(await readParts(story)).toEqual([0, 30, 120]);
    story.reverse(first, paymentId);
    expect(await readParts(story)).toEqual([0, 5, 145]);
  });

  it('does not confirm what is in the books already', async () => {
    report(85);
    story.pay(first, 85_00, { evidence: receipt });
    story.pay(first, 170_00, inCash);
    expect(await readParts(story)).toEqual([25, 0, 125]);
  });

  it('confirms nothing once the entry is rejected and the report withdrawn', async () => {
    report(255);
    const payment = { ...describePayment(255), direction: 'IN', reference: 'Cash' } as const;
    const itemId = idIn(story.world.ask(domain.EnterPayment, payment, treasurer), 'itemId');
    story.world.ask(domain.RejectItem, { party, itemId, reason: 'No money came.' }, coordinator);
    story.world.ask(domain.WithdrawPaymentNotice, { party, itemId: findBillId() }, delegateOf(first));
    story.pay(first, 255_00, inCash);
    expect(await readParts(story)).toEqual([0, 0, 150]);
  });
});
