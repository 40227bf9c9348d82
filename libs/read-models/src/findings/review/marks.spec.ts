import * as domain from '@jointly/domain';
import { delegateOf, etb, idIn, memberId, Story, treasurer } from '@jointly/domain/testing';
import { daysAfter, systemActor } from '@jointly/kernel';
import { newPaper, wait } from '../findings.fixture';
import { review, spend } from './review.fixture';

const detailsIn = async (story: Story) => (await review(story)).flatMap(({ markDetails }) => markDetails);

describe('The marks say what they saw', () => {
  it('of an expense: the earlier entry, the reference, and the days by which it is dated back', async () => {
    const story = new Story();
    const [evidence, paidAt] = [newPaper(), story.world.now];
    spend(story, 300, { evidence, reference: 'GAR-5501' });
    const earlier = { earlier: story.world.log.length - 1, comparedAt: paidAt, amount: etb(300) };
    wait(story, 75);
    spend(story, 450, { evidence });
    spend(story, 90, { reference: 'gar 5501', paidAt });
    expect(await detailsIn(story)).toMatchObject([
      { mark: 'PAPER_REUSED', subject: 'Paper and ink.', ...earlier },
      { mark: 'NO_PAPER', subject: 'gar 5501' },
      { mark: 'BACKDATED', days: 75 },
      { mark: 'REFERENCE_REUSED', subject: 'gar 5501', ...earlier },
    ]);
  });

  it('of a write-off: the days until it was due, the reversed payment, and what was not entered', async () => {
    const story = new Story();
    const { now: paidAt } = story.world;
    const bill = { party: { kind: 'MEMBER', id: memberId(1) }, itemId: 'bill_0' } as const;
    const owed = { amount: etb(1_000), action: { kind: 'dues', id: 'batch_1' }, dueAt: daysAfter(paidAt, 30) };
    story.does(domain.PostObligation, { ...bill, ...owed }, systemActor);
    story.reverse(memberId(1), idIn(story.pay(memberId(1), 40_000), 'itemId'));
    story.does(domain.ReportPayment, { ...bill, amount: etb(1_000), paidAt, through: 'CASH' }, delegateOf(memberId(1)));
    story.pay(memberId(1), 70_000);
    wait(story, 5);
    story.confirm(story.does(domain.WriteOff, { ...bill, reason: 'Ill.', beforeDue: true }, treasurer));
    expect(await detailsIn(story)).toMatchObject([
      { mark: 'BEFORE_DUE', days: 25 },
      { mark: 'AFTER_REVERSAL', amount: etb(400) },
      { mark: 'LESS_THAN_REPORTED', amount: etb(300) },
    ]);
  });
});
