// What officers can do if the buyer has paid only a part of a lot: share what came, or give up the rest.
import { hasRightTo } from '../../parts/funding/rights';
import { Card, Hidden, Input, MenuForm, Row, RowMenu } from '../../components';
import { isAboveZero } from '../../parts/money/amounts';
import { WaitingEntries } from '../../parts/money/waiting-entries';
import { useVisit } from '../../visit';
import type { OfSale, StaffSale } from './staff.query';

/**
 * A lot is one shipment to the buyer. If the buyer was `billed` 1,000 and has `paid` 600, up to 600 can be `shared`
 * among the members, and the open 400 can be written off.
 */
type Lot = StaffSale['unsettledLots'][number];

const isShared = ({ shared }: Lot): boolean => isAboveZero(shared);

function LotStanding({ lot }: { readonly lot: Lot }) {
  const { t, format } = useVisit();
  const { reference, paid, billed, shared } = lot;
  return (
    <p>
      {t('sale.partPayment.lot', { reference, paid: format.money(paid), billed: format.money(billed) })}{' '}
      {isShared(lot) && t('sale.partPayment.shared', { amount: format.money(shared) })}
    </p>
  );
}

/** The form that shares the part payments, or corrects what was shared of them. */
function ShareForm({ sale, lots }: OfSale & { readonly lots: readonly Lot[] }) {
  const { t } = useVisit();
  const { id: saleId, currency } = sale;
  const isAllShared = lots.every(({ paid, shared }) => Number(shared.amount) >= Number(paid.amount));
  return (
    <MenuForm
      title={t(isAllShared ? 'sale.partPayment.correct' : 'sale.partPayment.share')}
      button={isAllShared ? undefined : 'plain'}
      mutation="shareSaleProceeds"
      values={{ saleId, form: 'partPayments' }}
      submit={t('common.sendForApproval')}
      done={t('sale.partPayment.done')}
    >
      <small>{t('sale.partPayment.shareHelp')}</small>
      {Number(sale.terms.taxRate) > 0 && <small>{t('sale.tax.partPayment')}</small>}
      {lots.map((lot, index) => (
        <>
          <LotStanding lot={lot} />
          <Hidden values={{ [`partPayments.${index}.lotId`]: lot.id }} />
          <Input
            name={`partPayments.${index}.amount`}
            label={t('sale.partPayment.amount', { reference: lot.reference, currency })}
            currency={currency}
            value={lot.paid}
            expected={null}
            required
          />
        </>
      ))}
    </MenuForm>
  );
}

interface OfBill {
  readonly bill: Lot['openBills'][number];
}

function GiveUpForm({ bill }: OfBill) {
  const { t, format } = useVisit();
  const amount = format.money(bill.open);
  return (
    <MenuForm
      title={t('sale.partPayment.giveUp', { amount })}
      mutation="writeOff"
      values={{
        itemId: bill.id,
        'amount.amount': format.typed(bill.open.amount),
        'amount.currency': bill.open.currency,
        beforeDue: 'true',
      }}
      submit={t('money.writeOff.submit', { amount })}
      done={t('money.writeOff.done', { amount })}
      isDangerous
    >
      <small>{t('sale.partPayment.giveUpHelp', { amount })}</small>
      <Input name="reason" />
    </MenuForm>
  );
}

export function PartPayments({ sale }: OfSale) {
  const { t } = useVisit();
  const lots = sale.unsettledLots.filter((lot) => isAboveZero(lot.paid) || isShared(lot));
  // The three codes are refusals to ignore, since they don't mean that the viewer lacks the right.
  const mayShareProceeds = hasRightTo(
    sale,
    'shareSaleProceeds',
    'NOTHING_TO_SHARE',
    'ABOVE_PAID_FOR_LOT',
    'SAME_PERSON',
  );
  if (lots.length === 0 || !mayShareProceeds) return null;
  return (
    <Card title={t('sale.partPayment.title')}>
      {lots.map((lot) => (
        <Row>
          <LotStanding lot={lot} />
          <RowMenu about={lot.reference} facts={<LotStanding lot={lot} />}>
            {lot.openBills.map((bill) => bill.waiting.length === 0 && <GiveUpForm bill={bill} />)}
          </RowMenu>
        </Row>
      ))}
      {Number(sale.terms.taxRate) > 0 && <small>{t('sale.tax.partPayment')}</small>}
      {lots.some(isShared) && <small>{t('sale.gainCountsLater')}</small>}
      {lots.flatMap(({ openBills }) => openBills.map((bill) => <WaitingEntries of={bill.waiting} />))}
      <Row>
        <ShareForm sale={sale} lots={lots} />
      </Row>
    </Card>
  );
}
