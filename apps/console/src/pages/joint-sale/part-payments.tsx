// What officers can do if the buyer has paid only a part of a lot: share what came, or give up the rest.
import { hasRightTo } from '../../parts/funding/rights';
import { Card, FoldedForm, Hidden, Input, Notice } from '../../components';
import { useMemberVisit, useVisit } from '../../visit';
import type { OfSale, StaffSale } from './staff.query';

type Lot = StaffSale['unsettledLots'][number];

const isShared = ({ shared }: Lot): boolean => Number(shared.amount) > 0;

/** The form that shares the part payments, or corrects what was shared of them. */
function ShareForm({ sale, lots }: OfSale & { readonly lots: readonly Lot[] }) {
  const { t } = useVisit();
  const { id: saleId, currency } = sale;
  const isAllShared = lots.every(({ paid, shared }) => Number(shared.amount) >= Number(paid.amount));
  return (
    <FoldedForm
      title={t(isAllShared ? 'sale.partPayment.correct' : 'sale.partPayment.share')}
      mutation="shareSaleProceeds"
      values={{ saleId, form: 'partPayments' }}
      submit={t('common.sendForApproval')}
      done={t('sale.partPayment.done')}
    >
      <small>{t('sale.partPayment.shareHelp')}</small>
      {lots.map(({ id, reference, paid }, index) => (
        <>
          <Hidden values={{ [`partPayments.${index}.lotId`]: id }} />
          <Input
            name={`partPayments.${index}.amount`}
            label={t('sale.partPayment.amount', { reference, currency })}
            currency={currency}
            value={paid}
            expected={null}
            required
          />
        </>
      ))}
    </FoldedForm>
  );
}

interface OfBill {
  readonly bill: Lot['openBills'][number];
}

function GiveUpForm({ bill }: OfBill) {
  const { t, format } = useVisit();
  const amount = format.money(bill.open);
  return (
    <FoldedForm
      title={t('sale.partPayment.giveUp', { amount })}
      mutation="writeOff"
      values={{ itemId: bill.id, beforeDue: 'true' }}
      submit={t('money.writeOff.submit', { amount })}
      done={t('money.writeOff.done', { amount })}
      look="danger"
    >
      <small>{t('sale.partPayment.giveUpHelp', { amount })}</small>
      <Input name="reason" />
    </FoldedForm>
  );
}

/** Offers to give up the rest, unless a write-off or a payment of it waits for approval. */
function OpenBill({ bill }: OfBill) {
  const { t, format } = useVisit();
  if (bill.waiting.length === 0) return <GiveUpForm bill={bill} />;
  return bill.waiting.map(({ kind, amount }) => (
    <Notice tone="wait">
      {t('money.item.waiting', { kind: t(`money.entryKinds.${kind}`), amount: format.money(amount) })}
    </Notice>
  ));
}

export function PartPayments({ sale }: OfSale) {
  const { t, format } = useMemberVisit();
  const lots = sale.unsettledLots.filter((lot) => Number(lot.paid.amount) > 0 || isShared(lot));
  const keepsBooks = hasRightTo(sale, 'shareSaleProceeds', 'NOTHING_TO_SHARE', 'ABOVE_PAID_FOR_LOT', 'SAME_PERSON');
  if (lots.length === 0 || !keepsBooks) return null;
  const describeLot = ({ reference, paid, billed }: Lot) =>
    t('sale.partPayment.lot', {
      reference,
      paid: format.money(paid),
      billed: format.money(billed),
    });
  return (
    <Card title={t('sale.partPayment.title')}>
      {lots.map((lot) => (
        <p>
          {describeLot(lot)} {isShared(lot) && t('sale.partPayment.shared', { amount: format.money(lot.shared) })}
        </p>
      ))}
      {lots.some(isShared) && <small>{t('sale.gainCountsLater')}</small>}
      <ShareForm sale={sale} lots={lots} />
      {lots.flatMap(({ openBills }) => openBills.map((bill) => <OpenBill bill={bill} />))}
    </Card>
  );
}
