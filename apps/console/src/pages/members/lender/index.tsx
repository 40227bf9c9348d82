// The page at /records/<member>. It shows a member's payment record, which says how reliably the member paid its bills.
// The member issues the record itself, and can hand it to a lender on paper or as a file.
import { Card, Columns, EmptyState, Form, Input, LinkButton, PageHeader } from '../../../components';
import type { PageContent } from '../../../frame';
import { useVisit, type MemberVisit } from '../../../visit';
import { LenderSheet } from './sheet';
import { fileDocument, recordDocument, type PaymentRecord } from './lender.query';
import { isAnyUnknown } from '../../../address/unknown-ids';

interface Props {
  readonly enterpriseId: string;
  readonly record: PaymentRecord | null;
  readonly consortia: readonly { readonly id: string; readonly title: string }[];
}

/** The forms with which a member issues its own record, and chooses a consortium that may see it. */
function OwnForms({ enterpriseId, record, consortia }: Props) {
  const { t } = useVisit();
  const options = {
    '': t('record.lender.nobody'),
    ...Object.fromEntries(consortia.map(({ id, title }) => [id, title])),
  };
  return (
    <Columns>
      <Card title={t(record ? 'record.lender.issueAgain' : 'record.lender.issue')} note={t('record.lender.about')}>
        <Form
          mutation="issuePaymentRecord"
          values={{ enterpriseId }}
          submit={t('record.lender.issue')}
          look={record ? 'plain' : 'primary'}
        >
          <Input name="registrationNumber" label={t('record.lender.number')} hint={t('record.lender.numberHelp')} />
        </Form>
      </Card>
      {record && consortia.length > 0 && (
        <Card title={t('record.lender.show')} note={t('record.lender.showHelp')}>
          <Form
            mutation="showPaymentRecord"
            values={{ enterpriseId }}
            submit={t('record.lender.saveChoice')}
            look="plain"
          >
            <Input
              name="consortiumId"
              label={t('record.lender.shownTo')}
              options={options}
              value={record.consortium?.id ?? ''}
            />
          </Form>
        </Card>
      )}
    </Columns>
  );
}

async function lenderPage(visit: MemberVisit, id: string): Promise<PageContent> {
  const { t, linkTo, query, who } = visit;
  const { paymentRecord: record, consortia } = await query(recordDocument, { id });
  const isViewersEnterprise = who.me?.enterprises.some((firm) => firm.id === id);
  const title = t('record.lender.title');
  const actions = record && (
    <LinkButton href={linkTo('records', id, 'file')} look="primary" icon="download">
      {t('record.lender.download')}
    </LinkButton>
  );
  const body = (
    <>
      <div class="no-print stack">
        <PageHeader title={title} actions={actions} />
        {!isViewersEnterprise && !record && <EmptyState icon="paper" title={t('record.lender.notShown')} />}
      </div>
      {record && <LenderSheet record={record} />}
      {isViewersEnterprise && (
        <div class="no-print">
          <OwnForms enterpriseId={id} record={record} consortia={consortia?.nodes ?? []} />
        </div>
      )}
    </>
  );
  const isUnknown = !record && (await isAnyUnknown(visit, id));
  return { title, body, ...(isUnknown && { status: 404 }) };
}

/** Returns the page of a member's payment record. At /records/<member>/file, it returns the record as a JSON file. */
export async function lenderRecord(visit: MemberVisit, id: string, part?: string): Promise<PageContent | undefined> {
  if (part !== 'file') return lenderPage(visit, id);
  const { paymentRecordFile } = await visit.query(fileDocument, { id });
  const title = visit.t('record.lender.title');
  return paymentRecordFile
    ? { title, body: null, file: { name: title, extension: 'json', content: [paymentRecordFile.text] } }
    : undefined;
}
