import { Row } from '../../components';
import type { MemberVisit } from '../../visit';
import type { MemberInvoice } from './outcome.query';

/** Links to the invoices and credit notes of one member. */
export const InvoiceLinks = ({ visit: { t, linkTo }, of }: { visit: MemberVisit; of: readonly MemberInvoice[] }) =>
  of.length > 0 ? (
    <Row>
      {of.map(({ id, kind, number }) => (
        <a href={linkTo('invoices', id)}>
          {t(kind === 'CREDIT_NOTE' ? 'purchase.history.creditNote' : 'purchase.history.invoice', { number })}
        </a>
      ))}
    </Row>
  ) : null;
