// The fields of the forms by which officers move a purchase on.
import { orThrow } from '@jointly/kernel';
import { Checkbox, Hidden, Input, Notice, ReasonField } from '../../../components';
import { useVisit } from '../../../visit';
import { Invite } from '../tender/invite';
import { TellDeadline } from '../tender/tell-deadline';
import { NewInvoice } from './invoices';
import { listOffersByCost } from './offers';
import { waitingAnswers, type StaffData, type StaffPurchase } from './data';
import type { FunctionComponent } from 'preact';
import type { TitledStep } from '../../../parts/tasks/next-steps';
import { BaselineFields, DeliveryFields, InspectionFields, RecordedOfferFields } from './figure-fields';
import { EnclosedInvoice, MissingGoods } from '../known-price/accepting';

export const findUninspectedDelivery = ({ deliveries }: StaffPurchase) =>
  deliveries?.find(({ inspection }) => !inspection);

export const listUninvitedMembers = ({ purchase, members }: StaffData) => {
  const invitedIds = new Set(purchase.participants.map(({ enterprise }) => enterprise?.id));
  return members.filter(({ id }) => !invitedIds.has(id));
};

/**
 * Returns the amounts `excess` and `reserve` if the association's free reserve is too small to cover the excess, and
 * otherwise undefined. The excess is the cost above the members' maximum prices. The API reports both amounts in its
 * refusal of `absorbExcessCost`. The association can then still book the excess as its loss.
 */
export function findAmountsAboveReserve({ viewerActions }: StaffPurchase) {
  const refusedAction = viewerActions.find(
    ({ command, refusal }) => command === 'absorbExcessCost' && refusal?.code === 'RESERVE_SHORT',
  );
  return refusedAction?.refusal?.values;
}

/** A list with more names than this is folded. */
const maxUnfoldedNames = 12;

/** The fields of each step. A step without fields is only a button. */
export const fields: Readonly<Partial<Record<TitledStep, FunctionComponent<StaffData>>>> = {
  inviteEnterprises: (data) => {
    const { t, format } = useVisit();
    const uninvitedMembers = listUninvitedMembers(data);
    return (
      <details open={uninvitedMembers.length <= maxUnfoldedNames}>
        <summary>{t('purchase.notInvitedCount', { count: uninvitedMembers.length })}</summary>
        {uninvitedMembers.map(({ id, name }, index) => (
          // When the form is sent, `splitIntoRequests` collects the ticked boxes into the list `enterpriseIds`. The "="
          // tells it that the value is a plain id, and not a set of fields.
          <Checkbox name={`each.enterpriseIds.${index}.`} value={`=${id}`} checked>
            {format.name(name)}
          </Checkbox>
        ))}
      </details>
    );
  },
  registerSupplier: () => <Input name="name" label={useVisit().t('common.supplier')} />,
  declareBaseline: BaselineFields,
  recordOffer: RecordedOfferFields,
  awardDirectly: ({ purchase }) => {
    const { t, format } = useVisit();
    const validOffers = listOffersByCost(purchase).map(({ offerId, supplier, total }) => ({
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
  recordBidDeadlineTold: TellDeadline,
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
  recordDelivery: DeliveryFields,
  inspectDelivery: ({ purchase }) => (
    <>
      <InspectionFields purchase={purchase} delivery={findUninspectedDelivery(purchase)} />
      <MissingGoods purchase={purchase} />
      <EnclosedInvoice purchase={purchase} />
    </>
  ),
  recordInvoice: NewInvoice,
  absorbExcessCost: ({ purchase }) => {
    const { t, format } = useVisit();
    const amounts = findAmountsAboveReserve(purchase);
    if (!amounts) return null;
    const formatAmount = (valueName: string) => {
      const money = amounts.find(({ name }) => name === valueName)?.money;
      return format.money(orThrow(money, `the amount "${valueName}" of the refusal`));
    };
    return (
      <>
        <Hidden values={{ asLoss: 'true' }} />
        <Notice tone="bad">
          {t('purchase.aboveReserve', { excess: formatAmount('excess'), reserve: formatAmount('reserve') })}
        </Notice>
      </>
    );
  },
  cancelBulkPurchase: ReasonField,
};
