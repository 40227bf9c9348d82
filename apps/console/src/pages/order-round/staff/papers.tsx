// What is printed for a round: the purchase order, and a slip for each member.
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { Facts, LinkButton, PrintSheet, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { Party } from '../../../parts/print/party';
import { Send } from '../../../parts/members/send';
import type { Basket } from '../fields.query';
import { isCalledOff } from '../progress';
import { comesInCases, isPositive, toQuantity } from '../words';
import { joinWithDots } from '../../../texts/join';
import { priced } from '../../../parts/money/amounts';
import { subpage } from './head';
import { OrderSums } from './place-order';
import { slipsDocument, type OrderLine, type StaffProps, type StaffRound } from './query';
import { linkToNextPage } from '../../../api/all';

const sellerDocument = graphql(`
  query BuyerOfOrder {
    sellerDetails {
      name
      address
      taxNumber
    }
  }
`);

function orderAsText(
  { t, format, who }: MemberVisit,
  { reference, order, deliveryAt }: StaffRound,
  lines: readonly OrderLine[],
) {
  const subject = t('round.purchaseOrder.subject', { reference, association: who.association!.name });
  const rows = lines.map(
    ({ article: { code, name, unit }, quantity, unitPrice }) =>
      `${code} ${name}: ${format.quantity({ value: quantity, unit })} × ${format.exact(priced(unitPrice))}`,
  );
  const sums = (['freight', 'tax', 'total'] as const).map(
    (part) => `${t(`round.sum.${part}`)}: ${format.money(order![part])}`,
  );
  const delivery = deliveryAt ? [`${t('round.delivery')}: ${format.dayAndYear(deliveryAt)}`] : [];
  return { subject, text: [subject, ...rows, ...sums, ...delivery].join('\n') };
}

/** It goes to the supplier, so it has no members, shop prices or savings. */
export async function purchaseOrderPage(visit: MemberVisit, round: StaffRound): Promise<PageContent | undefined> {
  const { t, format, who } = visit;
  const { order, orderedAt, deliveryAt, reference, supplier, terms } = round;
  if (!order || !orderedAt || isCalledOff(round)) return undefined;
  const answer = await visit.query(sellerDocument);
  const buyer = unlessWithheld(() => answer.sellerDetails) ?? {
    name: who.association!.name,
    address: null,
    taxNumber: null,
  };
  const [title, lines] = [t('round.purchaseOrder.title'), order.lines.filter(({ quantity }) => isPositive(quantity))];
  const contact = unlessWithheld(() => supplier && { phone: supplier.phone, email: supplier.email }) ?? null;
  const facts = [
    [t('common.supplier'), format.name(supplier)],
    [t('round.delivery'), deliveryAt && format.dayAndYear(deliveryAt)],
    [t('common.paymentTerms'), t(`round.terms.pay.${terms.payment}`)],
  ] as const;
  return subpage(
    visit,
    round,
    {
      title,
      note: t('round.purchaseOrder.about'),
      actions: <Send to={contact} {...orderAsText(visit, round, lines)} />,
    },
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
        hasDownload
        columns={{
          article: { label: t('round.article'), value: (one) => one.article.name },
          code: { label: t('round.code'), value: (one) => one.article.code, place: 'brief' },
          quantity: {
            label: t('common.quantity'),
            value: (one) => toQuantity(one.quantity, one.article),
            place: 'brief',
          },
          cases: {
            label: t('round.cases.title'),
            value: (one) => (comesInCases(one.article) ? Number(one.cases) : null),
            place: 'brief',
          },
          price: { label: t('common.price'), value: (one) => priced(one.unitPrice), place: 'brief' },
          amount: { label: t('common.amount'), value: (one) => one.amount, place: 'key' },
        }}
      />
      <OrderSums order={order} />
    </PrintSheet>,
  );
}

/** Each member signs a slip of its own, and so sees no other member's quantities. */
function Slip({ round, basket }: StaffProps & { readonly basket: Basket }) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  const name = format.name(basket.enterprise);
  const details = joinWithDots(
    round.reference,
    basket.number !== null && t('round.slips.number', { number: basket.number }),
    round.pickUp,
  );
  return (
    <PrintSheet
      from={who.association?.name}
      title={name}
      details={details}
      signatures={[t('round.slips.receivedBy'), t('round.slips.handedOutBy')]}
    >
      <Table
        name={name}
        rows={basket.lines}
        pageSize={Infinity}
        isBare
        columns={{
          article: { label: t('round.article'), value: (one) => one.article.name, note: (one) => one.article.code },
          wanted: { label: t('round.wanted'), value: (one) => toQuantity(one.quantity, one.article), place: 'brief' },
          planned: { label: t('round.toCollect'), value: (one) => toQuantity(one.taken, one.article), place: 'key' },
          taken: { label: t('round.slips.taken') },
        }}
      />
    </PrintSheet>
  );
}

export async function slipsPage(visit: MemberVisit, round: StaffRound): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  if (!round.orderedAt || isCalledOff(round)) return undefined;
  const page = (await visit.query(slipsDocument, { id: round.id, after: address.searchParams.get('after') }))
    .orderRound!.baskets;
  const next = linkToNextPage(visit, page);
  const actions = (
    <>
      {round.receivedAt && (
        <LinkButton href={linkTo('rounds', round.id, 'baskets')}>{t('round.slips.differences')}</LinkButton>
      )}
      {next && <LinkButton href={next}>{t('round.slips.next')}</LinkButton>}
    </>
  );
  const header = {
    title: t('round.slips.title'),
    note: t(round.receivedAt ? 'round.slips.about' : 'round.slips.early'),
    actions,
  };
  return subpage(
    visit,
    round,
    header,
    page.nodes.map((basket) => <Slip round={round} basket={basket} />),
  );
}
