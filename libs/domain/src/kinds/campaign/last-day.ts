// A campaign counts in the books and the results on its last day (`tradedAt`), such as the day of its fair. Until then
// its costs are "held", which means that the books show them as advances. The campaign's end "releases" them, and they
// become costs of that day. Campaigns that were opened up to version 0.7 lack `holdsAmounts`, and hold nothing.
//
// This file finds that day, and the fields of events that hold, release or move costs. `ended.reason` is set if the
// campaign was cancelled. `incurredAt` is set for a cost that states a day of its own.
import { earliest, ifSet, latest, money, sumAmounts, type Instant } from '@jointly/kernel';
import { moveReleases } from '../../accounts/settlement/held-amounts';
import { moveDays } from '../../accounts/settlement/moved-days';
import { creditor } from '../../accounts/settlement/postings';
import { dateTrade, type TradeDay } from '../../accounts/settlement/trade-day';
import type { FairTerms } from './events';
import type { Campaign, CampaignCost } from './state';

/**
 * Returns the last day if the command that ends the campaign states none. That is the day of the earlier end, or else
 * of a past fair, or else today. But a fair that was called off by mistake and is restored did not take place on the
 * day of that mistake.
 */
export function findUsualDay({ fair, ended, holdsAmounts }: Campaign, now: Instant, isCancellation: boolean): TradeDay {
  const usualDay = earliest(now, fair?.heldAt ?? now);
  const neverTookPlace = ended?.reason !== undefined && ended.enterpriseIds.length === 0;
  if (holdsAmounts && neverTookPlace && !isCancellation)
    return { tradedAt: latest(usualDay, ended.tradedAt ?? usualDay) };
  return dateTrade([usualDay], ended);
}

/** Moves what counts on the last day to a corrected one: the held costs, and later costs that state no day. */
export function moveCosts({ campaignId: id, costs, ended, holdsAmounts }: Campaign, to: Instant) {
  const action = { kind: 'campaign', id } as const;
  const change = { from: ended?.tradedAt, to };
  const laterCosts = costs.filter(
    ({ incurredAt, isHeld, tradedAt }) => !incurredAt && !isHeld && tradedAt === change.from,
  );
  const moves = [...laterCosts].map(([costId, { supplierId, awaitsApproval }]) => {
    const parties = awaitsApproval ? [] : [creditor(action, supplierId)];
    return { parties, sourceIds: [costId], ...change };
  });
  return moveDays(action, holdsAmounts ? [...moves, moveReleases(action, 'cost', change)] : moves);
}

/** If a fair has ended on its planned day, a correction of that day moves the end too, though never into the future. */
export function followFairDay(campaign: Campaign, corrected: FairTerms | undefined, now: Instant) {
  const { fair, ended, holdsAmounts } = campaign;
  if (!holdsAmounts || !corrected || !ended || ended.reason !== undefined) return undefined;
  if (ended.tradedAt !== fair?.heldAt || ended.tradedAt === corrected.heldAt) return undefined;
  const tradedAt = earliest(now, corrected.heldAt);
  return { tradedAt, ...moveCosts(campaign, tradedAt) };
}

/** Marks a new cost as held, unless it is dated by the campaign's last day anyway. */
export function markIfHeld({ holdsAmounts, ended }: Campaign, date: TradeDay & { readonly incurredAt?: Instant }) {
  const isOnLastDay = ended && !date.incurredAt && date.tradedAt === ended.tradedAt;
  return holdsAmounts && !isOnLastDay && { isHeld: true as const };
}

/** Once the last day is known, a held cost is released as soon as it is posted or voided. */
export const releaseIfEnded = ({ ended }: Campaign, { isHeld }: Pick<CampaignCost, 'isHeld'>) =>
  isHeld && ifSet({ releasedAt: ended?.tradedAt });

/** The first end releases the costs that were held until then. */
export function releaseHeldCosts({ costs, ended, currency }: Campaign) {
  const heldCosts = [...costs.values()].filter(({ isHeld, voided }) => isHeld && !voided);
  return !ended && heldCosts.length > 0 && { releasedCosts: money(sumAmounts(heldCosts), currency) };
}
