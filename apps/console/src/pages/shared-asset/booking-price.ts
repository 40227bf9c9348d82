// Tells a member what a booking costs before it is made.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { readTime } from './questions';
import { findCurrentTariff, rateInWords } from './tariff';

/** Describes the rate and the minimum charge for a booking that begins at this time. */
export function describePriceAt(visit: MemberVisit, asset: Asset, start: string): string | undefined {
  const tariff = findCurrentTariff(asset.tariffs, start);
  if (!tariff) return undefined;
  const { member, basis, minimumCharge } = tariff;
  const minimum = minimumCharge && visit.t('equipment.booking.atLeast', { amount: visit.format.money(minimumCharge) });
  return joinWithDots(rateInWords(visit, asset, member, basis), minimum);
}

const bookingDocument = graphql(`
  query BookingToPrice($id: ID!) {
    booking(id: $id) {
      start
      asset {
        id
      }
      enterprise {
        id
      }
    }
  }
`);

const quoteDocument = graphql(`
  query BookingPrice($assetId: ID!, $enterpriseId: ID!, $start: DateTime!, $end: DateTime!) {
    sharedAsset(id: $assetId) {
      quote(enterpriseId: $enterpriseId, start: $start, end: $end) {
        expectedCharge {
          amount
          currency
        }
        refusal {
          code
        }
      }
    }
  }
`);

/** Reads the booking that a form asks for. A form that moves or extends a booking names only what changes. */
async function readWantedBooking(form: FormData, visit: MemberVisit) {
  const id = readText(form, 'bookingId');
  const booking = id ? (await visit.query(bookingDocument, { id })).booking : undefined;
  const assetId = booking?.asset?.id ?? readText(form, 'assetId');
  const enterpriseId = booking?.enterprise?.id ?? readText(form, 'enterpriseId');
  const start = readTime(form, 'start', visit) ?? booking?.start;
  const end = readTime(form, 'end', visit);
  return assetId && enterpriseId && start && end && start < end ? { assetId, enterpriseId, start, end } : undefined;
}

/** Saving the form will refuse these times, so their price is of no use. */
const impossibleTimes = ['TOO_LONG', 'OUTSIDE_OPENING_HOURS'];

/** Shows the total of a booking that lasts into another day, since nights and weekends are billed too. */
export const askAboutPriceOvernight: Ask = async (form, visit) => {
  const { format, query } = visit;
  if (readText(form, 'change') === 'shorten') return [];
  const wanted = await readWantedBooking(form, visit);
  if (!wanted || format.field(wanted.start) === format.field(wanted.end)) return [];
  const quote = (await query(quoteDocument, wanted)).sharedAsset?.quote;
  const charge = quote?.expectedCharge;
  if (!charge || Number(charge.amount) === 0 || impossibleTimes.includes(quote.refusal?.code ?? '')) return [];
  const hours = format.hours((Date.parse(wanted.end) - Date.parse(wanted.start)) / 3_600_000);
  return [question('BOOKING_PRICE', `price:${charge.amount}`, { hours, price: format.money(charge) })];
};
