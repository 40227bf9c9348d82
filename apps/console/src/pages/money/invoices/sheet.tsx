// An invoice or credit note, as it is printed.
import Decimal from 'decimal.js';
import { describeFreeAndReturned } from '../../../parts/returns/invoice-note';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Facts, PrintSheet, Table } from '../../../components';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import { isBelowZero, padToCurrencyDigits } from '../../../parts/money/amounts';
import { Party } from '../../../parts/print/party';
import { nameEmpties } from '../../../parts/rounds/empties-name';
import { ReferenceToPayWith } from '../../../parts/money/pay-to';
import { joinWithCommas } from '../../../texts/join';

export const invoiceFields = graphql(`
  fragment MemberInvoiceFields on MemberInvoice {
    id
    kind
    number
    correctsNumber
    replacesNumber
    replacedByNumber
    cancelledByNumber
    isSettled
    paymentReference
    paymentAccount {
      provider
      number
      holder
    }
    enterprise {
      id
    }
    supplier {
      id
    }
    periodEndsAt
    issuedAt
    deliveredAt
    dueAt
    increase {
      dueAt
      amount {
        amount
        currency
      }
    }
    title
    action {
      title
    }
    book {
      id
    }
    seller {
      name
      address
      taxNumber
    }
    buyer {
      name
      address
      taxNumber
    }
    lines {
      kind
      code
      name
      quantity
      freeQuantity
      returnedQuantity
      unit
      unitPrice
      taxRate
      isCorrection
      amount {
        amount
        currency
      }
    }
    taxes {
      rate
      net {
        amount
        currency
      }
      tax {
        amount
        currency
      }
    }
    taxNote
    total {
      amount
      currency
    }
    prepaid {
      amount
      currency
    }
  }
`);

/**
 * An invoice goes to a member (`enterprise`) or to the buyer of a joint sale, who is registered as a `supplier`. Only
 * an invoice for dues has `periodEndsAt`. `increase` is a part of the total that is due later than the rest.
 */
export type Invoice = ResultOf<typeof invoiceFields>;

/** Whether it is an invoice that was neither cancelled nor replaced. */
export const isInForce = ({ kind, cancelledByNumber, replacedByNumber }: Invoice): boolean =>
  kind === 'INVOICE' && !cancelledByNumber && !replacedByNumber;

export const asksForPayment = (invoice: Invoice): boolean => isInForce(invoice) && !invoice.isSettled;

/** Names the document that cancelled or replaced an invoice, if there is one. */
export function describeCancellation({ t }: Pick<Visit, 't'>, { cancelledByNumber, replacedByNumber }: Invoice) {
  if (replacedByNumber) return `${t('invoices.replacedBy')} ${replacedByNumber}`;
  return cancelledByNumber && t('invoices.cancelledBy', { number: cancelledByNumber });
}

/** Writes hours with endless decimals in minutes: 1.116667 h becomes "1 h 7 min". Other quantities stay as they are. */
export function inMinutesIfUneven(value: string, unit: string) {
  const minutes = Math.round(Number(value) * 60);
  const hasSixDecimals = /\.\d{6}$/.test(value);
  const isWholeMinutes = Math.abs(minutes / 60 - Number(value)) < 1e-6;
  if (unit !== 'h' || !hasSixDecimals || !isWholeMinutes) return { value, unit };
  const sign = minutes < 0 ? '−' : '';
  const totalMinutes = Math.abs(minutes);
  const hours = totalMinutes < 60 ? '' : `${Math.floor(totalMinutes / 60)} h `;
  return `${sign}${hours}${totalMinutes % 60} min`;
}

type Line = Pick<Invoice['lines'][number], 'kind' | 'name' | 'isCorrection' | 'amount'>;

/**
 * Matches the name of a line for the use of a machine. That name is the local time of the use, such as "2026-03-02
 * 08:00–11:07". The end can have a day too, and a number of pieces can come first: "12 × ".
 */
const timeOfUse = /^(?:(\d+) × )?(\d{4}-\d\d-\d\d) (\d\d:\d\d)–(?:(\d{4}-\d\d-\d\d) )?(\d\d:\d\d)$/;

/** Describes a line for the use of a machine in the viewer's language. Returns undefined for any other line. */
function describeUse({ t, format }: Visit, { name, isCorrection, amount }: Line): string | undefined {
  const [, pieces, day, from, lastDay = day, until] = timeOfUse.exec(name ?? '') ?? [];
  const start = `${day}T${from}Z`;
  const end = `${lastDay}T${until}Z`;
  if (!day || Number.isNaN(Date.parse(start)) || Number.isNaN(Date.parse(end))) return undefined;
  // The times are local already. They are read and written as UTC, so that they stay as they are.
  const utcFormat = format.inZone('UTC');
  const count = pieces && t('equipment.pieces.count', { pieces: Number(pieces) });
  const time = joinWithCommas(utcFormat.dayAndYear(start), utcFormat.span({ start, end }), count);
  // Older invoices don't mark their corrections.
  return t(isCorrection || isBelowZero(amount) ? 'invoices.correctedUse' : 'invoices.use', { time });
}

