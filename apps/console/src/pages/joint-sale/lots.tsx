// What was sent to the buyer, and what the buyer accepted. A lot is one shipment, made of members' deliveries of one
// grade. Its result is the quantity that the buyer accepted, and the amount that the buyer owes for it.
import { maySend } from '../../api/mutations';
import { Checkbox, Hidden, Input, MenuForm, Table } from '../../components';
import { sumValues } from '../../components/table/columns';
import type { Money } from '../../texts/formatter';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { Rate } from '../../parts/money/exchange';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { isViewer, useMemberVisit, useVisit } from '../../visit';
import { CorrectedQuantity } from './corrected-quantity';
import { describeDelivery, listDeliveries } from './deliveries';
import type { OfSale, StaffSale } from './staff.query';

type Lot = StaffSale['lots'][number];
type OfLot = OfSale & { readonly lot: Lot };

export function Lots({ sale, isFolded }: OfSale & { readonly isFolded?: boolean }) {
  const { t } = useVisit();
  const { lots } = sale;
  const billed = lots.filter(({ result }) => result).length;
  const hasTax = lots.some(({ result }) => Number(result?.tax?.amount) > 0);
  const mayMend = maySend(sale, 'sendSaleLot') || maySend(sale, 'recordSaleLotResult');
  return (
    <Table
      id="lots"
      title={t('sale.lots')}
      outcome={isFolded && t('sale.outcome.lots', { billed, count: lots.length })}
      rows={lots}
      empty={false}
      columns={{
        lot: { label: t('sale.fields.lot'), value: 'reference', note: ({ grade }) => grade },
        sent: { label: t('sale.sent'), value: 'quantity', total: true },
        accepted: { label: t('purchase.figures.accepted'), value: ({ result }) => result?.accepted, total: true },
        amount: {
          label: t('sale.sold'),
          value: ({ result }) => result?.amount,
          note: ({ awaitsNewBill }) => awaitsNewBill && t('sale.correct.awaitsNewBill'),
          total: true,
        },
        tax: hasTax && { label: t('round.sum.tax'), value: ({ result }) => result?.tax, total: true },
      }}
      menu={
        mayMend &&
        ((lot) => (
          <>
            <MendResult sale={sale} lot={lot} />
            {maySend(sale, 'sendSaleLot') && <MendLot sale={sale} lot={lot} />}
          </>
        ))
      }
    />
  );
}

/**
 * Shows a checkbox for each delivery in the lot, and for each unsent delivery of the same grade. Once the lot has a
 * result, its deliveries can't change, so the form carries them in hidden fields.
 */
function LotContents({ sale, lot }: OfLot) {
  const visit = useVisit();
  const deliveries = new Map(listDeliveries(sale).map((delivery) => [delivery.id, delivery]));
  const unsentDeliveries = [...deliveries.values()].filter((delivery) => !delivery.lot && delivery.grade === lot.grade);
  const areContentsFixed = Boolean(lot.result);
  const choices = areContentsFixed ? lot.deliveries : [...lot.deliveries, ...unsentDeliveries];
  return choices.map(({ id, quantity }, index) => {
    const delivery = deliveries.get(id);
    // A delivery may have been weighed a second time when the lot was shipped. If the two weights differ, the form has
    // to include the second weight, so that the correction keeps it.
    const hasSecondWeight = quantity.value !== delivery?.quantity.value;
    const secondWeight = hasSecondWeight && {
      'quantity.value': visit.format.typed(quantity.value),
      'quantity.unit': quantity.unit,
    };
    // One field holds all values of a delivery, written like a query string. `splitIntoRequests` unpacks it.
    const name = `each.deliveries.${index}.`;
    const value = new URLSearchParams({ deliveryId: id, ...secondWeight }).toString();
    if (!delivery || areContentsFixed) return <Hidden values={{ [name]: value }} />;
    const isInLot = delivery.lot !== undefined;
    return (
      <Checkbox name={name} value={value} checked={isInLot}>
        {describeDelivery(visit, delivery)}
      </Checkbox>
    );
  });
}

