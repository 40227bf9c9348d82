// The forms with which officers move a joint sale on. They record traders' prices and buyers' offers, propose a
// contract, record members' deliveries, send these to the buyer in shipments (lots), and share out the proceeds.
import { orThrow } from '@jointly/kernel';
import Decimal from 'decimal.js';
import { Checkbox, Facts, Hidden, Input, ReasonField, RestsOn } from '../../components';
import { isViewer, useMemberVisit, useVisit } from '../../visit';
import { CostFields } from './costs';
import {
  actsFor,
  describeDelivery,
  listDeliverers,
  listDeliveries,
  listGrades,
  presetDay,
  type Delivery,
} from './deliveries';
import { NewBillFields, ResultFields } from './lots';
import { listMembers } from './members';
import { WaitingGatePrices } from './offer-mending';
import { rankOffers } from './offers';
import { GatePriceFields, OfferFields } from './price-fields';
import type { OfSale, StaffData, StaffSale } from './staff.query';
import { SheetFields } from './sheet';

/** The unsent deliveries that have the same grade as the first one, since a lot contains only one grade. */
export function listNextLot(sale: StaffSale): Delivery[] {
  const unsentDeliveries = listDeliveries(sale).filter(({ lot }) => !lot);
  return unsentDeliveries.filter(({ grade }) => grade === unsentDeliveries[0]?.grade);
}

function ContractFields({ sale: { offers, promisesDueAt, contract } }: StaffData) {
  const { t } = useVisit();
  const hasNoChoice = promisesDueAt !== null && !contract && offers.length === 1;
  return (
    <>
      <Input name="buyerId" options={rankOffers(offers).flatMap(({ buyer }) => buyer ?? [])} />
      <RestsOn facts={offers.map(({ prices }) => prices)} />
      {hasNoChoice ? <Hidden values={{ reason: t('sale.onlyBuyer') }} /> : <ReasonField />}
    </>
  );
}

/** The fields of a delivery. They begin with the first member that still has to deliver, and the quantity it owes. */
function DeliveryFields(data: StaffData) {
  const { sale } = data;
  const { unit } = sale.item;
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = listMembers(sale, format.now);
  // A delivery that waits for approval is not asked for again.
  const awaitsApproval = (memberId?: string) => sale.proposals.some(({ enterprise }) => enterprise?.id === memberId);
  const rowsStillToDeliver = rows.filter(({ status }) => status === 'missing');
  // Nobody records the deliveries of an enterprise that they act for.
  const mayRecordFor = (memberId?: string) => !actsFor(visit, memberId) && !awaitsApproval(memberId);
  const nextMember = rowsStillToDeliver.find(({ enterprise }) => mayRecordFor(enterprise?.id))?.enterprise;
  // The form asks for confirmation if the typed quantity is far from the one expected of the chosen member.
  const expectedByMember = Object.fromEntries(
    rows.map(({ enterprise, owed, delivered, status }) => {
      const expected = status === 'missing' ? Decimal.sub(owed.value, delivered.value).toFixed() : owed;
      return [enterprise?.id ?? '', expected] as const;
    }),
  );
  return (
    <>
      <Input name="enterpriseId" options={listDeliverers(visit, data)} value={nextMember?.id} />
      <Input name="grade" options={listGrades(sale)} />
      <Input
        name="quantity"
        label={t('sale.fields.weight', { unit })}
        unit={unit}
        value={nextMember && expectedByMember[nextMember.id]}
        expected={{ by: 'enterpriseId', of: expectedByMember }}
      />
      <Input name="weighedAt" day="start" value={presetDay(sale, format.now)} />
      <Input name="evidence" label={t('sale.fields.deliveryNote')} required />
    </>
  );
}

function LotFields({ sale }: StaffData) {
  const visit = useVisit();
  const deliveries = listNextLot(sale);
  const { grade } = orThrow(deliveries[0], 'the first delivery of the next lot');
  return (
    <>
      <fieldset>
        <legend>{grade}</legend>
        {deliveries.map((delivery, index) => (
          <Checkbox name={`deliveries.${index}.deliveryId`} value={delivery.id} checked>
            {describeDelivery(visit, delivery)}
          </Checkbox>
        ))}
      </fieldset>
      <Input name="reference" label={visit.t('sale.fields.waybill')} />
    </>
  );
}

/** The fields for what the buyer accepted of a lot. Nobody records this for a lot that they sent themselves. */
function LotResultFields({ sale }: StaffData) {
  const { t, who } = useMemberVisit();
  const { lots, item } = sale;
  const lotsSentByOthers = lots.filter(({ sentBy }) => !isViewer(who, sentBy));
  const lotsWithoutResult = lotsSentByOthers.filter(({ result }) => !result);
  const lotToBillAgain = lotsSentByOthers.find(({ awaitsNewBill }) => awaitsNewBill);
  if (lotToBillAgain && lotsWithoutResult.length === 0) return <NewBillFields sale={sale} lot={lotToBillAgain} />;
  const sentQuantityByLot = Object.fromEntries(
    lotsWithoutResult.flatMap(({ id, quantity }) => (quantity ? [[id, quantity]] : [])),
  );
  // The quantity is filled in only if there is a single lot. Otherwise it might not belong to the lot that is chosen.
  const onlyLot = lotsWithoutResult.length === 1 ? lotsWithoutResult[0] : undefined;
  return (
    <>
      <Input
        name="lotId"
        label={t('sale.fields.lot')}
        options={lotsWithoutResult.map(({ id, reference, grade }) => ({ id, name: `${reference}, ${grade}` }))}
      />
      <Input
        name="accepted"
        label={t('purchase.fields.accepted', { unit: item.unit })}
        unit={item.unit}
        value={onlyLot?.quantity}
        expected={{ by: 'lotId', of: sentQuantityByLot }}
        required
      />
      <ResultFields sale={sale} />
    </>
  );
}

/** The fields of each step. A step without fields is only a button. */
export const fields = {
  noteGatePrices: GatePriceFields,
  recordSaleOffer: OfferFields,
  proposeSaleContract: ContractFields,
  recordSaleDelivery: DeliveryFields,
  recordSaleDeliveries: SheetFields,
  sendSaleLot: LotFields,
  recordSaleLotResult: LotResultFields,
  recordSaleCost: CostFields,
  registerSupplier: () => <Input name="name" />,
  cancelJointSale: ReasonField,
  closeSaleDeliveries: () => null,
  shareSaleProceeds: ({ sale }: StaffData) => (
    <RestsOn facts={[sale.shares.map(({ amount }) => amount), sale.gateCorrection]} />
  ),
} as const;

export type Step = keyof typeof fields;

/** Repeats the figures on which a step rests, for a form that is opened without the page's tables. */
export function StepFigures({ sale, step }: OfSale & { readonly step: Step }) {
  const { t, format } = useVisit();
  if (step === 'proposeSaleContract')
    return (
      <>
        <small>{t('sale.offerValue')}</small>
        <Facts
          of={rankOffers(sale.offers).map(({ buyer, value }) => [
            format.name(buyer),
            value ? format.money(value) : '–',
          ])}
        />
      </>
    );
  if (step !== 'shareSaleProceeds') return null;
  return (
    <>
      <WaitingGatePrices sale={sale} />
      <small>{t('sale.shares.amount')}</small>
      <Facts of={sale.shares.map(({ enterprise, amount }) => [format.name(enterprise), format.money(amount)])} />
    </>
  );
}
