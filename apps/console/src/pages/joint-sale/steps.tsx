import Decimal from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Checkbox, Input, ReasonField } from '../../components';
import { isViewer, keepsBooks, useMemberVisit, useVisit } from '../../visit';
import { bookValue } from '../../parts/joint-actions/book';
import { ownSteps } from '../../parts/tasks/due';
import { NextSteps } from '../../parts/tasks/next-steps';
import { CostFields } from './costs';
import { actsFor, describeDelivery, listDeliverers, listDeliveries, listGrades, type Delivery } from './deliveries';
import { NewBillFields, ResultFields } from './lots';
import { listMembers, sumQuantities } from './members';
import { rankOffers } from './offers';
import { GatePriceFields, OfferFields } from './price-fields';
import type { StaffData, StaffSale } from './staff.query';

/** The unsent deliveries that have the same grade as the first one, since a lot contains only one grade. */
function nextLot(sale: StaffSale): Delivery[] {
  const unsent = listDeliveries(sale).filter(({ lot }) => !lot);
  return unsent.filter(({ grade }) => grade === unsent[0]?.grade);
}

/** The fields of each step. A step without fields is only a button. */
const fields = {
  noteGatePrices: GatePriceFields,
  recordSaleOffer: OfferFields,
  proposeSaleContract: ({ sale: { offers } }: StaffData) => (
    <>
      <Input name="buyerId" options={rankOffers(offers).flatMap(({ buyer }) => buyer ?? [])} />
      <ReasonField />
    </>
  ),
  recordSaleDelivery: (data: StaffData) => {
    const { sale } = data;
    const { item } = sale;
    const visit = useMemberVisit();
    const { t, format } = visit;
    const rows = listMembers(sale, format.now);
    // A delivery that waits for approval is not asked for again.
    const next = rows.find(
      ({ enterprise, status }) =>
        status === 'missing' &&
        !actsFor(visit, enterprise?.id) &&
        !sale.proposals.some((proposal) => proposal.enterprise?.id === enterprise?.id),
    );
    const expected = Object.fromEntries(
      rows.map(({ enterprise, owed, delivered, status }) => [
        enterprise?.id ?? '',
        status === 'missing' ? Decimal.sub(owed.value, delivered.value).toFixed() : owed,
      ]),
    );
    return (
      <>
        <Input name="enterpriseId" options={listDeliverers(visit, data)} value={next?.enterprise?.id} />
        <Input name="grade" options={listGrades(sale)} />
        <Input
          name="quantity"
          label={t('sale.fields.weight', { unit: item.unit })}
          unit={item.unit}
          value={next?.enterprise && expected[next.enterprise.id]}
          expected={{ by: 'enterpriseId', of: expected }}
        />
        <Input name="weighedAt" day="start" value={format.now} />
        <Input name="evidence" label={t('sale.fields.deliveryNote')} required />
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
              {describeDelivery(visit, delivery)}
            </Checkbox>
          ))}
        </fieldset>
        <Input name="reference" label={visit.t('sale.fields.waybill')} />
      </>
    );
  },
  recordSaleLotResult: ({ sale }: StaffData) => {
    const { t, who } = useMemberVisit();
    const { lots, item } = sale;
    const offeredLots = lots.filter(({ result, sentBy }) => !result && !isViewer(who, sentBy));
    const toBill = lots.find(({ awaitsNewBill, sentBy }) => awaitsNewBill && !isViewer(who, sentBy));
    if (toBill && offeredLots.length === 0) return <NewBillFields sale={sale} lot={toBill} />;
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
          value={onlyLot && sent[onlyLot.id]}
          expected={{ by: 'lotId', of: sent }}
          required
        />
        <ResultFields sale={sale} />
      </>
    );
  },
  recordSaleCost: CostFields,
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
  // A recorded result is corrected on the row of its lot.
  const isDone = (step: Step) =>
    step === 'recordSaleLotResult' && sale.lots.every((lot) => lot.result && !lot.awaitsNewBill);
  const mayTake = (step: Step) =>
    step === 'registerSupplier' ? keepsBooks(visit) : maySend(sale, step) && !isBlind(step) && !isDone(step);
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
      values={{ saleId: sale.id, costId: '', isBuyer: 'true', ...bookValue(visit) }}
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
