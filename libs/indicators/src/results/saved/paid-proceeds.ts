// The gain of a joint sale is what it brought beyond the "baseline", which traders would have paid the sellers. Only
// money that has arrived counts. If a buyer has paid 1,190 of 1,200 and the baseline is 1,000, the gain is 190. While
// it has paid 1,000 or less, nothing is compared, since an open bill is no loss. Amounts are in minor units.
import { clamp, sortBy, sumBy } from 'es-toolkit';
import { Decimal, sumMinor, type ResultFact } from '@jointly/kernel';
import { isRecorded } from '../../scope';
import type { FactNamed, StandingFacts } from '../standing-facts';
import { scale } from './comparisons';

type Proceeds = FactNamed<'proceeds'>;
type Seller = Proceeds['sellers'][number];

/**
 * A payment covers the price and its tax in proportion. Returns the part for the price, rounded down. If 300 are open
 * of 1,000 plus 200 of tax, that is 750.
 */
export function calculatePaidPrice(price: number, tax: number, open: number): number {
  const billed = price + tax;
  return billed > open ? new Decimal(billed - open).times(price).divToInt(billed).toNumber() : 0;
}

/**
 * Returns the facts of a sale with the sellers' earnings lowered to what is paid. A write-off counts as paid, since the
 * association bears it. `version` is that of the results' formula.
 */
export function countPaidProceeds(facts: StandingFacts, version: number): StandingFacts {
  const [stated] = facts.named('proceeds');
  if (!stated?.sellers.length) return facts;
  const proceeds = version < 7 ? stated : { ...stated, ...stated.corrected };
  // `shared` is the part of the price that was credited to the sellers so far, before costs.
  const { price, tax, shared } = proceeds;
  const open = sumBy(facts.named('owedByBuyer'), (bill) => bill.open);
  if (open === 0 && isRecorded(facts.action)) return facts;

  const paid = calculatePaidPrice(price, tax, open);
  const sellers = takeOffUnpaid(proceeds.sellers, Math.max(0, shared - paid));
  const isMoreToCome = Math.min(paid, shared) < price;
  // In `facts.with`, a seller's new `compared` replaces its earlier one. Without baselines, it shows no gain.
  if (isMoreToCome && !hasGain(sellers, proceeds))
    return facts.with(facts.named('compared').map((use) => ({ ...use, baselines: [] })));
  return facts.with([
    ...sellers.map((seller) => compareSeller(facts, proceeds, seller)),
    deferWriteOff(facts, proceeds, paid),
  ]);
}

const sumEarnings = (sellers: readonly Seller[]): number => sumBy(sellers, ({ earned }) => Math.max(0, earned));

/**
 * Shares the unpaid amount by what the sellers earned: with 10 unpaid, 600 and 400 become 594 and 396. Each takes its
 * part of the rest, so no cent is lost.
 */
function takeOffUnpaid(sellers: readonly Seller[], unpaid: number): Seller[] {
  const rest = { unpaid, earnings: sumEarnings(sellers) };
  return sortBy(sellers, ['enterprise']).map((seller) => {
    const earnings = sumEarnings([seller]);
    const part = scale(rest.unpaid, earnings, rest.earnings);
    rest.unpaid -= part;
    rest.earnings -= earnings;
    return { ...seller, earned: seller.earned - part };
  });
}

/** Whether the sellers and the association together have more than traders would have paid. */
function hasGain(sellers: readonly Seller[], { commission }: Proceeds): boolean {
  const compared = sellers.filter(({ baselines }) => baselines.length > 0);
  const gainOfSellers = sumBy(compared, ({ earned, baselines }) => earned - sumMinor(baselines));
  return compared.length > 0 && gainOfSellers + scale(commission, sumEarnings(compared), sumEarnings(sellers)) > 0;
}

/** Builds the fact that compares a seller's earnings with its baseline. Facts state costs, so earnings are negative. */
function compareSeller(facts: StandingFacts, { action, at }: Proceeds, seller: Seller): ResultFact {
  const { enterprise, earned, baselines } = seller;
  const bill = facts.about({ enterprise }, 'compared')[0]?.bill ?? -earned;
  return { fact: 'compared', action, enterprise, at, bill, compared: -earned, baselines };
}

/**
 * Offsets a write-off that the sellers were not credited with. If 100 of 1,200 are written off and only 1,100 are
 * shared, their earnings lack the 100 already. The association's loss of 100 must not lower the gain a second time.
 */
function deferWriteOff(facts: StandingFacts, { action, at, shared }: Proceeds, paid: number): ResultFact {
  const lost = sumBy(facts.named('owedByBuyer'), (bill) => bill.lost);
  return { fact: 'charged', action, at, id: 'unshared write-off', minor: -clamp(paid - shared, 0, lost) };
}
