import type { ComponentChildren } from 'preact';
import { present, Table, MenuLink } from '../../../components';
import { type OfPurchase, type Delivery, type Invoice, type StaffPurchase } from './data';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { mayCreditCost } from './further-cost';
import { isOfAwardedSupplier, validInvoices } from './invoices';
import { maySend } from '../../../api/mutations';
import {
  mayCorrectInspection,
  mayCorrectInvoice,
  mayWithdrawDelivery,
  mayWithdrawInspection,
  mayWithdrawInvoice,
  MendLinks,
} from '../mending/links';

interface Entry {
  readonly text: string;
  readonly at?: string;
  readonly note?: ComponentChildren;
  readonly menu?: ComponentChildren;
}

/**
 * The supplier's invoices, the deliveries, the order and the opening of a purchase, the latest first. The list is open
 * only while deliveries and invoices come in.
 */
export function PurchaseRecord({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const entries = listEntries(visit, purchase).reverse();
  const isBilled = Boolean(validInvoices(purchase).at(-1)?.allocationId);
  const isUnderWay = purchase.phase === 'DELIVERING' || (purchase.phase === 'SETTLING' && !isBilled);
  return (
    <Table
      id="activity"
      title={t('purchase.history.title')}
      outcome={!isUnderWay && entries[0]?.text}
      rows={entries}
      columns={{
        entry: { label: t('purchase.history.entry'), value: 'text', note: ({ note }) => note },
        time: {
          label: t('common.date'),
          cell: ({ at }) => at && format.shortDayAndTime(at),
          place: 'brief',
          isSelfExplanatory: true,
        },
      }}
      menu={({ menu }) => menu}
    />
  );
}

function listEntries(visit: MemberVisit, purchase: StaffPurchase): Entry[] {
  const { t, format, linkTo } = visit;
  const { deliveries, confirmation, award, openedAt, previous } = purchase;
  const linkToPrevious = previous?.purchase && (
    <a href={linkTo('purchases', previous.purchase.id)}>{t('purchase.history.repeats')}</a>
  );
  return present<Entry>([
    { text: t('purchase.history.opened'), at: openedAt, note: linkToPrevious },
    confirmation && { text: t('purchase.history.ordered', { supplier: format.name(award?.supplier) }) },
    ...(deliveries ?? []).flatMap((delivery) => [
      buildDeliveryEntry(visit, purchase, delivery),
      buildInspectionEntry(visit, purchase, delivery),
    ]),
    ...validInvoices(purchase).map((invoice) => buildInvoiceEntry(visit, purchase, invoice)),
  ]);
}

function buildInvoiceEntry({ t, format, linkTo }: MemberVisit, purchase: StaffPurchase, invoice: Invoice): Entry {
  const { id, number, total, allocationId, awaitsApproval, creditsId } = invoice;
  // An invoice has an `allocationId` once its costs were shared out among the members.
  const sharingNote = t(allocationId ? 'purchase.history.shared' : 'purchase.history.notShared');
  const name = t(creditsId ? 'purchase.history.creditNote' : 'purchase.history.invoice', { number });
  const returns = (invoice.returned ?? []).map(({ enterprise, quantity }) =>
    t('returns.entry', {
      name: enterprise ? format.name(enterprise) : t('returns.nobody'),
      quantity: format.quantity(quantity),
    }),
  );
  const party =
    invoice.supplier && !isOfAwardedSupplier(purchase, invoice) ? ` (${format.name(invoice.supplier)})` : '';
  return {
    text: `${name}${party}: ${format.money(total)}`,
    note: [...returns, awaitsApproval ? t('common.awaitingApproval') : sharingNote].join(' · '),
    menu: (
      <>
        {mayCreditCost(purchase, invoice) && (
          <MenuLink href={linkTo('purchases', purchase.id, 'cost', id)} label={t('purchase.cost.credit')} />
        )}
        <MendLinks
          purchase={purchase}
          recordId={id}
          correct={mayCorrectInvoice(purchase, invoice) && 'correct'}
          withdraw={mayWithdrawInvoice(purchase, invoice) && 'withdraw'}
        />
      </>
    ),
  };
}

function buildDeliveryEntry({ t, format }: MemberVisit, purchase: StaffPurchase, delivery: Delivery): Entry {
  return {
    text: t('purchase.history.delivered', { quantity: format.quantity(delivery.quantity) }),
    at: delivery.recordedAt,
    note: present([
      delivery.freeQuantity && t('freeGoods.part', { quantity: format.quantity(delivery.freeQuantity) }),
      !delivery.inspection && t('purchase.history.notInspected'),
    ]).join(' · '),
    menu: (
      <MendLinks
        purchase={purchase}
        recordId={delivery.id}
        correct={maySend(purchase, 'recordDelivery') && 'correct'}
        withdraw={mayWithdrawDelivery(purchase, delivery) && 'withdraw'}
      />
    ),
  };
}

function buildInspectionEntry(visit: MemberVisit, purchase: StaffPurchase, delivery: Delivery): Entry | undefined {
  if (!delivery.inspection) return undefined;
  return {
    text: visit.t('purchase.history.accepted', { amount: visit.format.quantity(delivery.inspection.accepted) }),
    menu: (
      <MendLinks
        purchase={purchase}
        recordId={delivery.id}
        correct={mayCorrectInspection(visit, purchase, delivery) && 'inspection'}
        withdraw={mayWithdrawInspection(purchase, delivery) && 'withdraw-inspection'}
      />
    ),
  };
}
