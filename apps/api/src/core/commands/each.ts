// Carries out the entries of a list one by one.
import { hash } from 'node:crypto';
import { maxBy } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { Envelope } from '../graphql/types/mutation-payload';
import type { Answer } from './handler';

interface List<Item> {
  /** The input field with the list. */
  readonly field: string;
  readonly items: readonly Item[];
  readonly idempotencyKey: string;
  /** A name that distinguishes each item from the others. It must be the same when the list is sent again. */
  readonly nameOf: (item: Item, index: number) => string;
  /** Items of one group are carried out in their order. */
  readonly groupOf: (item: Item) => string;
}

/** Carries out one item. `envelope` has the item's own idempotency key, and `path` is its place, as in "payments.3". */
type CarryOutItem<Item> = (item: Item, envelope: Envelope, path: string) => Promise<Answer>;

/**
 * Carries out each item of a list separately. Items of different groups are carried out at the same time, so that they
 * reach the disk together. If an item is refused, the others are still carried out, and `userErrors` names the refused
 * one.
 */
export async function carryOutEach<Item>(
  { field, items, idempotencyKey, nameOf, groupOf }: List<Item>,
  carryOut: CarryOutItem<Item>,
): Promise<{ readonly answer: Answer; readonly created: readonly string[] }> {
  const groups = groupBy(items.entries(), ([, item]) => groupOf(item));
  const answers: Answer[] = [];
  await inParallel([...groups.values()], async (group) => {
    for (const [index, item] of group) {
      const key = JSON.stringify([idempotencyKey, nameOf(item, index)]);
      const itemEnvelope = { idempotencyKey: hash('sha256', key, 'base64url') };
      answers[index] = await carryOut(item, itemEnvelope, `${field}.${index}`);
    }
  });
  // The consistency token of the answer that is furthest in the log covers all other answers too.
  const latestAnswer = maxBy(answers, ({ position }) => Number(position ?? -1));
  return {
    answer: {
      consistencyToken: latestAnswer?.consistencyToken ?? null,
      userErrors: answers.flatMap(({ userErrors }) => userErrors),
      createdId: null,
    },
    created: answers.flatMap(({ createdId }) => createdId ?? []),
  };
}

const itemsAtOnce = 24;

/**
 * Calls `carryOut` for each item, for at most 24 at the same time. All workers take their items from one iterator.
 * After a failure, no further item is begun. The error is thrown only when the running items have ended, so that the
 * answer can cover everything that was recorded.
 */
export async function inParallel<Item>(
  items: readonly Item[],
  carryOut: (item: Item, index: number) => Promise<unknown>,
): Promise<void> {
  const remaining = items.entries();
  const failures: unknown[] = [];
  const worker = async (): Promise<void> => {
    for (const [index, item] of remaining) {
      if (failures.length === 0) await carryOut(item, index);
    }
  };
  const workers = Array.from({ length: itemsAtOnce }, () => worker().catch((error: unknown) => failures.push(error)));
  await Promise.all(workers);
  if (failures.length > 0) throw failures[0];
}
