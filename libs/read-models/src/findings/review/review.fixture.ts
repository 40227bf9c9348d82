// Reads the review of a story, for tests.
import * as domain from '@jointly/domain';
import { etb, idIn, treasurer, type Story } from '@jointly/domain/testing';
import type { Instant } from '@jointly/kernel';
import type { ReviewPeriod } from '../../accounts';
import { lookAt } from '../../testing/look-at';
import { newPaper } from '../findings.fixture';
import { completeReview } from './complete';
import type { Unseal } from './documents';

const unseal: Unseal = (text) => (typeof text === 'string' ? text : (text?.field.ciphertext ?? null));

export async function review(
  story: Pick<Story, 'world'>,
  periodStartsAt: Instant | null = null,
  periodEndsAt: Instant | null = null,
) {
  const lines = await lookAt(story, ({ findings }) => findings.review({ periodStartsAt, periodEndsAt }, unseal));
  return lines.toSorted((first, second) => first.since - second.since);
}

/** Each line as its kind, its amount in birr and its marks. */
export const linesOf = async (...asked: Parameters<typeof review>) =>
  (await review(...asked)).map(({ kind, amount, marks }) =>
    [kind, ...(amount ? [amount.minor / 100] : []), ...marks].join(' '),
  );

/** The complete review, with the money out of the association's cash book. @param most the most postings to read */
export async function fullReview(story: Pick<Story, 'world'>, asked: Partial<ReviewPeriod> = {}, most?: number) {
  const period = { periodStartsAt: null, periodEndsAt: null, ...asked };
  return lookAt(story, async ({ accounts, findings }) => {
    const { outflows, books, isComplete } = await accounts.outflows(period, most);
    const lines = completeReview({ outflows, entries: await findings.review(period, unseal) });
    return { lines: lines.toSorted((first, second) => first.since - second.since), books, isComplete };
  });
}

export function spend(story: Story, birr: number, more: object = { evidence: newPaper() }): string {
  const expense = {
    category: 'OFFICE',
    amount: etb(birr),
    paidAt: story.world.now,
    reason: 'Paper and ink.',
    ...more,
  } as const;
  return idIn(story.confirm(story.does(domain.EnterExpense, expense, treasurer)), 'itemId');
}

export const reverseOwn = (story: Story, itemId: string) =>
  idIn(
    story.confirm(
      story.does(
        domain.ReverseItem,
        { party: { kind: 'BOOK', id: 'association' }, itemId, reason: 'Wrong.' },
        treasurer,
      ),
    ),
    'itemId',
  );
