// The marks of a line of the review, each with what it saw.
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

type Marking = ResultOf<typeof markFields>;
type Detail = Marking['markDetails'][number];

function detailInWords({ t, format }: AuditVisit, detail: Detail): string {
  const { mark, subject, comparedAt, amount, difference, enterprise, limit, usualPercent } = detail;
  const priceOf = (price: Detail['priceAfter']) => (price ? `${format.price(price)} ${price.currency}` : '');
  const saw = t(`review.saw.${mark}`, {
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
    before: priceOf(detail.priceBefore),
    after: priceOf(detail.priceAfter),
    percent: format.wholePercent((detail.percent ?? 0) / 100),
    price: detail.isPriceAlone ? 'alone' : 'together',
    matter: detail.ownMatter ?? 'OTHER',
    approver: detail.isByDelegate ? 'delegate' : 'officer',
  });
  if (usualPercent === null) return saw;
  return `${saw} ${t('review.otherPrices', { percent: format.wholePercent(usualPercent / 100) })}`;
}

/** What all marks of a line saw, as sentences. */
export const describeMarks = (visit: AuditVisit, { markDetails }: Marking): string =>
  markDetails.map((detail) => detailInWords(visit, detail)).join(' ');

/** It links to the entry that it names. */
function showDetail(visit: AuditVisit, detail: Detail) {
  const words = detailInWords(visit, detail);
  return (
    <div>
      <small>{detail.earlier ? <a href={linkToEntry(visit, detail.earlier)}>{words}</a> : words}</small>
    </div>
  );
}

export function markColumn(visit: AuditVisit): TableColumns<Marking>[string] {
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
