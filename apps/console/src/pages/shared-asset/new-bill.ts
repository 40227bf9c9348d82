// States the new bill of a corrected use, before the form is saved.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import type { MemberVisit } from '../../visit';

const quoteDocument = graphql(`
  query CorrectionQuote($id: ID!, $start: DateTime!, $end: DateTime!, $userId: ID, $first: String, $last: String) {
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
      correctionQuote(start: $start, end: $end, enterpriseId: $userId, firstReading: $first, lastReading: $last) {
        amount
        currency
      }
    }
  }
`);

/** Undefined if a time is unclear. Saving then says what is wrong with it. */
function readTimes(form: FormData, { format }: MemberVisit, names: readonly [string, string]) {
  const [start, end] = names.map((name) => format.moment(readText(form, `${name}.at`), 'at'));
  const isClear = (at: unknown): at is string => typeof at === 'string' && /^(19|2\d)\d\d-/.test(at);
  return isClear(start) && isClear(end) ? { start, end } : undefined;
}

/** Undefined if a reading is unclear, or if there is only one. */
function readMeter(form: FormData, { format }: MemberVisit) {
  const typed = ['firstReading', 'lastReading'].map((name) => readText(form, name));
  if (!typed.some(Boolean)) return {};
  const [first, last] = typed.map((text) => format.read(text, {}));
  const isClear = (value: unknown): value is string =>
    typeof value === 'string' && /^\d{1,12}(\.\d{1,6})?$/.test(value);
  return isClear(first) && isClear(last) ? { first, last } : undefined;
}

interface Correction {
  readonly id: string;
  readonly start: string;
  readonly end: string;
  readonly userId?: string;
}

async function askAboutNewBill({ query, format }: MemberVisit, correction: Correction) {
  const { enterprise, bill, correctionQuote: quote } = (await query(quoteDocument, correction)).booking ?? {};
  if (!bill || !quote || Number(quote.amount) < 0) return [];
  const isMoved = correction.userId !== undefined && correction.userId !== enterprise?.id;
  const values = { name: format.name(enterprise), before: format.money(bill.amount), after: format.money(quote) };
  const answer = `${correction.userId ?? correction.id}:${quote.amount}`;
  return [question('USE_BILLED_AGAIN', answer, { ...values, user: isMoved ? 'another' : 'same' })];
}

export const showBillOfNewTimes: Ask = (form, visit) => {
  const id = readText(form, 'bookingId');
  const times = readTimes(form, visit, ['start', 'end']);
  return id && times ? askAboutNewBill(visit, { id, ...times }) : [];
};

export const showBillOfNewEntry: Ask = (form, visit) => {
  const ids = { id: readText(form, 'corrects'), userId: readText(form, 'enterpriseId') };
  const times = readTimes(form, visit, ['startsAt', 'endsAt']);
  const readings = readMeter(form, visit);
  return ids.id && ids.userId && times && readings ? askAboutNewBill(visit, { ...ids, ...times, ...readings }) : [];
};
