// The fields of the forms by which officers move a purchase on.
import Decimal from 'decimal.js';
import { Checkbox, FieldGroup, Hidden, Input, Notice, ReasonField } from '../../../components';
import { useVisit } from '../../../visit';
import { Exchange } from '../../../parts/money/exchange';
import { Invite } from '../tender/invite';
import { NewInvoice, WrongInvoice } from './invoices';
import { offersByCost } from './offers';
import { OfferFields } from '../offer-fields';
import { Prices } from '../prices';
import { waitingAnswers, type StaffData, type StaffPurchase } from './data';
import type { FunctionComponent } from 'preact';
import type { TitledStep } from '../../../parts/tasks/next-steps';

export const uninspectedDelivery = ({ deliveries }: StaffPurchase) => deliveries?.find(({ inspection }) => !inspection);

export const uninvitedMembers = ({ purchase, members }: StaffData) => {
  const invited = new Set(purchase.participants.map(({ enterprise }) => enterprise?.id));
  return members.filter(({ id }) => !invited.has(id));
};

/**
 * The amounts to show if the free reserve is too small for the costs above the members’ maximum prices. The association
 * can then still book these costs as its loss.
 */
export const amountsAboveReserve = ({ viewerActions }: StaffPurchase) =>
  viewerActions.find(({ command, refusal }) => command === 'absorbExcessCost' && refusal?.code === 'RESERVE_SHORT')
    ?.refusal?.values;

/** A list with more names than this is folded. */
const mostUnfolded = 12;

/** The fields of each step. A step without fields is only a button. */
export const fields: Readonly<Partial<Record<TitledStep, FunctionComponent<StaffData>>>> = {
  inviteEnterprises: (data) => {
    const { t, format } = useVisit();
    const all = uninvitedMembers(data);
    return (
      <details open={all.length <= mostUnfolded}>
        <summary>{t('purchase.notInvitedCount', { count: all.length })}</summary>
        {all.map(({ id, name }, place) => (
          // `splitIntoRequests` makes the list `enterpriseIds` from the ticked members. "=" marks a plain value.
          <Checkbox name={`each.enterpriseIds.${place}.`} value={`=${id}`} checked>
            {format.name(name)}
          </Checkbox>
        ))}
      </details>
    );
  },
  registerSupplier: () => <Input name="name" label={useVisit().t('common.supplier')} />,
  declareBaseline: ({ purchase: { currency, item } }) => {
    const { t, format } = useVisit();
    return (
      <>
        {/* What a member would pay if it bought alone. */}
        <Hidden values={{ basis: 'STANDALONE' }} />
        <Prices name="schedule" rows={3} currency={currency} unit={item.unit} />
        <Input name="source" label={t('purchase.fields.priceSource')} />
        <Input name="quotedAt" day="start" label={t('purchase.fields.quotedOn')} value={format.now} />
        <Input name="evidence" />
      </>
    );
  },
  recordOffer: ({ purchase: { currency: ownCurrency, item, previous, baselines }, suppliers }) => {
    const { address } = useVisit();
    const currency = address.searchParams.get('currency') ?? ownCurrency;
    return (
      <>
        <Input name="supplierId" options={suppliers} value={previous?.supplier?.id} />
        <Exchange of={ownCurrency} named={currency} />
        <OfferFields
          currency={currency}
          unit={item.unit}
          expectedPrice={currency === ownCurrency ? baselines?.at(-1)?.schedule?.[0]?.unitPrice : null}
        />
        <Input name="evidence" />
      </>
    );
  },
  awardDirectly: ({ purchase }) => {
    const { t, format } = useVisit();
    const validOffers = offersByCost(purchase).map(({ offerId, supplier, total }) => ({
      id: offerId,
      name: `${format.name(supplier)}: ${format.money(total)}`,
    }));
    return (
      <>
        <Input name="offerId" label={t('purchase.fields.offer')} options={validOffers} />
        <Input name="reason" label={t('common.reason')} hint={t('purchase.fields.awardReason')} />
      </>
    );
  },
  confirmPurchase: ({ purchase }) => {
    const count = waitingAnswers(purchase).length;
    return count > 0 && <Notice tone="bad">{useVisit().t('purchase.unconfirmedAnswers', { count })}</Notice>;
  },
  withdrawAward: ReasonField,
  stateConflictOfInterest: ReasonField,
  inviteSuppliers: Invite,
  answerBidder: () => {
    const { t } = useVisit();
    return (
      <>
        <Input name="question" label={t('tender.question')} />
        <Input name="answer" label={t('tender.answer')} />
      </>
    );
  },
  withdrawInvitation: ReasonField,
  recordDelivery: ({ purchase: { item, confirmation, deliveries } }) => {
    const { t } = useVisit();
    const missingQuantity = (deliveries ?? []).reduce(
      (rest, { quantity, inspection }) => rest.minus((inspection?.accepted ?? quantity).value),
      new Decimal(confirmation?.quantity?.value ?? 0),
    );
    return (
      <>
        <Input
          name="quantity"
          label={t('purchase.fields.delivered', { unit: item.unit })}
          unit={item.unit}
          value={missingQuantity.gt(0) ? missingQuantity.toFixed() : undefined}
        />
        <Input name="reference" label={t('purchase.fields.deliveryNote')} />
        <Input name="occurredAt" label={t('common.arrivedAt')} hint={t('common.arrivedAtHint')} />
        <Input name="collection" label={t('purchase.collection.label')} />
        <Input name="evidence" />
      </>
    );
  },
  inspectDelivery: ({ purchase }) => {
    const { t } = useVisit();
    const { unit } = purchase.item;
    const delivery = uninspectedDelivery(purchase);
    return (
      <>
        <Hidden values={{ deliveryId: delivery?.id }} />
        <FieldGroup label={t('common.quantity')}>
          <Input
            name="accepted"
            label={t('purchase.fields.accepted', { unit })}
            unit={unit}
            value={delivery?.quantity}
          />
          <Input name="rejected" label={t('purchase.fields.rejected', { unit })} unit={unit} value="0" />
        </FieldGroup>
        <Input
          name="rejectionReason"
          label={t('purchase.fields.rejectionReason')}
          options={{
            '': '',
            ...t.labels('purchase.rejectionReasons', [
              'DAMAGED',
              'WRONG_SPECIFICATION',
              'QUALITY',
              'SHORT_WEIGHT',
              'OTHER',
            ]),
          }}
        />
      </>
    );
  },
  recordInvoice: NewInvoice,
  voidInvoice: WrongInvoice,
  absorbExcessCost: ({ purchase }) => {
    const { t, format } = useVisit();
    const amounts = amountsAboveReserve(purchase);
    if (!amounts) return null;
    const amount = (named: string) => format.money(amounts.find(({ name }) => name === named)!.money!);
    return (
      <>
        <Hidden values={{ asLoss: 'true' }} />
        <Notice tone="bad">
          {t('purchase.aboveReserve', { excess: amount('excess'), reserve: amount('reserve') })}
        </Notice>
      </>
    );
  },
  cancelBulkPurchase: ReasonField,
};
