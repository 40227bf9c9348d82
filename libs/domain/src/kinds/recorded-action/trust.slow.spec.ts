// Compares a member's figures of trust in two histories: one with a generated record, and one without.
import * as fc from 'fast-check';
import { daysBefore } from '@jointly/kernel';
import { ConfirmRecordedAction, WithdrawRecordedAction } from '.';
import { lenderFiguresIn, member, passDays, trustIn } from '../../accounts/trust.fixture';
import { bills, delegateOf, etb, memberId, RecordStory, withGoodRecord } from '../../testing';

const anyVersion = fc.record({ share: fc.constantFrom(1, 300, 500, 900), daysAgo: fc.constantFrom(0, 70, 300) });
const anyCase = fc.record({
  kind: fc.constantFrom(...(['SALE', 'SALE', 'SALE', 'PURCHASE', 'CAMPAIGN', 'MACHINE'] as const)),
  paid: fc.constantFrom(0, 0, 200_00, 800_00),
  daysBeforeRecord: fc.constantFrom(2, 13, 68),
  daysBetween: fc.constantFrom(0, 45),
  isConfirmed: fc.boolean(),
  versions: fc.array(anyVersion, { minLength: 1, maxLength: 3 }),
});
const runs = { seed: 3, numRuns: 40, endOnFailure: true };

/** A member with a good record owes 500, which are due after 10 days. */
function owing(dayCount: number, paid = 0): RecordStory {
  const story = withGoodRecord(new RecordStory(), member, [400_00, 400_00, 400_00, 400_00]);
  bills(story, member, 500_00, 10);
  if (paid > 0) story.pay(member, paid);
  passDays(story, dayCount);
  return story;
}

function states(story: RecordStory, kind: RecordStory['flour']['kind'], { share = 0, daysAgo = 0 }): void {
  const rows = [member, memberId(2)].map((enterpriseId) => ({ enterpriseId, quantity: '1' }));
  const figures = { rows, amount: etb(2 * share), costs: undefined, happenedAt: daysBefore(story.world.now, daysAgo) };
  story.records({ kind, settlement: 'BILLED', ...figures, corrects: story.id || undefined });
}

const figuresIn = (story: RecordStory) => ({ ...trustIn(story), lender: lenderFiguresIn(story) });

test('Any record that is withdrawn leaves every figure of trust as it was', async () => {
  const property = fc.property(anyCase, ({ kind, paid, daysBeforeRecord, daysBetween, isConfirmed, versions }) => {
    const story = owing(daysBeforeRecord, paid);
    for (const version of versions) {
      states(story, kind, version);
      if (isConfirmed) story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));
      passDays(story, daysBetween);
    }
    story.does(WithdrawRecordedAction, { reason: 'Invented.' });
    story.approves();
    expect(figuresIn(story)).toEqual(figuresIn(owing(daysBeforeRecord + versions.length * daysBetween, paid)));
  });
  await fc.assert(property, runs);
});

test('The proceeds of any recorded sale count for a late bill like a payment on the day of the approval', async () => {
  const property = fc.property(fc.constantFrom(12, 20, 68, 120), anyVersion, anyVersion, (dayCount, first, second) => {
    const recorded = owing(dayCount);
    const paid = owing(dayCount);
    const share = Math.min(first.share, second.share);
    states(recorded, 'SALE', first);
    paid.pay(member, share * 100);
    for (const story of [recorded, paid]) passDays(story, 20);
    states(recorded, 'SALE', { ...second, share });
    expect(trustIn(recorded)).toEqual(trustIn(paid));
    expect(lenderFiguresIn(recorded)).toEqual({ ...lenderFiguresIn(paid), bills: expect.any(Array) });
  });
  await fc.assert(property, runs);
});
