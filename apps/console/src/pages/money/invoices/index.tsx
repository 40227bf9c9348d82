// The invoices of members and buyers: the list, and one or many to print. See docs/domain/money.md.
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { EmptyState, LinkButton, loadLongList, MenuForm, Table, type TableColumns } from '../../../components';
import type { PageContent } from '../../../frame';
import type { Page } from '../../../page';
import { lastMomentBefore } from '../../../texts/moments';
import {
  firmShown,
  isDownload,
  isOnlyAuditor,
  keepsBooks,
  useMemberVisit,
  VisitContext,
  withParameter,
  type MemberVisit,
} from '../../../visit';
import { detailsPage } from './details';
import { asksForPayment, describeCancellation, invoiceFields, InvoiceSheet, isInForce, type Invoice } from './sheet';
import { linkToNextPage } from '../../../api/all';
import { withBook } from '../../../parts/joint-actions/book';
import { withHeader, printPage } from '../../../parts/page-content';
import { isAnyUnknown } from '../../../address/unknown-ids';
import { joinWithDots } from '../../../texts/join';
import { noFirm } from '../../../address/no-firm';

const listDocument = graphql(
  `
    query MemberInvoices($first: Int!, $after: String, $actionId: ID, $enterpriseId: ID, $book: ID) {
      memberInvoices(
        first: $first
        after: $after
        actionId: $actionId
        enterpriseId: $enterpriseId
        book: $book
        withSalesAndDues: true
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...MemberInvoiceFields
        }
      }
    }
  `,
  [invoiceFields],
);

const document = graphql(
  `
    query MemberInvoice($id: ID!) {
      node(id: $id) {
        __typename
        ...MemberInvoiceFields
      }
    }
  `,
  [invoiceFields],
);

/** The form that issues an invoice again, after the details of its seller or buyer were corrected. */
function Replace({ invoice: { id, enterprise, supplier, book } }: { readonly invoice: Invoice }) {
  const { t, linkAs } = useMemberVisit();
  const whoseDetails = book ? { book: book.id } : { member: enterprise?.id };
  return (
    <MenuForm
      title={t('invoices.replace.title')}
      mutation="replaceMemberInvoice"
      values={{ invoiceId: id }}
      submit={t('invoices.replace.submit')}
      then={withQuery(linkAs(noFirm, 'invoices'), { member: enterprise?.id, book: book?.id })}
    >
      <p>{t('invoices.replace.about')}</p>
      <a href={withQuery(linkAs(noFirm, 'invoices', 'details'), { ...whoseDetails, buyer: supplier?.id })}>
        {t('invoices.details.title')}
      </a>
    </MenuForm>
  );
}

/** Returns the page that prints these invoices. `nextPageLink` leads to further invoices, if there are any. */
function sheetsPage(
  visit: MemberVisit,
  title: string,
  invoicesToPrint: readonly Invoice[],
  nextPageLink?: string,
): PageContent {
  const { t, linkTo } = visit;
  const onlyInvoice = invoicesToPrint.length === 1 ? invoicesToPrint[0] : undefined;
  const mayReplace = keepsBooks(visit) && onlyInvoice && isInForce(onlyInvoice);
  const book = firmShown(visit) ? undefined : visit.book?.id;
  const actions = nextPageLink && <LinkButton href={nextPageLink}>{t('invoices.next')}</LinkButton>;
  const isToPay = invoicesToPrint.some((invoice) => invoice.paymentReference && asksForPayment(invoice));
  return printPage(
    { title, back: [withQuery(linkTo('invoices'), { book }), t('invoices.title')], actions },
    // The address of a single invoice does not name its book. So the visit with that book is provided here, in place of
    // the visit that the surrounding page provides.
    <VisitContext.Provider value={visit}>
      {mayReplace && <Replace invoice={onlyInvoice} />}
      {firmShown(visit) && isToPay && <p class="no-print">{t('invoices.bothReferences')}</p>}
      {invoicesToPrint.map((invoice) => (
        <InvoiceSheet invoice={invoice} />
      ))}
    </VisitContext.Provider>,
  );
}

