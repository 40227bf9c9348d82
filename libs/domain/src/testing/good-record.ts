// Gives a member a history of payments, for specs about paying ahead.
import { days, later, money, systemActor, type EnterpriseId, type Instant } from '@jointly/kernel';
import { PostObligation } from '../accounts';
import type { Story } from './story';

type AnyStory = Story<'purchaseId'> | Story<'agreementId' | 'roundId'>;

/** Bills the member for an order round that is not in the log. If `dueInDays` is below zero, it was due in the past. */
export function bills(
  story: AnyStory,
  id: EnterpriseId,
  minor: number,
  dueInDays: number,
  itemId = `bill${dueInDays}`,
): void {
  const { world } = story;
  const { now } = world;
  const dueAt = later(now, days(dueInDays));
  // A bill is overdue only if the account showed it on its due day.
  if (dueAt < now) world.now = dueAt;
  postBill(story, id, minor, dueAt, itemId);
  world.now = now;
}

function postBill(story: AnyStory, id: EnterpriseId, minor: number, dueAt: Instant, itemId: string): void {
  const action = { kind: 'orderRound', id: `round_${itemId}` } as const;
  const bill = { itemId, action, amount: money(minor, story.currency), dueAt };
  story.world.ask(PostObligation, { party: { kind: 'MEMBER', id }, ...bill }, systemActor);
}

/** The member has paid one of these amounts on time in each of the last months. */
export function withGoodRecord<SomeStory extends AnyStory>(
  story: SomeStory,
  id: EnterpriseId,
  amounts: readonly number[],
): SomeStory {
  for (const [index, minor] of amounts.entries()) {
    const dueInDays = 31 * (index - amounts.length);
    const dueAt = later(story.world.now, days(dueInDays));
    postBill(story, id, minor, dueAt, `bill${dueInDays}`);
    story.pay(id, minor, { paidAt: dueAt, evidence: receipt });
  }
  return story;
}

export const receipt = { uri: 'file:receipt.pdf', sha256: 'b'.repeat(64) };
