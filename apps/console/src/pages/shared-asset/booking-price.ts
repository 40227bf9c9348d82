// Tells a member what a booking costs before it is made, and whether its pieces are free.
import { sumBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import type { Ask, Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { unclear } from '../../texts/typed';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { readPieces } from './pieces';
import { describeSlot } from './times';
import { readTime } from './questions';
import { findCurrentTariff, tariffInWords } from './tariff';

/** Describes the rate and the minimum charge for a booking that begins at this time. */
export function describePriceAt(visit: MemberVisit, asset: Asset, start: string): string | undefined {
  const tariff = findCurrentTariff(asset.tariffs, start);
  if (!tariff) return undefined;
  const { minimumCharge } = tariff;
  const minimum = minimumCharge && visit.t('equipment.booking.atLeast', { amount: visit.format.money(minimumCharge) });
  return joinWithDots(tariffInWords(visit, asset, tariff), minimum);
}

const bookingDocument = graphql(`
  query BookingToPrice($id: ID!) {
    booking(id: $id) {
      start
      pieces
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
  query BookingPrice($assetId: ID!, $enterpriseId: ID!, $start: DateTime!, $end: DateTime!, $pieces: Int) {
    sharedAsset(id: $assetId) {
      timeZone
      quote(enterpriseId: $enterpriseId, start: $start, end: $end, pieces: $pieces) {
        freePieces
        nextFreeSlots {
          start
          end
        }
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
  const pieces = readPieces(form, visit) ?? booking?.pieces ?? null;
  return assetId && enterpriseId && start && end && start < end
    ? { assetId, enterpriseId, start, end, pieces }
    : undefined;
}

/** Says in the member's language how many pieces are left, and when enough are free. */
export const requireFreePieces: Check = async (form, visit) => {
  const wanted = form.has('pieces') && !form.has('orWait') ? await readWantedBooking(form, visit) : undefined;
  const asset = wanted?.pieces ? (await visit.query(quoteDocument, wanted)).sharedAsset : undefined;
  if (asset?.quote.refusal?.code !== 'SLOT_TAKEN') return form;
  // A booking that is changed keeps its own pieces, and its time.
  const ownPieces = Number(readText(form, 'bookedPieces'));
  const [slot] = ownPieces ? [] : asset.quote.nextFreeSlots;
  const left = asset.quote.freePieces + ownPieces;
  if (ownPieces && left >= Number(wanted?.pieces)) return form;
  const next = slot ? describeSlot({ ...visit, format: visit.format.inZone(asset.timeZone) }, slot) : 'none';
  const values = { left: String(left), wanted: String(wanted?.pieces), next };
  return { ...unclear('TOO_FEW_PIECES', values), path: 'pieces' };
};

const calendarDocument = graphql(`
  query BookedPieces($assetId: ID!, $start: DateTime!, $end: DateTime!) {
    sharedAsset(id: $assetId) {
      calendar(start: $start, end: $end) {
        pieces
        enterprise {
          id
        }
      }
    }
  }
`);

/** Enough pieces may be free for a booking that is made twice. The API shows 100 days of a calendar at once. */
export const askAboutFurtherPieces: Ask = async (form, visit) => {
  const wanted = form.has('pieces') ? await readWantedBooking(form, visit) : undefined;
  if (!wanted?.pieces) return [];
  const { assetId, start, enterpriseId } = wanted;
  const [end = start] = [wanted.end, visit.format.daysAfter(start, 99)].sort();
  const entries = (await visit.query(calendarDocument, { assetId, start, end })).sharedAsset?.calendar ?? [];
  const booked = sumBy(entries, ({ enterprise, pieces }) => (enterprise?.id === enterpriseId ? (pieces ?? 1) : 0));
  const values = { booked: String(booked), wanted: String(wanted.pieces) };
  return booked > 0 ? [question('REPEATED_PIECES', `pieces:${booked}:${wanted.pieces}`, values, 'pieces')] : [];
};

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
