// Checks a bid when its supplier sends it. It is recorded only when all bids are opened.
import { inputRefusals, type Command, type Instant, type JsonObject, type Refusal } from '@jointly/kernel';
import { isAnOffer } from '../commands/awarding/award';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';
import { bidSchema, takesBids, type Bid } from './commands';
import { type Tender, areBidsSealed } from './tender';

/** The refusal for a bid that comes after the deadline or the end of the purchase. */
export function lateBidRefusal({ status }: Purchase, tender: Tender, now: Instant): Refusal | undefined {
  if (status !== 'UNDERWAY' || !areBidsSealed(tender)) return refusal('BIDS_CLOSED');
  return takesBids(tender, now) ? undefined : refusal('BID_IS_LATE');
}

/** Sets `exchange`, the rate of the bid's currency. It comes from the invitation, and never from the supplier. */
function withInvitationsRate(tender: Tender, sent: JsonObject) {
  const { exchange: _, ...withoutExchange } = sent;
  const [firstTier] = (sent['tiers'] ?? []) as readonly { readonly unitPrice: { readonly currency: string } | null }[];
  const bidCurrency = firstTier?.unitPrice?.currency;
  const foreignCurrency = tender.currencies?.find((allowed) => allowed.currency === bidCurrency);
  if (!foreignCurrency) return withoutExchange;
  const { currency: _currency, ...exchange } = foreignCurrency;
  return { ...withoutExchange, exchange };
}

/**
 * Checks what a supplier sent, and returns either the bid as it would be recorded or the refusals. A bid in a foreign
 * currency gets the exchange rate that the invitation fixed for that currency.
 */
export function checkedBid(purchase: Purchase, tender: Tender, sent: JsonObject): Bid | readonly Refusal[] {
  const bid = withInvitationsRate(tender, sent);
  const invalidFields = inputRefusals(bidSchema, bid);
  if (invalidFields.length > 0) return invalidFields;
  // The offer has to be valid when the bids are opened, which is after the deadline.
  const commandAtDeadline = { data: bid, now: tender.closesAt } as unknown as Command<Bid>;
  const noLookups = undefined;
  const offerRefusal = isAnOffer(purchase, commandAtDeadline, noLookups);
  return offerRefusal ? [offerRefusal] : (bid as unknown as Bid);
}
