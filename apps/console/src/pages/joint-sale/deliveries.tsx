// The table of the goods that members delivered to a joint sale, with the forms that correct and withdraw a delivery. A
// member may get an advance payment for a delivery. Deliveries are sent on to the buyer in shipments, called lots.
import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Input, MenuForm, Table } from '../../components';
import { sumValues, writeValue } from '../../components/table/columns';
import { nameColumn } from '../../parts/members/member-column';
import { isAboveZero } from '../../parts/money/amounts';
import { useMemberVisit, useVisit, type MemberVisit, type Visit } from '../../visit';
import { CorrectedQuantity } from './corrected-quantity';
import type { OfSale, StaffData, StaffSale } from './staff.query';

/** All deliveries, each with its member and the lot that it was sent in. */
export function listDeliveries({ parts, lots }: StaffSale) {
  const lotsByDelivery = new Map(lots.flatMap((lot) => lot.deliveries.map(({ id }) => [id, lot] as const)));
  return parts.flatMap(({ enterprise, deliveries }) =>
    deliveries.map((delivery) => ({ ...delivery, enterprise, lot: lotsByDelivery.get(delivery.id) })),
  );
}
export type Delivery = ReturnType<typeof listDeliveries>[number];

export const describeDelivery = ({ format }: Visit, { enterprise, quantity, weighedAt }: Delivery): string =>
  [format.name(enterprise), format.quantity(quantity), format.day(weighedAt)].join(', ');

/** Whether the viewer acts for this enterprise. */
export const actsFor = ({ who }: MemberVisit, enterpriseId: string | undefined): boolean =>
  who.me?.enterprises.some(({ id }) => id === enterpriseId) ?? false;

/**
 * Lists the members whose deliveries the viewer can record. Former members that take part in the sale are included,
 * since they still deliver what they promised. The viewer's own enterprises are left out.
 */
export function listDeliverers(visit: MemberVisit, { sale, members }: Pick<StaffData, 'sale' | 'members'>) {
  const sellers = sale.parts.flatMap(({ enterprise }) => enterprise ?? []);
  const candidates = uniqBy([...sellers, ...members], ({ id }) => id);
  return candidates.filter(({ id }) => !actsFor(visit, id));
}

export const listGrades = ({ contract }: StaffSale) =>
  contract?.prices.map(({ grade }) => ({ id: grade, name: grade })) ?? [];

/** After the last day, today's date would make a delivery late that was only typed late. The day is then asked for. */
export const presetDay = ({ contract }: StaffSale, now: string): string | undefined =>
  contract && contract.deliveryDueAt <= now ? undefined : now;

export function Deliveries(data: StaffData) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = listDeliveries(data.sale);
  const total = writeValue(sumValues(rows.map(({ quantity }) => quantity)), format);
  const mayCorrect = ({ enterprise }: Delivery) =>
    maySend(data.sale, 'recordSaleDelivery') && !actsFor(visit, enterprise?.id);
  return (
    <Table
      id="deliveries"
      title={t('sale.deliveries')}
      outcome={t('sale.outcome.deliveries', { count: rows.length, quantity: total })}
      rows={rows}
      hasSearch={rows.length > 8}
      pageSize={10}
      empty={false}
      columns={{
        name: { ...nameColumn(visit), note: ({ grade }) => grade },
        day: { label: t('sale.fields.deliveredOn'), day: 'weighedAt' },
        lot: rows.some(({ lot }) => lot) && { label: t('sale.fields.lot'), value: ({ lot }) => lot?.reference },
        advance: rows.some(({ advance }) => isAboveZero(advance)) && {
          label: t('sale.advance'),
          value: 'advance',
          total: true,
        },
        quantity: { label: t('common.quantity'), value: 'quantity', total: true, place: 'key' },
      }}
      menu={
        rows.some(mayCorrect) &&
        ((delivery) => mayCorrect(delivery) && <MendDelivery data={data} delivery={delivery} />)
      }
    />
  );
}

/** Says what else a correction of the delivery changes: its advance, its lot, and the members' shares. */
function Consequences({ sale, delivery: { advance, lot } }: OfSale & { readonly delivery: Delivery }) {
  const { t, format } = useVisit();
  const sentences = [
    t('step.recordSaleDelivery.help'),
    isAboveZero(advance) && t('sale.correct.advance', { amount: format.money(advance) }),
    lot && t('sale.correct.inLot', { lot: lot.reference }),
    lot?.result?.accepted && t('sale.correct.acceptedStays', { accepted: format.quantity(lot.result.accepted) }),
    sale.shares.some(({ proceeds }) => isAboveZero(proceeds)) &&
      t(sale.promisesDueAt ? 'change.warning.SHARES_CHANGE' : 'sale.correct.shares'),
  ];
  return <small>{sentences.filter(Boolean).join(' ')}</small>;
}

function MendDelivery({ data, delivery }: { readonly data: StaffData; readonly delivery: Delivery }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { sale } = data;
  const { id: corrects, enterprise, grade, quantity, weighedAt } = delivery;
  const { unit } = sale.item;
  const commonFormProps = {
    mutation: 'recordSaleDelivery',
    done: t('sale.correct.deliveryDone'),
  } as const;
  const values = { saleId: sale.id, corrects };
  // A delivery is withdrawn by correcting its quantity to zero.
  const withdrawalValues = {
    ...values,
    enterpriseId: enterprise?.id,
    grade,
    weighedAt,
    'quantity.value': '0',
    'quantity.unit': unit,
  };
  const deliveryNoteInput = <Input name="evidence" label={t('sale.fields.deliveryNote')} required />;
  return (
    <>
      <MenuForm {...commonFormProps} title={t('mend.correct')} values={values} submit={t('mend.saveCorrection')}>
        <Consequences sale={sale} delivery={delivery} />
        <Input name="enterpriseId" options={listDeliverers(visit, data)} value={enterprise?.id} />
        <Input name="grade" options={listGrades(sale)} value={grade} />
        <CorrectedQuantity name="quantity" label={t('sale.fields.weight', { unit })} recorded={quantity} />
        <Input name="weighedAt" day="start" value={weighedAt} />
        {deliveryNoteInput}
      </MenuForm>
      <MenuForm
        {...commonFormProps}
        title={t('mend.withdraw')}
        values={withdrawalValues}
        isDangerous
        submit={t('sale.withdraw.delivery')}
      >
        <Consequences sale={sale} delivery={delivery} />
        {deliveryNoteInput}
      </MenuForm>
    </>
  );
}
