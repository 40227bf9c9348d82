// How noted gate prices change the state of a sale. They are what traders pay a member that sells alone.
import { mapValues, sortBy } from 'es-toolkit';
import { ifSet, type PersonId } from '@jointly/kernel';
import type { SaleData } from './events';
import { gatePricesAt } from './rules';
import { withKnownBuyer, type GatePrices, type Sale } from './state';

type Noted = Omit<SaleData<'GatePricesNoted'>, 'evidence'>;

export function withGatePrices(sale: Sale, data: Noted, notedBy: PersonId): Sale {
  const { prices, notedAt, corrects, isCorrectedAfterOffer, lacksProof } = data;
  const newPrices = { prices, notedAt, notedBy, ...ifSet({ isCorrectedAfterOffer, lacksProof }) };
  const otherPrices = sale.gatePrices.filter(
    (earlierEntry) => earlierEntry.notedAt !== notedAt && earlierEntry.notedAt !== corrects,
  );
  // Expected gains that were measured against the wrong prices are measured against the corrected ones.
  const replaceIfWrong = (earlierPrices: GatePrices | undefined) =>
    earlierPrices?.notedAt === corrects ? newPrices : earlierPrices;
  const gatePricesThen = corrects ? mapValues(sale.gatePricesThen, replaceIfWrong) : sale.gatePricesThen;
  const gatePrices = sortBy([...otherPrices, newPrices], ['notedAt']);
  // A verifier's verdict on a shared gain stands while that gain stays the same.
  const keepsCheck = !sale.knownBuyer && sale.shared?.isFinal && !data.changesGain;
  const priceCheck = keepsCheck ? sale.priceCheck : undefined;
  return withKnownBuyer({ ...sale, gatePricesThen, gatePrices, priceCheck }, { gatePricesBy: notedBy });
}

/** Describes new prices for the person who shares the proceeds again. Undefined if they change no shared gain. */
export function describeGateCorrection(before: Sale, noted: Noted, by: PersonId): Sale['gateCorrection'] {
  if (!noted.changesGain) return undefined;
  // After several corrections, the former prices are still those by which the gain was shared.
  const formerPrices =
    before.gateCorrection?.formerPrices ?? gatePricesAt(before, noted.corrects ?? noted.notedAt).prices;
  return { by, formerPrices, prices: noted.prices };
}
