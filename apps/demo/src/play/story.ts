import type { Progress } from '@jointly/terminal';
import { morningOf, type ServerClock } from '../clock';
import type { OilCast } from '../founding';
import {
  committedUnderway,
  failedPurchasePlan,
  settledPurchasePlans,
  underwayPurchasePlan,
  type PurchasePlan,
} from '../story/purchases';
import { keepBooks } from './books';
import { orderPackaging } from './packaging';
import { planLeaving } from './people';
import { commit, pool } from './pooling';
import type { PurchaseInPlay } from './purchase';
import { settle } from './settling';

/** The ids of the oil pressers' purchases, by their state at the end of the story. */
export interface Story {
  readonly settled: readonly string[];
  readonly failed: string;
  readonly underway: string;
}

/**
 * A year of the oil pressers. Three purchases are completed, one fails because too few take part, and one is in the
 * middle of its commitments. Between them, members order packaging, and the treasurer keeps the books.
 */
export async function playOilPressersYear(cast: OilCast, clock: ServerClock, progress: Progress): Promise<Story> {
  const memberCount = cast.members.length;
  await keepBooks(cast, clock);
  await orderPackaging(cast, clock);
  planLeaving(cast, clock);
  /** Plays one purchase to its award, and calls `continuePurchase` two days later. Returns the purchase's id. */
  const playPurchase = async (
    plan: PurchasePlan,
    steps: number,
    continuePurchase: (purchase: PurchaseInPlay) => Promise<void>,
  ): Promise<string> => {
    progress.begin(plan.title, steps);
    await clock.passTo(morningOf(plan.opensOn));
    const purchase = await pool(plan, { cast, clock, step: () => progress.step() });
    await clock.pass(2);
    await continuePurchase(purchase);
    progress.end();
    await clock.pass(4);
    return purchase.purchaseId;
  };

  const [first, second, third] = settledPurchasePlans;
  const playToEnd = async (purchase: PurchaseInPlay): Promise<void> => {
    await commit(purchase);
    await clock.pass(5);
    await settle(purchase);
  };
  // Each member has two steps: it states its demand, and commits.
  const settledIds = [
    await playPurchase(first, 2 * memberCount, playToEnd),
    await playPurchase(second, 2 * memberCount, playToEnd),
  ];
  const failedId = await playPurchase(
    failedPurchasePlan,
    memberCount + failedPurchasePlan.responding,
    async (purchase) => {
      await commit(purchase);
      // At the deadline the commitments are below the minimum, and the purchase fails by itself.
      await clock.pass(28);
    },
  );
  settledIds.push(await playPurchase(third, 2 * memberCount, playToEnd));
  const underwayId = await playPurchase(underwayPurchasePlan, memberCount + committedUnderway, (purchase) =>
    commit(purchase, committedUnderway),
  );
  return { settled: settledIds, failed: failedId, underway: underwayId };
}
