// The opening balances of a book: its lists so far, and the form for a new one.
import type { UnreadableReason } from '@jointly/tables';
import { graphql } from '../../../api/graphql';
import { Card, Field, Row, Table, Alert } from '../../../components';
import { readText } from '../../../forms/form-text';
import type { PageContent } from '../../../frame';
import { PreviewForm } from '../../../parts/lists/preview';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { BatchBadge, batchFields } from './batch.query';
import { BalanceFields, openingPreview } from './opening-preview';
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

/** The API takes 3,000 lines. There may be a title and empty rows above them. */
const mostRows = 3_100;

/** The rows of an uploaded file or of pasted cells. The preview sends them again with each form, so nothing is stored. */
async function readTable({ tableOf }: MemberVisit, form: FormData) {
  const file = form.get('file');
  const content =
    file instanceof File && file.size > 0 ? file : readText(form, 'cells').trim() && readText(form, 'cells');
  if (!content) return { rows: [], hidden: [], otherSheets: [] };
  const table = await tableOf(content);
  if ('reason' in table) return table.reason as UnreadableReason;
  return table.rows.length > mostRows ? 'TOO_MANY_ROWS' : table;
}

export async function opening(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, form } = visit;
  const table = form?.has('opening.day') ? await readTable(visit, form) : undefined;
  const isPreview = typeof table === 'object';
  return withHeader(
    {
      back: [book.linkTo(), t('money.title')],
      title: t('opening.page'),
      note: t('opening.help'),
      isNarrow: !isPreview,
    },
    isPreview ? await openingPreview(visit, book, form!, table) : await startView(visit, book, table),
  );
}

async function startView(visit: MemberVisit, book: Book, fault: UnreadableReason | undefined) {
  const { t, format, linkTo } = visit;
  const lists = (await visit.query(document, { book: book.consortium ?? null })).openingLists ?? [];
  return (
    <>
      {fault && <Alert>{t(`list.unreadable.${fault}`)}</Alert>}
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
            total: { label: t('opening.toReserve'), value: ({ total }) => total, place: 'key' },
            status: { label: t('common.status'), cell: (list) => <BatchBadge of={list} />, place: 'end' },
          }}
        />
      )}
      {book.mayRecord && (
        <Card title={lists.some(({ status }) => status === 'APPROVED') && t('opening.addMore')}>
          <PreviewForm>
            <BalanceFields currency={book.currency} />
            <Field
              type="file"
              name="file"
              label={t('opening.file')}
              hint={t('opening.fileHelp')}
              accept=".xlsx,.xls,.csv,.txt,.tsv"
            />
            <Field name="cells" type="textarea" label={t('people.import.paste')} />
            <Row>
              <button class="primary">{t('opening.preview')}</button>
            </Row>
          </PreviewForm>
        </Card>
      )}
    </>
  );
}
