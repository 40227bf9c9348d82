// The name, address and tax number that invoices state for the seller or a buyer.
import { graphql } from '../../../api/graphql';
import { Card, Field, Form, Input, Row, type WithChildren } from '../../../components';
import type { PageContent } from '../../../frame';
import { firmShown, useVisit, type MemberVisit } from '../../../visit';
import { loadSaleBuyerDetails } from './sale-buyer-details';
import { loadMemberOptions } from './member-options';
import type { Invoice } from './sheet';
import { withHeader } from '../../../parts/page-content';

const sellerDocument = graphql(`
  query SellerDetails($book: ID) {
    sellerDetails(book: $book) {
      name
      address
      taxNumber
      taxNote
    }
  }
`);

const buyerDocument = graphql(`
  query BuyerDetails($id: ID!) {
    enterprise(id: $id) {
      name
      buyerDetails {
        name
        address
        taxNumber
      }
    }
  }
`);

interface DetailsProps extends Partial<WithChildren> {
  readonly title: string;
  readonly details: Invoice['seller'];
  readonly form: Pick<Parameters<typeof Form>[0], 'mutation' | 'values'>;
}

function DetailsForm({ title, details, form, children }: DetailsProps) {
  const { t, address } = useVisit();
  return (
    <Card title={title}>
      <Form
        {...form}
        submit={t('invoices.details.submit')}
        then={address.pathname + address.search}
        done={t('invoices.details.done')}
      >
        <Input name="legalName" value={details.name} />
        <Input name="address" type="textarea" value={details.address} />
        <Input name="taxNumber" label={t('invoices.taxNumber')} value={details.taxNumber} />
        {children}
      </Form>
    </Card>
  );
}

async function loadMemberForm(visit: MemberVisit, enterpriseId: string) {
  const { enterprise } = await visit.query(buyerDocument, { id: enterpriseId });
  if (!enterprise?.buyerDetails) return null;
  const title = visit.format.name(enterprise);
  return (
    <DetailsForm
      title={title}
      details={enterprise.buyerDetails}
      form={{ mutation: 'setBuyerDetails', values: { enterpriseId } }}
    />
  );
}

/**
 * Returns the form for the buyer of a joint sale, who is registered as a supplier. Returns null if there is no such
 * buyer, or the viewer does not keep the book.
 */
async function loadSaleBuyerForm(visit: MemberVisit, supplierId: string, book: string | null) {
  const details = await loadSaleBuyerDetails(visit, supplierId, book);
  const form = { mutation: 'setSaleBuyerDetails', values: { supplierId, book: book ?? undefined } } as const;
  return details && <DetailsForm title={visit.format.name(details)} details={details} form={form} />;
}

/** Returns the form for the seller's details. The association's book also gets a form to pick a buyer to edit. */
async function loadSellerForm(visit: MemberVisit, book: string | null) {
  const { t } = visit;
  const { sellerDetails } = await visit.query(sellerDocument, { book });
  return (
    <>
      {sellerDetails && (
        <DetailsForm
          title={t('invoices.details.seller')}
          details={sellerDetails}
          form={{ mutation: 'setSellerDetails', values: { book: book ?? undefined } }}
        >
          <Input
            name="taxNote"
            hint={t('invoices.details.taxNoteHint')}
            value={sellerDetails.taxNote}
            maxLength={300}
          />
        </DetailsForm>
      )}
      {!book && (
        <Card title={t('invoices.details.buyers')}>
          <form class="form">
            <Field name="member" label={t('common.member')} options={await loadMemberOptions(visit)} />
            <Row>
              <button>{t('common.editDetails')}</button>
            </Row>
          </form>
        </Card>
      )}
    </>
  );
}

/** Edits the details of the buyer or member that the address names, of the viewer's firm, or else of the seller. */
export async function detailsPage(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  const book = address.searchParams.get('book');
  const memberId = address.searchParams.get('member') ?? (book ? undefined : firmShown(visit)?.id);
  const supplierId = address.searchParams.get('buyer');
  const saleBuyerForm = supplierId ? await loadSaleBuyerForm(visit, supplierId, book) : undefined;
  if (saleBuyerForm === null) return undefined;
  return withHeader(
    {
      title: t('invoices.details.title'),
      note: t('invoices.details.about'),
      back: [linkTo('invoices'), t('invoices.title')],
      isNarrow: true,
    },
    saleBuyerForm ?? (await (memberId ? loadMemberForm(visit, memberId) : loadSellerForm(visit, book))),
  );
}
