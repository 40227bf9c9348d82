// The opening balances of a book: its lists so far, and the form for a new one.
import { graphql } from '../../../api/graphql';
import { Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { ListForm } from '../../../parts/lists/list-form';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { BatchBadge, batchFields } from './batch.query';
import { BalanceFields, openingPreview } from './opening-preview';
import { Typed } from './typed';
import { withHeader } from '../../../parts/page-content';

const document = graphql(
  `
    query OpeningLists($book: ID) {
      openingLists(book: $book) {
        ...BatchFields
      }
    }
  `,
  [batchFields],
);

export async function opening(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, form } = visit;
  const typed = new Typed(visit, form ?? new FormData(), book.currency);
  const previewOrFault = form?.has('opening.day') ? await openingPreview(visit, book, typed) : undefined;
  const isPreview = typeof previewOrFault === 'object';
  return withHeader(
    {
      back: book.back,
      title: t('opening.page'),
      note: t('opening.help'),
      isNarrow: !isPreview,
    },
    isPreview ? previewOrFault : await loadListsAndForm(visit, book, typed, previewOrFault),
  );
}

async function loadListsAndForm(visit: MemberVisit, book: Book, typed: Typed, fault: string | undefined) {
  const { t, format, linkTo } = visit;
  const lists = (await visit.query(document, { book: book.consortium ?? null })).openingLists ?? [];
  return (
    <>
      {lists.length > 0 && (
        <Table
          name={t('opening.page')}
          rows={lists}
          columns={{
            day: {
              label: t('opening.title'),
              value: ({ datedAt }) => format.dayAndYear(datedAt),
              href: ({ id }) => linkTo('money', 'batches', id),
            },
            total: { label: t('opening.toReserve'), value: 'total', place: 'key' },
            status: { label: t('common.status'), cell: (list) => <BatchBadge of={list} />, place: 'end' },
          }}
        />
      )}
      {book.mayRecord && (
        <ListForm
          title={lists.some(({ status }) => status === 'APPROVED') && t('opening.addMore')}
          label={t('opening.file')}
          hint={t('opening.fileHelp')}
          fault={fault}
        >
          <BalanceFields currency={book.currency} typed={typed} />
        </ListForm>
      )}
    </>
  );
}
