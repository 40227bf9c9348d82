// The review lists the money that left the books. A mark flags a line that deserves a look, such as a repeated payment.
// The details of a mark have the figures that led to it.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Badge, type TableColumns } from '../../components';
import { linkToEntry } from './entry-parts';
import type { AuditVisit } from './frame';

export const markFields = graphql(`
  fragment MarkFields on ReviewLine {
    marks
    repeats
    markDetails {
      mark
      subject
      earlier
      comparedAt
      count
      days
      percent
      usualPercent
      isPriceAlone
      ownMatter
      doubt
      isByDelegate
      amount {
        amount
        currency
      }
      difference {
        amount
        currency
      }
      enterprise {
        name
      }
      limit {
        amount
        currency
      }
      priceBefore {
        amount
        currency
      }
      priceAfter {
        amount
        currency
      }
    }
  }
`);

type MarkedLine = ResultOf<typeof markFields>;
/**
 * `earlier` is the number of the log entry that the line repeats or is compared with. `doubt` is set if an officer's
 * firm gains in an unusual way. `percent` is the rise of a price, and `usualPercent` is that of other goods.
 */
type Detail = MarkedLine['markDetails'][number];

function describeDetail({ t, format }: AuditVisit, detail: Detail): string {
  const { mark, subject, comparedAt, amount, difference, enterprise, limit, usualPercent } = detail;
  // Without an earlier entry, this mark means an unusually high fee whose bank statement later entries cite too.
  if (mark.endsWith('_REUSED') && !detail.earlier) return t('review.unusualFee');
  const formatPrice = (price: Detail['priceAfter']) => (price ? `${format.price(price)} ${price.currency}` : '');
  // Each mark's sentence uses only some of these values. The others are filled with blanks.
  const sentence = t(detail.doubt ? `review.doubt.${detail.doubt}` : `review.saw.${mark}`, {
    subject: subject ?? '',
    hasSubject: subject ? 'yes' : 'no',
    earlier: detail.earlier ?? 0,
    day: comparedAt ? format.dayAndYear(comparedAt) : '',
    amount: amount ? format.money(amount) : '',
    difference: difference ? format.money(difference) : '',
    extent: difference?.amount === amount?.amount ? 'all' : 'part',
    member: enterprise ? format.name(enterprise) : '',
    hasMember: enterprise ? 'yes' : 'no',
    limit: limit ? format.money(limit) : '',
    count: detail.count ?? 0,
    days: detail.days ?? 0,
    before: formatPrice(detail.priceBefore),
    after: formatPrice(detail.priceAfter),
    percent: format.wholePercent((detail.percent ?? 0) / 100),
    price: detail.isPriceAlone ? 'alone' : 'together',
    matter: detail.ownMatter ?? 'OTHER',
    approver: detail.isByDelegate ? 'delegate' : 'officer',
  });
  if (usualPercent === null) return sentence;
  return `${sentence} ${t('review.otherPrices', { percent: format.wholePercent(usualPercent / 100) })}`;
}

/** Describes the details of all marks of a line, as sentences. */
export const describeMarks = (visit: AuditVisit, { markDetails }: MarkedLine): string =>
  markDetails.map((detail) => describeDetail(visit, detail)).join(' ');

/** If the detail names an earlier entry, its sentence links to that entry. */
function showDetail(visit: AuditVisit, detail: Detail) {
  const sentence = describeDetail(visit, detail);
  return (
    <div>
      <small>{detail.earlier ? <a href={linkToEntry(visit, detail.earlier)}>{sentence}</a> : sentence}</small>
    </div>
  );
}

export function markColumn(visit: AuditVisit): TableColumns<MarkedLine>[string] {
  const { t } = visit;
  return {
    label: t('review.marksTitle'),
    value: ({ marks }) => marks.map((mark) => t(`review.marks.${mark}`)).join('; '),
    cell: ({ marks, markDetails }) =>
      marks.length > 0 &&
      marks.map((mark) => (
        <div>
          <Badge tone="bad">{t(`review.marks.${mark}`)}</Badge>
          {markDetails.map((detail) => detail.mark === mark && showDetail(visit, detail))}
        </div>
      )),
    place: 'full',
  };
}
