// States what a cancellation or a corrected price costs, before the form is saved.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { withoutSign } from '../../parts/money/amounts';
import { askAboutTariff } from '../../parts/prices-alone/questions';
import type { MemberVisit } from '../../visit';

const releaseDocument = graphql(`
  query ReleaseQuote($id: ID!, $start: DateTime, $end: DateTime) {
    booking(id: $id) {
      releaseQuote(start: $start, end: $end) {
        isLate
        fee {
          amount
          currency
        }
      }
    }
  }
`);

/** A time that was chosen or typed. The API says what is wrong with an unclear one. */
function readTime(form: FormData, name: string, { format }: Pick<MemberVisit, 'format'>): string | null {
  const typed = readText(form, `${name}.at`);
  const text = typed ? format.moment(typed, 'at') : readText(form, name);
  return typeof text !== 'string' || !/^(19|2\d)\d\d-/.test(text) || Number.isNaN(Date.parse(text))
    ? null
    : new Date(text).toISOString();
}

/** It is asked when the form is sent, since free cancellation may have ended after the page was shown. */
export const askAboutLateRelease: Ask = async (form, { query, format }) => {
  const time = { start: readTime(form, 'start', { format }), end: readTime(form, 'end', { format }) };
  const asked = { id: readText(form, 'bookingId'), ...time };
  const quote = asked.id ? (await query(releaseDocument, asked)).booking?.releaseQuote : undefined;
  if (!quote?.isLate) return [];
  const fee = quote.fee ? format.money(quote.fee) : 'none';
  return [question('LATE_CANCELLATION', `${asked.id}:${quote.fee?.amount ?? 0}`, { fee })];
};

const differencesDocument = graphql(`
  query TariffDifferences(
    $id: ID!
    $tariffId: ID!
    $basis: TariffBasis!
    $member: String!
    $nonMember: String!
    $minimumCharge: String!
  ) {
    sharedAsset(id: $id) {
      tariffDifferences(
        tariffId: $tariffId
        basis: $basis
        member: $member
        nonMember: $nonMember
        minimumCharge: $minimumCharge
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

/** Undefined if the form corrects nothing. The API says what is wrong with an unclear price. */
function readCorrection(form: FormData, { format }: MemberVisit) {
  const currency = readText(form, 'member.currency');
  const read = (name: string, ifEmpty = ''): string => {
    const typed = readText(form, `${name}.amount`);
    const price = typed ? format.read(typed, { currency, isPrice: true }) : ifEmpty;
    return typeof price === 'string' ? price : '';
  };
  const member = read('member');
  const prices = { member, nonMember: read('nonMember', member), minimumCharge: read('minimumCharge', '0') };
  const basis = bases.find((base) => base === readText(form, 'basis'));
  const isClear = Object.values(prices).every((price) => /^\d{1,9}(\.\d{1,6})?$/.test(price));
  return basis && isClear ? { ...prices, basis } : undefined;
}

/** What each member then pays more or less. Undefined if no bill changes. */
async function loadBillDifferences(form: FormData, visit: MemberVisit) {
  const { t, format, query } = visit;
  const ids = { id: readText(form, 'assetId'), tariffId: readText(form, 'corrects') };
  const terms = ids.id && ids.tariffId && readText(form, 'member.currency') && readCorrection(form, visit);
  const all = terms
    ? ((await query(differencesDocument, { ...ids, ...terms })).sharedAsset?.tariffDifferences ?? [])
    : [];
  if (all.length === 0) return undefined;
  const lines = all.map(({ enterprise, uses, difference }) =>
    t('equipment.billDifference', {
      name: format.name(enterprise),
      uses,
      amount: format.money(withoutSign(difference)),
      direction: Number(difference.amount) < 0 ? 'less' : 'more',
    }),
  );
  const answer = all.map(({ difference }) => difference.amount).join();
  return { answer, differences: lines.join(' ') };
}

/** One tick agrees to the corrected prices and to the new bills. */
export const askAboutNewPrices: Ask = async (form, visit) => {
  const doubts = await askAboutTariff(form, visit);
  // A field has room for one question.
  const figures = (await showCorrection(form, visit)).filter(
    ({ path }) => !doubts.some((doubt) => doubt.path === path),
  );
  const bills = await loadBillDifferences(form, visit);
  if (!bills) return [...doubts, ...figures];
  const { answer, differences } = bills;
  const [first, ...others] = figures;
  if (!first) return [...doubts, question('USES_BILLED_AGAIN', answer, { differences })];
  const text = visit.t('equipment.billedAgain', { differences });
  const values = (first.values ?? []).map((one) =>
    one.name === 'follows' ? { ...one, text: `${one.text} ${text}` } : one,
  );
  return [...doubts, { ...first, values, answer: `${first.answer}:${answer}` }, ...others];
};
