import { sumBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Checkbox, FieldGroup, Hidden, Input, ReasonField } from '../../components';
import type { Quantity } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { Exchange, Rate } from '../../parts/money/exchange';
import { NextSteps } from '../../parts/tasks/next-steps';
import type { StaffData, StaffSale } from './staff.query';

interface StepProps {
  readonly sale: StaffSale;
  readonly data: StaffData;
}

/** Deliveries that were not sent to the buyer yet. */
function unsentDeliveries({ parts, lots }: StaffSale) {
  const sent = new Set(lots.flatMap(({ deliveries }) => deliveries.map(({ id }) => id)));
  return parts.flatMap(({ enterprise, deliveries }) =>
    deliveries.filter(({ id }) => !sent.has(id)).map((delivery) => ({ ...delivery, enterprise })),
  );
}
type Delivery = ReturnType<typeof unsentDeliveries>[number];

/** The unsent deliveries that have the same grade as the first one, since a lot contains only one grade. */
const nextLot = (sale: StaffSale): Delivery[] =>
  unsentDeliveries(sale).filter(({ grade }, _place, [first]) => grade === first!.grade);

const deliveryInWords = ({ format }: Visit, { enterprise, quantity, weighedAt }: Delivery): string =>
  [format.name(enterprise), format.quantity(quantity), format.day(weighedAt)].join(', ');

/** Expects the sum of the quantities that belong to the choice in the field `by`. */
const expectTotal = (by: string, choices: readonly (readonly [id: string, readonly { quantity: Quantity }[]])[]) => ({
  by,
  of: Object.fromEntries(choices.map(([id, all]) => [id, sumBy(all, ({ quantity }) => Number(quantity.value))])),
});

/** A price for each grade. */
function Prices({
  sale: { terms, currency: ownCurrency, item, gatePrices },
  currency = ownCurrency,
}: StepProps & { readonly currency?: string }) {
  const { t } = useVisit();
  return (
    <FieldGroup label={t('sale.fields.prices')}>
      {terms.grades.map((grade, place) => (
        <>
          <Hidden values={{ [`prices.${place}.grade`]: grade }} />
          <Input
            name={`prices.${place}.unitPrice`}
            label={`${grade} (${t('common.currencyPerUnit', { currency, unit: item.unit })})`}
            currency={currency}
            expected={
              currency === ownCurrency ? gatePrices.at(-1)?.prices.find((one) => one.grade === grade)?.unitPrice : null
            }
          />
        </>
      ))}
    </FieldGroup>
  );
}

