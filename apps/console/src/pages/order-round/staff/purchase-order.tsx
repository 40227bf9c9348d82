// The page with a round's purchase order, which an officer prints, downloads, or sends to the supplier as a message.
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { DownloadMenu, Facts, Notice, PrintSheet, Table } from '../../../components';
import { nameOfBook, useMemberVisit, type MemberVisit } from '../../../visit';
import { Party } from '../../../parts/print/party';
import { Send } from '../../../parts/members/send';
import { isCalledOff } from '../progress';
import { comesInCases, describeSums, isPositive } from '../words';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { subpage, type RoundPage } from './head';
import { OrderSums } from './place-order';
import type { OrderLine, StaffRound } from './query';
import { articleColumn, quantityColumn } from '../article-lines';

const sellerDocument = graphql(`
  query BuyerOfOrder($book: ID) {
    sellerDetails(book: $book) {
      name
      address
      taxNumber
    }
  }
`);

/**
 * Whether the order has too many lines to be written into a message. The page passes the message's text on in a link,
 * whose length is limited.
 */
const isLong = (lines: readonly OrderLine[]): boolean => lines.length > 300;

type Order = NonNullable<StaffRound['order']>;

/** Writes the order as a message to the supplier. */
function orderAsText(
  visit: MemberVisit,
  { reference, deliveryAt }: StaffRound,
  order: Order,
  deliveryAddress: string | null,
) {
  const { t, format } = visit;
  const { lines } = order;
  const subject = t('round.purchaseOrder.subject', { reference, association: nameOfBook(visit) });
  const writeLine = ({ article: { code, name, unit }, quantity, unitPrice }: OrderLine) =>
    `${code} ${name}: ${format.quantity({ value: quantity, unit })} @ ${format.exact(padToCurrencyDigits(unitPrice))}`;
  const rows = isLong(lines) ? [t('round.purchaseOrder.linesInFile', { count: lines.length })] : lines.map(writeLine);
  const sums = describeSums({ t, format }, order, ['deposits', 'freight', 'tax', 'total']).map((sum) => sum.join(': '));
  const delivery = deliveryAt ? [`${t('round.delivery')}: ${format.dayAndYear(deliveryAt)}`] : [];
  const address = deliveryAddress ? [`${t('round.deliveryAddress')}: ${deliveryAddress}`] : [];
  return { subject, text: [subject, ...rows, ...sums, ...delivery, ...address].join('\n') };
}

function OrderedLines({ name, lines }: { readonly name: string; readonly lines: readonly OrderLine[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <Table
      name={name}
      rows={lines}
      pageSize={Infinity}
      isBare
      download="purchaseOrder"
      // The file has the number and the unit apart, since a supplier's program can't calculate with "8 bags".
      fileCells={{ unit: (line) => line.article.unit, number: (line) => Number(line.quantity) }}
      columns={{
        article: articleColumn(visit),
        code: { label: t('round.code'), value: (line) => line.article.code, place: 'brief', isSelfExplanatory: true },
        quantity: { ...quantityColumn(t('common.quantity'), 'quantity'), isSelfExplanatory: true },
        cases: lines.some(({ article }) => comesInCases(article)) && {
          label: t('round.cases.title'),
          value: (line) => (comesInCases(line.article) ? Number(line.cases) : null),
          place: 'brief',
        },
        price: { label: t('common.price'), value: (line) => padToCurrencyDigits(line.unitPrice), place: 'brief' },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
    />
  );
}

/** Shows the purchase order. It goes to the supplier, so it has no members, shop prices or savings. */
export const purchaseOrderPage: RoundPage = async (visit, round) => {
  const { t, format } = visit;
  const { order, orderedAt, deliveryAt, reference, supplier, terms } = round;
  if (!order || !orderedAt || isCalledOff(round)) return undefined;
  // The details with which the association sells to its members also name it as the buyer.
  const answer = await visit.query(sellerDocument, { book: visit.book?.id ?? null });
  const buyer = unlessWithheld(() => answer.sellerDetails) ?? {
    name: nameOfBook(visit),
    address: null,
    taxNumber: null,
  };
  const title = t('round.purchaseOrder.title');
  const lines = order.lines.filter(({ quantity }) => isPositive(quantity));
  const contact = unlessWithheld(() => supplier && { phone: supplier.phone, email: supplier.email }) ?? null;
  const deliveryAddress = round.deliveryAddress ?? round.pickUp ?? buyer.address;
  const facts = [
    [t('common.supplier'), format.name(supplier)],
    [t('round.delivery'), deliveryAt && format.dayAndYear(deliveryAt)],
    [t('round.deliveryAddress'), deliveryAddress],
    [t('common.paymentTerms'), t(`round.terms.pay.${terms.payment}`)],
  ] as const;
  return subpage(
    visit,
    round,
    {
      title,
      note: t(isLong(lines) ? 'round.purchaseOrder.aboutLong' : 'round.purchaseOrder.about'),
      actions: (
        <>
          {isLong(lines) && <DownloadMenu />}
          <Send to={contact} {...orderAsText(visit, round, { ...order, lines }, deliveryAddress)} />
        </>
      ),
    },
    <>
      {!deliveryAddress && (
        <div class="no-print">
          <Notice tone="wait">{t('round.purchaseOrder.noAddress', { form: t('round.edit.collection') })}</Notice>
        </div>
      )}
      <PrintSheet
        from={<Party of={buyer} />}
        title={`${title} ${reference}`}
        details={format.dayAndYear(orderedAt)}
        signatures={[t('round.signature')]}
      >
        <Facts of={facts} />
        <OrderedLines name={`${title} ${reference}`} lines={lines} />
        <OrderSums order={order} />
      </PrintSheet>
    </>,
  );
};