/** The invoices of the viewer's firm, or all of a book. The address can name a consortium's book, or one member. */
async function listPage(visit: MemberVisit, actionId: string | null): Promise<PageContent | undefined> {
  const { t, linkTo, linkAs, address, query } = visit;
  // A book is named by the id of its consortium. Null means that no consortium's book is asked for.
  const bookInAddress = address.searchParams.get('book');
  const firm = bookInAddress ? undefined : firmShown(visit);
  const defaultBook = firm ? undefined : visit.book?.id;
  const book = bookInAddress ?? defaultBook ?? null;
  const filter = { actionId, book, enterpriseId: firm?.id ?? address.searchParams.get('member') };
  const rows = await loadLongList(
    visit,
    async ({ first, after }) => (await query(listDocument, { first, after, ...filter })).memberInvoices,
  );
  const { nodes } = rows;
  if (nodes.length === 0 && (await isAnyUnknown(visit, ...Object.values(filter)))) return undefined;
  const title = t('invoices.title');
  // A member that asks for its invoices of one joint action gets the sheets at once, without the list.
  const skipsList = firm && actionId && nodes.length > 0 && !isDownload(visit);
  if (address.searchParams.has('print') || skipsList)
    return sheetsPage(visit, title, nodes, linkToNextPage(visit, rows));
  const detailsLink = book
    ? `${linkAs(noFirm, 'invoices', 'details')}?${new URLSearchParams({ book })}`
    : linkTo('invoices', 'details');
  const actions = (
    <>
      {!isOnlyAuditor(visit) && <LinkButton href={detailsLink}>{t('invoices.details.title')}</LinkButton>}
      {nodes.length > 0 && (
        <LinkButton href={withParameter(visit, 'print', '1')} icon="print">
          {t('invoices.print', { count: nodes.length })}
        </LinkButton>
      )}
    </>
  );
  return withHeader(
    { title, note: actionId && (nodes[0]?.action ?? nodes[0])?.title, actions },
    <Table
      name={title}
      rows={rows}
      download={firm ? 'invoices.own' : 'invoices'}
      columns={buildColumns(visit, {
        hasMember: !firm,
        hasBuyers: !isDownload(visit) && nodes.some(({ supplier }) => supplier),
      })}
      empty={
        <EmptyState icon="paper" title={t('invoices.empty')}>
          {t('invoices.about')}
        </EmptyState>
      }
    />,
  );
}

function buildColumns(
  visit: MemberVisit,
  { hasMember, hasBuyers }: Readonly<Record<'hasMember' | 'hasBuyers', boolean>>,
): TableColumns<Invoice> {
  const { t, format, linkTo } = visit;
  const describeSettled = (invoice: Invoice) =>
    isInForce(invoice) ? joinWithDots(format.day(lastMomentBefore(invoice.dueAt)), t('money.columns.settled')) : null;
  // A download lists each invoice as it was issued.
  const hasDueDay = (invoice: Invoice) => (isDownload(visit) ? invoice.kind === 'INVOICE' : asksForPayment(invoice));
  return {
    number: {
      label: t('invoices.number'),
      value: (invoice) => `${t(`invoices.kind.${invoice.kind}`)} ${invoice.number}`,
      href: (invoice) => linkTo('invoices', invoice.id),
      note: (invoice) => describeCancellation(visit, invoice),
    },
    member: hasMember && {
      label: t(hasBuyers ? 'invoices.recipient' : 'common.member'),
      value: (invoice) => format.name(invoice.buyer),
      place: 'full',
    },
    action: { label: t('invoices.for'), value: 'title', place: 'brief' },
    issued: { label: t('invoices.issued'), day: 'issuedAt', place: 'brief' },
    due: {
      label: t('invoices.due'),
      value: (invoice) => (hasDueDay(invoice) ? { at: lastMomentBefore(invoice.dueAt) } : describeSettled(invoice)),
      place: 'brief',
    },
    total: { label: t('round.sum.total'), value: 'total', place: 'key' },
  };
}

/** `/invoices` lists invoices, `/invoices/for/<id>` those of one joint action, and `/invoices/<id>` prints one. */
export const invoices: Page = async (visit, id, actionId) => {
  if (!id || id === 'for') return listPage(visit, actionId ?? visit.address.searchParams.get('action'));
  if (id === 'details') return detailsPage(visit);
  const { node } = await visit.query(document, { id });
  if (node?.__typename !== 'MemberInvoice') return undefined;
  const visitInBook = await withBook(visit, node.book?.id);
  const title = `${visit.t(`invoices.kind.${node.kind}`)} ${node.number}`;
  return sheetsPage(visitInBook, title, [node]);
};