/** The fields of each step. A step without fields is only a button. */
const fields = {
  // Gate prices are those that traders pay a member that sells alone.
  noteGatePrices: (props: StepProps) => {
    const { t, format } = useVisit();
    return (
      <>
        <Prices {...props} />
        <Input name="notedAt" day="start" label={t('purchase.fields.quotedOn')} value={format.now} />
        <Input name="evidence" />
      </>
    );
  },
  recordSaleOffer: (props: StepProps) => {
    const { t, address } = useVisit();
    // A buyer from abroad can offer prices in another currency, which the officer chooses with a link in `Exchange`.
    const currency = address.searchParams.get('currency') ?? props.sale.currency;
    const buyers = props.data.suppliers?.nodes.filter(({ status }) => status === 'ACTIVE');
    return (
      <>
        <Input name="buyerId" options={buyers ?? []} />
        <Exchange of={props.sale.currency} named={currency} />
        <Prices {...props} currency={currency} />
        <Input name="deliveryDueAt" day="end" label={t('sale.fields.deliverUntil')} />
        <Input name="expiresAt" day="end" label={t('purchase.fields.validUntil')} />
        <Input name="evidence" />
      </>
    );
  },
  proposeSaleContract: ({ sale: { offers } }: StepProps) => (
    <>
      <Input name="buyerId" options={offers.flatMap(({ buyer }) => buyer ?? [])} />
      <ReasonField />
    </>
  ),
  recordSaleDelivery: ({ sale, data }: StepProps) => {
    const { item, terms } = sale;
    const visit = useVisit();
    const { t, format } = visit;
    const earlier = unsentDeliveries(sale).map((one) => [one.id, deliveryInWords(visit, one)] as const);
    return (
      <>
        <Input name="enterpriseId" options={data.members} />
        <Input name="grade" options={terms.grades.map((grade) => ({ id: grade, name: grade }))} />
        <Input
          name="quantity"
          label={t('sale.fields.weight', { unit: item.unit })}
          unit={item.unit}
          expected={expectTotal(
            'enterpriseId',
            sale.parts.map(({ enterprise, promised }) => [enterprise?.id ?? '', promised]),
          )}
        />
        <Input name="weighedAt" day="start" value={format.now} />
        <Input name="evidence" label={t('sale.fields.weighingSlip')} required />
        {earlier.length > 0 && (
          <Input
            name="corrects"
            label={t('sale.fields.replacesDelivery', { unit: item.unit })}
            options={{ '': t('sale.fields.replacesNothing'), ...Object.fromEntries(earlier) }}
          />
        )}
      </>
    );
  },
  sendSaleLot: ({ sale }: StepProps) => {
    const visit = useVisit();
    const { t } = visit;
    return (
      <>
        <fieldset>
          <legend>{nextLot(sale)[0]!.grade}</legend>
          {nextLot(sale).map((delivery, place) => (
            <Checkbox name={`deliveries.${place}.deliveryId`} value={delivery.id} checked>
              {deliveryInWords(visit, delivery)}
            </Checkbox>
          ))}
        </fieldset>
        <Input name="reference" label={t('sale.fields.waybill')} />
      </>
    );
  },
  recordSaleLotResult: ({ sale }: StepProps) => {
    const { t } = useVisit();
    const { lots, item, contract, currency: ownCurrency } = sale;
    // A contract has an exchange rate if its prices are in another currency.
    const currency = (contract?.exchange && contract.prices[0]?.unitPrice.currency) ?? ownCurrency;
    const offeredLots = haveAllResults(sale) ? lots : lots.filter(({ result }) => !result);
    return (
      <>
        <Input
          name="lotId"
          label={t('sale.fields.lot')}
          options={offeredLots.map(({ id, reference, grade }) => ({ id, name: `${reference}, ${grade}` }))}
        />
        <Input
          name="accepted"
          label={t('purchase.fields.accepted', { unit: item.unit })}
          unit={item.unit}
          expected={expectTotal(
            'lotId',
            offeredLots.map(({ id, deliveries }) => [id, deliveries]),
          )}
          required
        />
        <Input name="deduction" label={t('sale.fields.deduction', { currency })} currency={currency} />
        {currency !== ownCurrency && <Rate of={ownCurrency} named={currency} />}
        <Input name="evidence" />
      </>
    );
  },
  recordSaleCost: ({ sale: { currency }, data }: StepProps) => {
    const { t } = useVisit();
    return (
      <>
        <Input name="what" label={t('sale.fields.costPurpose')} />
        <Input name="amount" currency={currency} />
        <Input
          name="supplierId"
          label={t('common.owedTo')}
          options={[{ id: '', name: t('sale.fields.owedToUs') }, ...(data.suppliers?.nodes ?? [])]}
        />
        <Input name="evidence" />
      </>
    );
  },
  cancelJointSale: ReasonField,
  shareSaleProceeds: () => null,
} as const;

type Step = keyof typeof fields;

/**
 * The first possible one is the next step. So the steps after the contract come first, in the order of the sale. The
 * contract comes before the prices that it needs, since it is possible only once they are recorded. Costs come last,
 * since they can be recorded at any time.
 */
const order = [
  ...(['recordSaleDelivery', 'sendSaleLot', 'recordSaleLotResult', 'shareSaleProceeds'] as const),
  ...(['proposeSaleContract', 'noteGatePrices', 'recordSaleOffer', 'recordSaleCost'] as const),
];

/** Members deliver in these phases. Later, a delivery is only recorded to correct a mistake. */
const isCollecting = ({ phase }: StaffSale): boolean => phase === 'CONTRACTED' || phase === 'COLLECTING';

/**
 * Whether the buyer's results for all lots are recorded. A result can be recorded again, for example at the rate at
 * which the buyer paid.
 */
const haveAllResults = ({ lots }: StaffSale): boolean => lots.every(({ result }) => result);

export function Steps({ sale, data }: StepProps) {
  const isOffered = (step: Step): boolean => {
    if (step === 'recordSaleDelivery' && !isCollecting(sale)) return false;
    if (step === 'sendSaleLot' && unsentDeliveries(sale).length === 0) return false;
    if (step === 'recordSaleLotResult' && sale.lots.length === 0) return false;
    return maySend(sale, step);
  };
  const ifNeeded: readonly Step[] = [
    // Once its proceeds are shared, a sale asks for no further step.
    ...(sale.phase === 'CLOSED' || sale.phase === 'PAID_OUT'
      ? order.filter((step) => step !== 'recordSaleLotResult')
      : []),
    ...(haveAllResults(sale) ? (['recordSaleLotResult'] as const) : []),
    'cancelJointSale',
  ];
  return (
    <NextSteps
      steps={order.filter((step) => isOffered(step) && !ifNeeded.includes(step))}
      also={ifNeeded.filter(isOffered)}
      // A new cost has no id yet. The empty id tells its form from those that correct a cost.
      values={{ saleId: sale.id, costId: '' }}
      fieldsOf={(step) => {
        const Fields = fields[step];
        return <Fields sale={sale} data={data} />;
      }}
    />
  );
}
