import { Row } from '../../components';
import type { MemberInvoice } from './outcome.query';
import { useMemberVisit } from '../../visit';

/** Links to the invoices and credit notes of one member. */
export function InvoiceLinks({ of }: { of: readonly MemberInvoice[] }) {
  const { t, linkTo } = useMemberVisit();
  return of.length > 0 ? (
    <Row>
      {of.map(({ id, kind, number }) => (
        <a href={linkTo('invoices', id)}>
          {t(kind === 'CREDIT_NOTE' ? 'purchase.history.creditNote' : 'purchase.history.invoice', { number })}
        </a>
      ))}
    </Row>
  ) : null;
}