export function describeLine(visit: Visit, line: Line): string {
  const { kind, name } = line;
  const kindInWords = visit.t(`invoices.line.${kind}`);
  if (kind === 'DEPOSIT' || kind === 'EMPTIES') return nameEmpties(visit, name ?? '') ?? `${kindInWords}: ${name}`;
  const use = kind === 'OTHER' || kind === 'FEE' ? describeUse(visit, line) : undefined;
  if (use && kind === 'FEE') return `${kindInWords}: ${use}`;
  return use ?? name ?? kindInWords;
}

/** The code of a sale's line is "grade / waybill", or only the waybill if both would be too long. */
function describeLot({ t }: Visit, code: string): string {
  const [, grade, waybill = code] = /^(.+?) \/ (.+)$/.exec(code) ?? [];
  return grade ? t('invoices.gradeAndLot', { grade, waybill }) : t('invoices.lot', { waybill });
}

function Lines({ invoice: { lines, taxes, number, total, supplier, periodEndsAt } }: { readonly invoice: Invoice }) {
  const visit = useVisit();
  const { t, format } = visit;
  return (
    <Table
      name={number}
      rows={lines}
      pageSize={Infinity}
      isBare
      columns={{
        name: {
          label: t('invoices.description'),
          value: (line) => describeLine(visit, line),
          note: (line) =>
            supplier ? line.code && describeLot(visit, line.code) : describeFreeAndReturned(visit, line),
        },
        quantity: !periodEndsAt && {
          label: t('common.quantity'),
          value: ({ quantity, freeQuantity, unit }) =>
            quantity === null
              ? null
              : inMinutesIfUneven(freeQuantity ? Decimal.sub(quantity, freeQuantity).toFixed() : quantity, unit ?? ''),
          place: 'brief',
        },
        price: !periodEndsAt && {
          label: t('common.price'),
          value: ({ unitPrice }) =>
            unitPrice === null ? null : padToCurrencyDigits({ amount: unitPrice, currency: total.currency }),
          place: 'brief',
        },
        tax: taxes.length > 0 && {
          label: t('round.sum.tax'),
          value: ({ taxRate }) => (taxRate ? Number(taxRate) : null),
          cell: ({ taxRate }) => taxRate && format.percent(taxRate),
          place: 'brief',
        },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
    />
  );
}

/** Goods have a day of delivery, and dues have a period. */
function describeDelivery({ t, format }: Visit, { deliveredAt, periodEndsAt }: Invoice) {
  const start = format.dayAndYear(deliveredAt);
  if (!periodEndsAt) return [t('invoices.delivered'), start] as const;
  const end = format.dayAndYear(lastMomentBefore(periodEndsAt));
  return [t('invoices.period'), t('dues.period', { start, end })] as const;
}

export function InvoiceSheet({ invoice }: { readonly invoice: Invoice }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { kind, number, seller, buyer, issuedAt, dueAt, correctsNumber, title, taxes, total, prepaid } = invoice;
  const { paymentAccount: account, paymentReference, replacesNumber, increase } = invoice;
  const cancellation = describeCancellation(visit, invoice);
  const taxLines = taxes.map(
    ({ rate, net, tax }) => [t('invoices.taxOn', { rate: format.percent(rate), net: format.exact(net) }), tax] as const,
  );
  return (
    <PrintSheet
      from={<Party of={seller} />}
      title={`${t(`invoices.kind.${kind}`)} ${number}`}
      details={<Party of={buyer} />}
      footer={prepaid && t('invoices.prepaid', { amount: format.money(prepaid) })}
    >
      {cancellation && (
        <p>
          <b>{cancellation}</b>
        </p>
      )}
      <Facts
        of={[
          [t('invoices.for'), title],
          [t('invoices.corrects'), correctsNumber],
          [t('invoices.replaces'), replacesNumber],
          [t('invoices.issued'), format.dayAndYear(issuedAt)],
          describeDelivery(visit, invoice),
          asksForPayment(invoice) && [t('invoices.due'), format.dayAndYear(lastMomentBefore(dueAt))],
          asksForPayment(invoice) &&
            increase && [
              t('invoices.increaseDue', { amount: format.money(increase.amount) }),
              format.dayAndYear(lastMomentBefore(increase.dueAt)),
            ],
        ]}
      />
      <Lines invoice={invoice} />
      <Facts of={taxLines} total={[t('round.sum.total'), total]} />
      {invoice.taxNote && <p>{invoice.taxNote}</p>}
      {invoice.isSettled && !cancellation && <p>{t('invoices.settled')}</p>}
      {paymentReference && asksForPayment(invoice) && (
        <Facts
          of={[
            account && [t('invoices.payTo'), `${account.provider}, ${account.number}`],
            account && [t('money.accountFields.holder'), account.holder],
            [t('money.reference'), <ReferenceToPayWith reference={paymentReference} />],
          ]}
        />
      )}
    </PrintSheet>
  );
}
