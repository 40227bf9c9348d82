import Decimal from 'decimal.js';
import { sortBy, uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Checkbox, FieldGroup, Hidden, Input, ReasonField } from '../../components';
import { isViewer, keepsBooks, useMemberVisit, useVisit, type Visit } from '../../visit';
import { Exchange, Rate } from '../../parts/money/exchange';
import { ownSteps } from '../../parts/tasks/due';
import { NextSteps } from '../../parts/tasks/next-steps';
import { listMembers, sumQuantities } from './members';
import { rankOffers } from './offers';
import type { StaffData, StaffSale } from './staff.query';
import { inGrade } from './grades';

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

/** A price for each grade. */
function Prices({
  sale: { terms, currency: ownCurrency, item, gatePrices },
  currency = ownCurrency,
}: StaffData & { readonly currency?: string }) {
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
            expected={currency === ownCurrency ? inGrade(gatePrices.at(-1)?.prices, grade)?.unitPrice : null}
          />
        </>
      ))}
    </FieldGroup>
  );
}

/** The fields of each step. A step without fields is only a button. */
const fields = {
  // Gate prices are those that traders pay a member that sells alone.
  noteGatePrices: (props: StaffData) => {
    const { t, format } = useVisit();
    return (
      <>
        <Prices {...props} />
        <Input name="notedAt" day="start" label={t('purchase.fields.quotedOn')} value={format.now} />
        <Input name="evidence" />
      </>
    );
  },
  recordSaleOffer: (props: StaffData) => {
    const { t, address } = useVisit();
    // A buyer from abroad can offer prices in another currency, which the officer chooses with a link in `Exchange`.
    const currency = address.searchParams.get('currency') ?? props.sale.currency;
    // Buyers come first. A supplier can buy too.
    const active = props.suppliers?.nodes.filter(({ status }) => status === 'ACTIVE') ?? [];
    return (
      <>
        <Input name="buyerId" options={sortBy(active, [({ isBuyer }) => Number(!isBuyer)])} />
        <Exchange of={props.sale.currency} named={currency} />
        <Prices {...props} currency={currency} />
        <Input name="deliveryDueAt" day="end" label={t('sale.fields.deliverUntil')} />
        <Input name="expiresAt" day="end" label={t('purchase.fields.validUntil')} />
        <Input name="evidence" />
      </>
    );
  },
  proposeSaleContract: ({ sale: { offers } }: StaffData) => (
    <>
      <Input name="buyerId" options={rankOffers(offers).flatMap(({ buyer }) => buyer ?? [])} />
      <ReasonField />
    </>
  ),
  recordSaleDelivery: ({ sale, members: current }: StaffData) => {
    const { item, contract } = sale;
    const visit = useMemberVisit();
    const { t, format, who } = visit;
    const isOwn = (id?: string) => who.me?.enterprises.some((own) => own.id === id);
    const rows = listMembers(sale, format.now);
    // A delivery that waits for approval is not asked for again.
    const next = rows.find(
      ({ enterprise, status }) =>
        status === 'missing' &&
        !isOwn(enterprise?.id) &&
        !sale.proposals.some((one) => one.enterprise?.id === enterprise?.id),
    );
    const expected = Object.fromEntries(
      rows.map(({ enterprise, owed, delivered, status }) => [
        enterprise?.id ?? '',
        status === 'missing' ? Decimal.sub(owed.value, delivered.value).toFixed() : owed,
      ]),
    );
    // A former member still hands over what it promised. Nobody records the goods of a member for which they act.
    const members = uniqBy([...rows.flatMap(({ enterprise }) => enterprise ?? []), ...current], ({ id }) => id).filter(
      ({ id }) => !isOwn(id),
    );
    const earlier = unsentDeliveries(sale).map((one) => ({ id: one.id, name: deliveryInWords(visit, one) }));
    return (
      <>
        <Input name="enterpriseId" options={members} value={next?.enterprise?.id} />
        <Input name="grade" options={contract!.prices.map(({ grade }) => ({ id: grade, name: grade }))} />
        <Input
          name="quantity"
          label={t('sale.fields.weight', { unit: item.unit })}
          unit={item.unit}
          value={next?.enterprise && expected[next.enterprise.id]}
          expected={{ by: 'enterpriseId', of: expected }}
        />
        <Input name="weighedAt" day="start" value={format.now} />
        <Input name="evidence" label={t('sale.fields.deliveryNote')} required />
        {earlier.length > 0 && (
          <Input
            name="corrects"
            label={t('sale.fields.replacesDelivery')}
            options={earlier}
            blank={t('sale.fields.replacesNothing')}
          />
        )}
      </>
    );
  },
  sendSaleLot: ({ sale }: StaffData) => {
    const visit = useVisit();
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
        <Input name="reference" label={visit.t('sale.fields.waybill')} />
      </>
    );
  },
  recordSaleLotResult: ({ sale }: StaffData) => {
    const { t, who } = useMemberVisit();
    const { lots, item, contract, currency: ownCurrency } = sale;
    // A contract has an exchange rate if its prices are in another currency.
    const currency = (contract?.exchange && contract.prices[0]?.unitPrice.currency) ?? ownCurrency;
    const unjudged = lots.filter(({ result }) => !result);
    // A result can be recorded again, for example at the rate at which the buyer paid.
    const offeredLots = (unjudged.length > 0 ? unjudged : lots).filter(({ sentBy }) => !isViewer(who, sentBy));
    // With a choice of lots, a figure that is filled in could be that of another one.
    const onlyLot = offeredLots.length === 1 && offeredLots[0]!.deliveries.length > 0 ? offeredLots[0] : undefined;
    const sent = Object.fromEntries(
      offeredLots.map(({ id, deliveries }) => [id, sumQuantities(deliveries, item.unit)]),
    );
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
          value={onlyLot && (onlyLot.result?.accepted ?? sent[onlyLot.id])}
          expected={{ by: 'lotId', of: sent }}
          required
        />
        <Input
          name="deduction"
          label={t('sale.fields.deduction', { currency })}
          currency={currency}
          value={onlyLot?.result?.deduction}
        />
        {currency !== ownCurrency && <Rate of={ownCurrency} named={currency} />}
        <Input name="evidence" />
      </>
    );
  },
  recordSaleCost: ({ sale: { currency }, suppliers }: StaffData) => {
    const { t } = useVisit();
    return (
      <>
        <Input name="what" label={t('sale.fields.costPurpose')} />
        <Input name="amount" currency={currency} />
        <Input
          name="supplierId"
          label={t('sale.fields.creditor')}
          options={suppliers?.nodes ?? []}
          blank={t('sale.fields.owedToUs')}
        />
        <Input name="evidence" />
      </>
    );
  },
  registerSupplier: () => <Input name="name" />,
  cancelJointSale: ReasonField,
  closeSaleDeliveries: () => null,
  shareSaleProceeds: () => null,
} as const;

