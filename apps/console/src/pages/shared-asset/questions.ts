// Questions that a person confirms before a form is saved: the fee for a late cancellation, and the bills that change
// with a corrected price. A question's `answer` contains its amounts, so it is asked again if they change.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { withoutSign } from '../../parts/money/amounts';
import { askAboutTariff } from '../../parts/prices-alone/questions';
import type { MemberVisit } from '../../visit';
import { readPieces } from './pieces';

const releaseDocument = graphql(`
  query ReleaseQuote($id: ID!, $start: DateTime, $end: DateTime, $pieces: Int) {
    booking(id: $id) {
      cutOffAt
      releaseQuote(start: $start, end: $end, pieces: $pieces) {
        isLate
        fee {
          amount
          currency
        }
      }
    }
  }
`);

/** Matches the beginning of an ISO time in the years 1900 to 2999. */
const plausibleYear = /^(19|2\d)\d\d-/;

/**
 * Reads a time that was chosen or typed. It returns null for an invalid one, which is refused when the form is saved.
 */
export function readTime(form: FormData, name: string, { format }: Pick<MemberVisit, 'format'>): string | null {
  const typed = readText(form, `${name}.at`);
  const text = typed ? format.moment(typed, 'at') : readText(form, name);
  if (typeof text !== 'string' || !plausibleYear.test(text) || Number.isNaN(Date.parse(text))) return null;
  return new Date(text).toISOString();
}

/**
 * Asks the person to confirm a late cancellation and its fee. The question is asked when the form is sent, since free
 * cancellation may have ended after the page was shown.
 */
export const askAboutLateRelease: Ask = async (form, { query, format }) => {
  const start = readTime(form, 'start', { format });
  const end = readTime(form, 'end', { format });
  const bookingId = readText(form, 'bookingId');
  if (!bookingId) return [];
  const { booking } = await query(releaseDocument, { id: bookingId, start, end, pieces: readPieces(form, { format }) });
  const quote = booking?.releaseQuote;
  const askedAt = readTime(form, 'askedAt', { format });
  const wasAskedInTime = booking && askedAt && askedAt < booking.cutOffAt;
  if (!quote?.isLate || wasAskedInTime) return [];
  const fee = quote.fee ? format.money(quote.fee) : 'none';
  return [question('LATE_CANCELLATION', `${bookingId}:${quote.fee?.amount ?? 0}`, { fee })];
};

const differencesDocument = graphql(`
  query TariffDifferences(
    $id: ID!
    $tariffId: ID!
    $basis: TariffBasis!
    $member: String!
    $nonMember: String!
    $minimumCharge: String!
    $taxRate: String
  ) {
    sharedAsset(id: $id) {
      tariffDifferences(
        tariffId: $tariffId
        basis: $basis
        member: $member
        nonMember: $nonMember
        minimumCharge: $minimumCharge
        taxRate: $taxRate
      ) {
        uses
        enterprise {
          name
        }
        difference {
          amount
          currency
        }
      }
    }
  }
`);

const bases = ['HOUR', 'METER', 'BOOKING'] as const;

/** Matches a decimal number with up to nine digits before the point and six after it. */
const validPrice = /^\d{1,9}(\.\d{1,6})?$/;

const validRate = /^0(\.\d{1,6})?$/;

/**
 * Reads the prices of a tariff and their basis. It returns undefined for invalid ones, which saving the form refuses.
 */
function readTariffTerms(form: FormData, { format }: MemberVisit) {
  const currency = readText(form, 'member.currency');
  const read = (name: string, ifEmpty = ''): string => {
    const typed = readText(form, `${name}.amount`);
    const price = typed ? format.read(typed, { currency, isPrice: true }) : ifEmpty;
    return typeof price === 'string' ? price : '';
  };
  const member = read('member');
  const prices = { member, nonMember: read('nonMember', member), minimumCharge: read('minimumCharge', '0') };
  const basis = bases.find((base) => base === readText(form, 'basis'));
  const arePricesValid = Object.values(prices).every((price) => validPrice.test(price));
  const typedRate = readText(form, 'taxRate.percent');
  const taxRate = typedRate ? format.read(typedRate, { isPercent: true }) : null;
  const isRateValid = taxRate === null || (typeof taxRate === 'string' && validRate.test(taxRate));
  return basis && arePricesValid && isRateValid ? { ...prices, basis, taxRate } : undefined;
}

/** Loads what each member pays more or less under the corrected tariff. It returns undefined if no bill changes. */
async function loadBillDifferences(form: FormData, visit: MemberVisit) {
  const { t, format, query } = visit;
  const ids = { id: readText(form, 'assetId'), tariffId: readText(form, 'corrects') };
  if (!ids.id || !ids.tariffId || !readText(form, 'member.currency')) return undefined;
  const terms = readTariffTerms(form, visit);
  if (!terms) return undefined;
  const { sharedAsset } = await query(differencesDocument, { ...ids, ...terms });
  const changedBills = sharedAsset?.tariffDifferences ?? [];
  if (changedBills.length === 0) return undefined;
  const lines = changedBills.map(({ enterprise, uses, difference }) =>
    t('equipment.billDifference', {
      name: format.name(enterprise),
      uses,
      amount: format.money(withoutSign(difference)),
      direction: Number(difference.amount) < 0 ? 'less' : 'more',
    }),
  );
  const answer = changedBills.map(({ difference }) => difference.amount).join();
  return { answer, differences: lines.join(' ') };
}

/**
 * Lists the questions about a tariff's form. They concern a member price that is implausible beside the hire price,
 * each corrected price, and the bills that change. The changed bills are added to the first question about a corrected
 * price, so that one tick confirms both.
 */
export const askAboutNewPrices: Ask = async (form, visit) => {
  const plausibilityQuestions = await askAboutTariff(form, visit);
  const allCorrections = await showCorrection(form, visit);
  // A field has room for only one question. So a field with a question of plausibility gets none about its correction.
  const corrections = allCorrections.filter(
    ({ path }) => !plausibilityQuestions.some((plausibilityQuestion) => plausibilityQuestion.path === path),
  );
  const billDifferences = await loadBillDifferences(form, visit);
  if (!billDifferences) return [...plausibilityQuestions, ...corrections];

  const { answer, differences } = billDifferences;
  const [firstCorrection, ...otherCorrections] = corrections;
  if (!firstCorrection) return [...plausibilityQuestions, question('USES_BILLED_AGAIN', answer, { differences })];

  // A question's `values` fill the placeholders of its text. The value `follows` is the sentence about the consequences
  // of the correction, so the changed bills are appended to it.
  const billsText = visit.t('equipment.billedAgain', { differences });
  const values = (firstCorrection.values ?? []).map((value) =>
    value.name === 'follows' ? { ...value, text: `${value.text} ${billsText}` } : value,
  );
  const correctionWithBills = { ...firstCorrection, values, answer: `${firstCorrection.answer}:${answer}` };
  return [...plausibilityQuestions, correctionWithBills, ...otherCorrections];
};
