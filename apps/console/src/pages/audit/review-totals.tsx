// The review lists the money that left the books. This file shows its sums in two tables. The first has a row for each
// part, which is a group of lines or a kind of routine payment. The second compares the review with each cash book.
import { graphql, type ResultField } from '../../api/graphql';
import { Withheld } from '../../api/withheld';
import { Alert, Badge, Table } from '../../components';
import { unlessZero } from '../../parts/money/amounts';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query ReviewTotals($start: DateTime, $end: DateTime) {
    auditAccess {
      reviewTotals(periodStartsAt: $start, periodEndsAt: $end) {
        isComplete
        areAllNamesChecked
        parts {
          group
          routine
          count
          markedCount
          amount {
            amount
            currency
          }
          moneyOut {
            amount
            currency
          }
          givenUp {
            amount
            currency
          }
        }
        gains {
          party {
            id
            name
          }
          officers {
            name
          }
          markedCount
          byMoney {
            amount
            currency
          }
          byPaper {
            amount
            currency
          }
          byWord {
            amount
            currency
          }
        }
        books {
          consortium {
            name
          }
          inReview {
            amount
            currency
          }
          inCashBook {
            amount
            currency
          }
        }
      }
    }
  }
`);

export type Totals = NonNullable<ResultField<typeof document, 'auditAccess'>['reviewTotals']>;
export type Part = Totals['parts'][number];

/** @throws Withheld if the viewer may not read the books */
export async function loadTotals(visit: MemberVisit, period: Record<'start' | 'end', string | null>): Promise<Totals> {
  const { auditAccess } = await visit.query(document, period);
  if (!auditAccess?.reviewTotals) throw new Withheld();
  return auditAccess.reviewTotals;
}

/** Returns the key by which the address selects a part, in its parameter `show`. */
export const keyOfPart = ({ group, routine }: Part): string => (routine ?? group ?? '').toLowerCase();

/** Downloads have a name of their own for depreciation, which programs may rely on. */
export const nameOfGroup = ({ t, address }: MemberVisit, group: Part['group']): string =>
  group === 'WRITE_DOWN' && !address.searchParams.has('download')
    ? t('review.depreciation')
    : t(`review.groups.${group ?? 'OTHER'}`);

export const nameOfPart = (visit: MemberVisit, { group, routine }: Part): string =>
  routine ? visit.t(`review.routines.${routine}`) : nameOfGroup(visit, group);

function describePart({ t }: MemberVisit, { group, routine, markedCount: count, amount, moneyOut }: Part): string {
  // These parts can include money that came in, so their amount can differ from the money that went out.
  const mayHaveReceipts = (routine === 'OWN_PAYMENT' || group === 'OTHER') && amount.amount !== moneyOut.amount;
  const status = routine ? t('review.routine') : count > 0 && t('review.markedCount', { count });
  return joinWithDots(status, mayHaveReceipts && t('review.withReceipts'));
}

/** Links to the lines of one part or to the marked ones, for the same days. */
export function linkToLines({ address }: MemberVisit, show: string): string {
  const days = [...address.searchParams].filter(([name]) => name === 'from' || name === 'until');
  return `?${new URLSearchParams([...days, ['show', show]])}#entries`;
}

export function ReviewTotals({ of: totals, isPrinted = false }: { readonly of: Totals; readonly isPrinted?: boolean }) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  const agrees = ({ inReview, inCashBook }: Totals['books'][number]) => inReview.amount === inCashBook.amount;
  // A printed table has no card around it, so its title is only its accessible name.
  const frameProps = (title: string) =>
    isPrinted ? { name: title, isBare: true, empty: false } : { title, isBare: false, empty: false };
  return (
    <>
      {!totals.isComplete && <Alert>{t('review.tooMany')}</Alert>}
      {!totals.areAllNamesChecked && <Alert>{t('review.tooManyNames')}</Alert>}
      <Table
        id="parts"
        {...frameProps(t('review.parts'))}
        rows={totals.parts}
        pageSize={Infinity}
        columns={{
          name: {
            label: t('audit.history.what'),
            value: (part) => nameOfPart(visit, part),
            ...(!isPrinted && { href: (part: Part) => linkToLines(visit, keyOfPart(part)) }),
            note: (part) => describePart(visit, part),
          },
          count: { label: t('review.count'), value: 'count', place: 'brief' },
          amount: { label: t('common.amount'), value: 'amount', place: 'key' },
          moneyOut: { label: t('money.cashBook.paid'), value: ({ moneyOut }) => unlessZero(moneyOut) },
          givenUp: { label: t('review.givenUp'), value: ({ givenUp }) => unlessZero(givenUp) },
        }}
      />
      <Table
        id="books"
        {...frameProps(t('review.books'))}
        rows={totals.books}
        pageSize={Infinity}
        columns={{
          name: { label: t('review.book'), value: ({ consortium }) => format.name(consortium ?? who.association) },
          inReview: { label: t('review.inReview'), value: 'inReview' },
          inCashBook: { label: t('review.inCashBook'), value: 'inCashBook' },
          status: {
            label: t('common.status'),
            cell: (book) => (
              <Badge tone={agrees(book) ? 'good' : 'bad'}>{t(agrees(book) ? 'review.agrees' : 'review.differs')}</Badge>
            ),
            place: 'end',
          },
        }}
      />
    </>
  );
}
