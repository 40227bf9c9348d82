// The page for the opening balances, with which a book begins. It shows the opening lists that were entered so far, and
// the form for a new one. After that form is sent, it shows the preview of the new list.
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
  const typedForm = new Typed(visit, form ?? new FormData(), book.currency);
  // The result is the preview, or a text that says why the uploaded file can't be read.
  const previewOrFault = form?.has('opening.day') ? await openingPreview(visit, book, typedForm) : undefined;
  const isPreview = typeof previewOrFault === 'object';
  return withHeader(
    {
      back: book.back,
      title: t('opening.page'),
      note: t('opening.help'),
      isNarrow: !isPreview,
    },
    isPreview ? previewOrFault : await loadListsAndForm(visit, book, typedForm, previewOrFault),
  );
}

async function loadListsAndForm(visit: MemberVisit, book: Book, typedForm: Typed, fault: string | undefined) {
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
          <BalanceFields book={book} typed={typedForm} />
        </ListForm>
      )}
    </>
  );
}
