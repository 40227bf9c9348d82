// The tab "Dues" of a book. It lists the runs of dues, other charges and credits, with the amount that is still unpaid.
// A run is a batch of lines for several members that are approved together.
import { orThrow } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { AddButton, EmptyState, Row, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { lastMomentBefore } from '../../../texts/moments';
import type { MemberVisit } from '../../../visit';
import { BookHeader, type Book } from '../book';
import { BatchBadge, batchFields, describePeriod, type Batch } from './batch.query';

const document = graphql(
  `
    query DuesRuns($book: ID) {
      duesRuns(book: $book) {
        ...BatchFields
      }
    }
  `,
  [batchFields],
);

export const loadDuesRuns = async ({ query }: MemberVisit, book: Book) =>
  (await query(document, { book: book.consortium ?? null })).duesRuns ?? [];

/**
 * Returns the title, period and due date of a run. Every run has them. Only a batch that is an opening list has none.
 */
export const getTerms = (run: Batch) => orThrow(run.dues, 'the terms of a run');

export async function dues(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, linkTo } = visit;
  const runs = await loadDuesRuns(visit, book);
  const chargeButtons = book.mayRecord && (
    <Row>
      <AddButton href={book.linkTo('charge-dues')}>{t('dues.charge')}</AddButton>
      <AddButton href={book.linkTo('charge')}>{t('charges.title')}</AddButton>
    </Row>
  );
  const body = (
    <>
      <BookHeader book={book} tab="dues" />
      <Table
        name={t('money.tabs.dues')}
        {...(runs.length > 0 && { title: t('money.tabs.dues'), action: chargeButtons })}
        rows={runs}
        columns={{
          title: {
            label: t('common.title'),
            value: (run) => getTerms(run).title,
            note: (run) => describePeriod(visit, getTerms(run)),
            href: ({ id }) => linkTo('money', 'batches', id),
          },
          due: {
            label: t('dues.dueOn'),
            value: (run) => ({ at: lastMomentBefore(getTerms(run).dueAt) }),
            place: 'wide-only',
          },
          total: {
            label: t('dues.charged'),
            value: (run) => (run.status === 'REJECTED' ? null : run.total),
            place: 'key',
          },
          open: {
            label: t('money.columns.open'),
            value: (run) => (run.status === 'APPROVED' ? run.open : null),
            place: 'brief',
          },
          status: { label: t('common.status'), cell: (run) => <BatchBadge of={run} />, place: 'end' },
        }}
        empty={
          <EmptyState icon="money" title={t('dues.empty')} action={chargeButtons}>
            {t('dues.emptyHelp')}
          </EmptyState>
        }
      />
    </>
  );
  return { title: t('money.tabs.dues'), body };
}