type Step = keyof typeof fields;

const afterDelivery = ['sendSaleLot', 'recordSaleLotResult', 'recordSaleCost'] as const;
const whileSelling = [
  ...(['recordSaleDelivery', 'noteGatePrices', 'recordSaleOffer', 'registerSupplier', 'proposeSaleContract'] as const),
  ...afterDelivery,
  'cancelJointSale',
] as const;

/** What is due to the viewer, and below it what can be added or corrected in this phase. */
export function Steps(data: StaffData) {
  const { sale } = data;
  const visit = useMemberVisit();
  const isSelling = ['OPEN', 'CONTRACTED', 'COLLECTING'].includes(sale.phase);
  // An inspector does not see members' deliveries, and so can't choose those of a lot.
  const isBlind = (step: Step) => step === 'sendSaleLot' && nextLot(sale).length === 0;
  const mayTake = (step: Step) =>
    step === 'registerSupplier' ? keepsBooks(visit) : maySend(sale, step) && !isBlind(step);
  // An offer needs a buyer, so the first one is added before it.
  const due = ownSteps(visit, sale, fields)
    .map((step) => (step === 'recordSaleOffer' && !mayTake(step) ? 'registerSupplier' : step))
    .filter(mayTake);
  const possible: readonly Step[] = isSelling ? whileSelling : afterDelivery;
  return (
    <NextSteps
      steps={due}
      also={possible.filter((step) => mayTake(step) && !due.includes(step))}
      // A new cost has no id yet. The empty id tells its form from those that correct a cost.
      values={{ saleId: sale.id, costId: '', isBuyer: 'true' }}
      fieldsOf={(step) => {
        const Fields = fields[step];
        return <Fields {...data} />;
      }}
      textOf={(step, name) =>
        visit.t.optional(
          due.includes(step) || step === 'registerSupplier' ? `sale.step.${step}.${name}` : `stepAgain.${step}.${name}`,
        )
      }
    />
  );
}
