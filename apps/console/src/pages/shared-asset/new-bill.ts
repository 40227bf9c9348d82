// A correction of a past use changes its bill. Before the form is saved, these questions show the old and the new
// amount, and ask the person to confirm them.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';
import { readPieces } from './pieces';

const quoteDocument = graphql(`
  query CorrectionQuote(
    $id: ID!
    $start: DateTime!
    $end: DateTime!
    $userId: ID
    $pieces: Int
    $first: String
    $last: String
  ) {
    booking(id: $id) {
      enterprise {
        id
        name
      }
      bill {
        amount {
          amount
          currency
        }
      }
      correctionQuote(
        start: $start
        end: $end
        enterpriseId: $userId
        pieces: $pieces
        firstReading: $first
        lastReading: $last
      ) {
        amount
        currency
      }
    }
  }
`);

/** Whether a value begins like an ISO time in the years 1900 to 2999. */
const isValidTime = (value: unknown): value is string => typeof value === 'string' && /^(19|2\d)\d\d-/.test(value);

/** Whether a value is a decimal number with up to twelve digits before the point and six after it. */
const isValidReading = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{1,12}(\.\d{1,6})?$/.test(value);

/**
 * Reads the start and the end from the form's fields with these names. Returns undefined if a time is invalid. Saving
 * the form then says what is wrong with that time.
 */
function readTimes(form: FormData, { format }: MemberVisit, fields: { readonly start: string; readonly end: string }) {
  const start = format.moment(readText(form, `${fields.start}.at`), 'at');
  const end = format.moment(readText(form, `${fields.end}.at`), 'at');
  return isValidTime(start) && isValidTime(end) ? { start, end } : undefined;
}

/**
 * Reads the meter's first and last reading from the form. Returns an empty object if both fields are empty. Returns
 * undefined if a reading is invalid, or if there is only one.
 */
function readMeter(form: FormData, { format }: MemberVisit) {
  const typedFirst = readText(form, 'firstReading');
  const typedLast = readText(form, 'lastReading');
  if (!typedFirst && !typedLast) return {};
  const first = format.read(typedFirst, {});
  const last = format.read(typedLast, {});
  return isValidReading(first) && isValidReading(last) ? { first, last } : undefined;
}

interface Correction {
  readonly id: string;
  readonly start: string;
  readonly end: string;
  /** The enterprise that used the asset, according to the correction. */
  readonly userId?: string;
  readonly pieces?: number | null;
}

async function askAboutNewBill({ query, format }: MemberVisit, correction: Correction) {
  const { booking } = await query(quoteDocument, correction);
  const { enterprise, bill, correctionQuote: quote } = booking ?? {};
  if (!bill || !quote || Number(quote.amount) < 0) return [];
  const billsAnotherMember = correction.userId !== undefined && correction.userId !== enterprise?.id;
  const values = { name: format.name(enterprise), before: format.money(bill.amount), after: format.money(quote) };
  // The person's confirmation is valid only for this `answer`. It names the enterprise and the amount, so the question
  // is asked again if either changes.
  const answer = `${correction.userId ?? correction.id}:${quote.amount}`;
  return [question('USE_BILLED_AGAIN', answer, { ...values, user: billsAnotherMember ? 'another' : 'same' })];
}

/** Asks about the new bill if only the times of a use are corrected. */
export const showBillOfNewTimes: Ask = (form, visit) => {
  const id = readText(form, 'bookingId');
  const times = readTimes(form, visit, { start: 'start', end: 'end' });
  return id && times ? askAboutNewBill(visit, { id, ...times }) : [];
};

/** Asks about the new bill if a use is replaced by a new entry, which can have another member and other readings. */
export const showBillOfNewEntry: Ask = (form, visit) => {
  const ids = { id: readText(form, 'corrects'), userId: readText(form, 'enterpriseId') };
  const times = readTimes(form, visit, { start: 'startsAt', end: 'endsAt' });
  const readings = readMeter(form, visit);
  if (!ids.id || !ids.userId || !times || !readings) return [];
  return askAboutNewBill(visit, { ...ids, ...times, ...readings, pieces: readPieces(form, visit) });
};
