// The purchase order of a round: to print, to download, and as a message.
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { DownloadMenu, Facts, Notice, PrintSheet, Table } from '../../../components';
import { nameOfBook, type MemberVisit } from '../../../visit';
import { Party } from '../../../parts/print/party';
import { Send } from '../../../parts/members/send';
import { isCalledOff } from '../progress';
import { comesInCases, describeSums, isPositive } from '../words';
import { priced } from '../../../parts/money/amounts';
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

/** A message is sent as a link, and a link can't hold a long order. */
const isLong = (lines: readonly OrderLine[]): boolean => lines.length > 300;

function orderAsText(
  visit: MemberVisit,
  { reference, order, deliveryAt }: StaffRound,
  lines: readonly OrderLine[],
  place: string | null,
) {
  const { t, format } = visit;
  const subject = t('round.purchaseOrder.subject', { reference, association: nameOfBook(visit) });
  const writeLine = ({ article: { code, name, unit }, quantity, unitPrice }: OrderLine) =>
    `${code} ${name}: ${format.quantity({ value: quantity, unit })} @ ${format.exact(priced(unitPrice))}`;
  const rows = isLong(lines) ? [t('round.purchaseOrder.linesInFile', { count: lines.length })] : lines.map(writeLine);
  const sums = describeSums({ t, format }, order!, ['deposits', 'freight', 'tax', 'total']).map((sum) =>
    sum.join(': '),
  );
  const delivery = deliveryAt ? [`${t('round.delivery')}: ${format.dayAndYear(deliveryAt)}`] : [];
  const address = place ? [`${t('round.deliveryAddress')}: ${place}`] : [];
  return { subject, text: [subject, ...rows, ...sums, ...delivery, ...address].join('\n') };
}

/** It goes to the supplier, so it has no members, shop prices or savings. */
export const purchaseOrderPage: RoundPage = async (visit, round) => {
  const { t, format } = visit;
  const { order, orderedAt, deliveryAt, reference, supplier, terms } = round;
  if (!order || !orderedAt || isCalledOff(round)) return undefined;
  const answer = await visit.query(sellerDocument, { book: visit.book?.id ?? null });
  const buyer = unlessWithheld(() => answer.sellerDetails) ?? {
    name: nameOfBook(visit),
    address: null,
    taxNumber: null,
  };
  const title = t('round.purchaseOrder.title');
  const lines = order.lines.filter(({ quantity }) => isPositive(quantity));
  const contact = unlessWithheld(() => supplier && { phone: supplier.phone, email: supplier.email }) ?? null;
  const place = round.deliveryAddress ?? round.pickUp ?? buyer.address;
  const facts = [
    [t('common.supplier'), format.name(supplier)],
    [t('round.delivery'), deliveryAt && format.dayAndYear(deliveryAt)],
    [t('round.deliveryAddress'), place],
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
          <Send to={contact} {...orderAsText(visit, round, lines, place)} />
        </>
      ),
    },
    <>
      {!place && (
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
        <Table
          name={`${title} ${reference}`}
          rows={lines}
          pageSize={Infinity}
          isBare
          download="purchaseOrder"
          // A supplier's program can't calculate with "8 bags".
          fileCells={{ unit: (one) => one.article.unit, number: (one) => Number(one.quantity) }}
          columns={{
            article: articleColumn(visit),
            code: { label: t('round.code'), value: (one) => one.article.code, place: 'brief', isSelfExplanatory: true },
            quantity: { ...quantityColumn(t('common.quantity'), 'quantity'), isSelfExplanatory: true },
            cases: lines.some(({ article }) => comesInCases(article)) && {
              label: t('round.cases.title'),
              value: (one) => (comesInCases(one.article) ? Number(one.cases) : null),
              place: 'brief',
            },
            price: { label: t('common.price'), value: (one) => priced(one.unitPrice), place: 'brief' },
            amount: { label: t('common.amount'), value: 'amount', place: 'key' },
          }}
        />
        <OrderSums order={order} />
      </PrintSheet>
    </>,
  );
};