function MendLot({ sale, lot }: OfLot) {
  const { t } = useVisit();
  const { id: lotId, reference, result } = lot;
  const values = { saleId: sale.id, lotId };
  // An inspector does not see members' deliveries, and so can't name those of a lot.
  const seesDeliveries = lot.deliveries.length > 0;
  return (
    <>
      {seesDeliveries && (
        <MenuForm
          mutation="sendSaleLot"
          title={t(result ? 'sale.correct.waybill' : 'mend.correct')}
          values={{ ...values, isOneRequest: 'true' }}
          submit={t('mend.saveCorrection')}
          done={t('sale.correct.lotDone')}
        >
          <Input name="reference" label={t('sale.fields.waybill')} value={reference} />
          <LotContents sale={sale} lot={lot} />
        </MenuForm>
      )}
      {/* This form names no deliveries, and the mutation then dissolves the lot. */}
      {!result && (
        <MenuForm
          mutation="sendSaleLot"
          title={t('mend.withdraw')}
          isDangerous
          values={{ ...values, reference }}
          submit={t('sale.withdraw.lot')}
          done={t('sale.lotUndone')}
        />
      )}
    </>
  );
}

/** The fields of a result other than the accepted quantity. `wrong` is the recorded result, in a correction. */
export function ResultFields({
  sale: { contract, currency: ownCurrency },
  wrong,
}: OfSale & { readonly wrong?: Lot['result'] }) {
  const { t } = useVisit();
  // A contract has an exchange rate if its prices are in another currency.
  const foreignCurrency = contract?.exchange && contract.prices[0]?.unitPrice.currency;
  const currency = foreignCurrency ?? ownCurrency;
  return (
    <>
      <Input
        name="deduction"
        label={t('sale.fields.deduction', { currency })}
        currency={currency}
        value={wrong?.deduction}
        expected={null}
      />
      {wrong && <RecordedFigure of={wrong.deduction} path="deduction.amount" currency={currency} />}
      {currency !== ownCurrency && <Rate of={ownCurrency} named={currency} stated={wrong?.exchange} />}
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}

/** The fields that bill a lot again after the contract's prices were corrected. They begin with the recorded result. */
export function NewBillFields({ sale, lot: { id: lotId, reference, result } }: OfLot) {
  const { t } = useVisit();
  const { unit } = sale.item;
  return (
    <>
      <small>{t('sale.correct.newBillHelp', { lot: reference })}</small>
      <Hidden values={{ lotId }} />
      <Input
        name="accepted"
        label={t('purchase.fields.accepted', { unit })}
        unit={unit}
        value={result?.accepted}
        required
      />
      <ResultFields sale={sale} wrong={result} />
    </>
  );
}

/** The forms that correct or withdraw a lot's result. The person who sent the lot may not use them. */
function MendResult({ sale, lot: { id: lotId, result, sentBy } }: OfLot) {
  const { t, format, who } = useMemberVisit();
  const { unit } = sale.item;
  if (!result || isViewer(who, sentBy) || !maySend(sale, 'recordSaleLotResult')) return null;
  const values = { saleId: sale.id, lotId };
  const amount = format.money(sumValues([result.amount, result.tax]) as Money);
  return (
    <>
      <MenuForm
        mutation="recordSaleLotResult"
        title={t('sale.correct.result')}
        values={{ ...values, form: 'correct' }}
        submit={t('mend.saveCorrection')}
      >
        <small>{t('sale.correct.resultHelp', { amount })}</small>
        <CorrectedQuantity
          name="accepted"
          label={t('purchase.fields.accepted', { unit })}
          recorded={result.accepted ?? { value: '0', unit }}
        />
        <ResultFields sale={sale} wrong={result} />
      </MenuForm>
      {/* Without an accepted quantity, the mutation withdraws the result. */}
      <MenuForm
        mutation="recordSaleLotResult"
        title={t('sale.withdraw.result')}
        isDangerous
        values={{ ...values, form: 'withdraw' }}
        done={t('sale.withdraw.resultDone')}
      >
        <small>{t('sale.withdraw.resultHelp', { amount })}</small>
        <EarlierPaper of={result.evidence} isHidden />
      </MenuForm>
    </>
  );
}
