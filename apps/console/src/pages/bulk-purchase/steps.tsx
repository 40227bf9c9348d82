import Decimal from 'decimal.js';
import type { ComponentChildren } from 'preact';
import { maySend } from '../../api/mutations';
import { SelectField, DateField, Field, SelectByName, EvidenceField, QuantityField, ReasonField } from '../../forms';
import { useVisit, type MemberVisit } from '../../visit';
import { Exchange } from '../exchange';
import { NextSteps, type StepIn } from '../next-steps';
import { Invite } from '../tender/invite';
import { NewInvoice, validInvoices, WrongInvoice } from './invoices';
import { offersByCost } from './offer-costs';
import { OfferFields } from './offer-fields';
import { Prices } from './prices';
import { isEnoughAskedFor, type Phase } from './stage';
import type { StaffData, StaffPurchase } from './staff.query';

interface StepProps {
  readonly data: StaffData;
}

const isCoordinator = ({ who }: MemberVisit): boolean => Boolean(who.me?.roles.includes('COORDINATOR'));

const uninspectedDelivery = ({ deliveries }: StaffPurchase) => deliveries?.find(({ inspection }) => !inspection);

const uninvitedMembers = ({ purchase, members }: StaffData) => {
  const invited = new Set(purchase.participants.map(({ enterprise }) => enterprise?.id));
  return members.filter(({ id }) => !invited.has(id));
};

/**
 * The amounts to show if the free reserve is too small for the costs above the members’ maximum prices. The association
 * can then still book these costs as its loss.
 */
const amountsAboveReserve = ({ viewerActions }: StaffPurchase) =>
  viewerActions.find(({ command, refusal }) => command === 'absorbExcessCost' && refusal?.code === 'RESERVE_SHORT')
    ?.refusal?.values;

/** A list with more names than this is folded. */
const mostUnfolded = 12;

/** The fields of each step. A step without fields is only a button. */
const fields = {
  inviteEnterprises: ({ data }: StepProps) => {
    const { t } = useVisit();
    const all = uninvitedMembers(data);
    return (
      <details class="wide" open={all.length <= mostUnfolded}>
        <summary>{t('purchase.notInvitedCount', { count: all.length })}</summary>
        <ul class="rows">
          {all.map(({ id, name }, place) => (
            <li>
              <label>
                {/* `requestsIn` makes the list `enterpriseIds` from the ticked members. "=" marks a plain value. */}
                <input type="checkbox" name={`each.enterpriseIds.${place}.`} value={`=${id}`} checked />{' '}
                {name ?? t('common.erasedName')}
              </label>
            </li>
          ))}
        </ul>
      </details>
    );
  },
  registerSupplier: () => <Field name="name" label={useVisit().t('purchase.fields.supplier')} size={32} required />,
  declareBaseline: ({ data }: StepProps) => {
    const { currency, item } = data.purchase;
    const { t, format } = useVisit();
    return (
      <>
        {/* What a member would pay if it bought alone. */}
        <input type="hidden" name="basis" value="STANDALONE" />
        <Prices name="schedule" rows={3} currency={currency} unit={item.unit} />
        <Field name="source" label={t('purchase.fields.priceSource')} size={24} required />
        <DateField
          name="quotedAt"
          sentMoment="start"
          label={t('purchase.fields.quotedOn')}
          value={format.field(format.now)}
          required
        />
        <EvidenceField required />
      </>
    );
  },
  recordOffer: ({ data }: StepProps) => {
    const { t, address } = useVisit();
    const { currency: ownCurrency, item } = data.purchase;
    const currency = address.searchParams.get('currency') ?? ownCurrency;
    return (
      <>
        <SelectByName name="supplierId" label={t('purchase.fields.supplier')} of={data.suppliers} />
        <Exchange of={ownCurrency} named={currency} />
        <OfferFields currency={currency} unit={item.unit} />
        <EvidenceField required />
      </>
    );
  },
  awardDirectly: ({ data }: StepProps) => {
    const { t, format } = useVisit();
    const validOffers = offersByCost(data.purchase).map(({ offerId, supplier, total }) => ({
      id: offerId,
      name: `${supplier ?? t('common.erasedName')}: ${format.money(total)}`,
    }));
    return (
      <>
        <SelectByName name="offerId" label={t('purchase.fields.offer')} of={validOffers} />
        <Field name="reason" label={t('purchase.fields.awardReason')} size={32} />
      </>
    );
  },
  confirmPurchase: ({ data: { purchase } }: StepProps) => {
    // Answers from a signed paper, which wait for a second person.
    const unconfirmedAnswers = purchase.waiting.filter(({ kind }) => kind === 'WORD').length;
    return (
      unconfirmedAnswers > 0 && (
        <p class="alert wide">{useVisit().t('purchase.unconfirmedAnswers', { count: unconfirmedAnswers })}</p>
      )
    );
  },
  withdrawAward: ReasonField,
  stateConflictOfInterest: ReasonField,
  inviteSuppliers: Invite,
  answerBidder: () => {
    const { t } = useVisit();
    return (
      <>
        <Field name="question" label={t('tender.question')} size={32} required />
        <Field name="answer" label={t('tender.answer')} size={32} required />
      </>
    );
  },
  withdrawInvitation: ReasonField,
  recordDelivery: ({ data }: StepProps) => {
    const { item, confirmation, deliveries } = data.purchase;
    const { t, format } = useVisit();
    const missingQuantity = (deliveries ?? []).reduce(
      (rest, { quantity, inspection }) => rest.minus((inspection?.accepted ?? quantity).value),
      new Decimal(confirmation?.quantity?.value ?? 0),
    );
    return (
      <>
        <QuantityField
          required
          name="quantity"
          label={t('purchase.fields.delivered', { unit: item.unit })}
          unit={item.unit}
          value={missingQuantity.gt(0) ? format.typed(missingQuantity.toFixed()) : undefined}
        />
        <Field name="reference" label={t('purchase.fields.deliveryNote')} />
        <Field name="collection" label={t('purchase.collection.label')} size={32} />
        <EvidenceField />
      </>
    );
  },
  inspectDelivery: ({ data: { purchase } }: StepProps) => {
    const { t, format } = useVisit();
    const { unit } = purchase.item;
    const delivery = uninspectedDelivery(purchase);
    return (
      <>
        <input type="hidden" name="deliveryId" value={delivery?.id} />
        <QuantityField
          required
          name="accepted"
          label={t('purchase.fields.accepted', { unit })}
          unit={unit}
          value={delivery && format.typed(delivery.quantity.value)}
        />
        <QuantityField required name="rejected" label={t('purchase.fields.rejected', { unit })} unit={unit} value="0" />
        <SelectField
          name="rejectionReason"
          label={t('common.reason')}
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
  absorbExcessCost: ({ data: { purchase } }: StepProps) => {
    const { t, format } = useVisit();
    const amounts = amountsAboveReserve(purchase);
    if (!amounts) return null;
    const [excess, reserve] = ['excess', 'reserve'].map((named) =>
      format.money(amounts.find(({ name }) => name === named)!.money!),
    );
    return (
      <>
        <input type="hidden" name="asLoss" value="true" />
        <p class="wide">{t('purchase.aboveReserve', { excess: excess!, reserve: reserve! })}</p>
      </>
    );
  },
  cancelBulkPurchase: ReasonField,
} as const;

/** The steps of each phase in their usual order. The first possible one is the next step. */
const stepsByPhase: Readonly<Partial<Record<Phase, readonly Step[]>>> = {
  DRAFT: ['inviteEnterprises'],
  OPEN: ['declareBaseline', 'closeDemand', 'inviteEnterprises'],
  POOLED: [
    ...(['recordLinksSent', 'remindSuppliers', 'openBids', 'recordOffer'] as const),
    ...(['inviteSuppliers', 'answerBidder', 'declareBaseline'] as const),
    ...(['registerSupplier', 'withdrawInvitation', 'stateConflictOfInterest'] as const),
  ],
  TENDERING: [
    'remindSuppliers',
    'openBids',
    'awardDirectly',
    'recordOffer',
    'registerSupplier',
    'stateConflictOfInterest',
  ],
  COMMITTING: ['confirmPurchase', 'leaveOutUnpaid', 'inviteEnterprises', 'withdrawAward'],
  // Some suppliers want their money before they deliver. They can be paid once their invoice is recorded.
  ORDERED: ['recordDelivery', 'recordInvoice', 'voidInvoice'],
  DELIVERING: ['inspectDelivery', 'recordDelivery', 'declareDeliveryComplete', 'recordInvoice', 'voidInvoice'],
  SETTLING: ['recordInvoice', 'recordDelivery', 'absorbExcessCost', 'voidInvoice'],
  CLOSED: ['voidInvoice'],
};

type Step = StepIn<'purchase.steps'>;

/** What only some purchases need, or what also happens by itself. It is never the next step. */
const ifNeeded: readonly Step[] = [
  ...(['answerBidder', 'withdrawInvitation', 'withdrawAward'] as const),
  ...(['stateConflictOfInterest', 'voidInvoice'] as const),
];

interface StepsProps extends StepProps {
  readonly visit: MemberVisit;
}

export function Steps(props: StepsProps) {
  const { purchase, suppliers } = props.data;
  const { phase, baselines, tender } = purchase;
  const all = stepsByPhase[phase] ?? [];
  /** Whether the step is done already or needed only sometimes. It is then listed below the next steps. */
  const comesLater = (step: Step) =>
    ifNeeded.includes(step) ||
    (step === 'closeDemand' && !isEnoughAskedFor(purchase)) ||
    // After the first invoice, members pay. Most purchases have only one.
    (step === 'recordInvoice' && (phase !== 'SETTLING' || validInvoices(purchase).length > 0)) ||
    (step === 'recordDelivery' && phase === 'SETTLING') ||
    (step === 'declareBaseline' && baselines.length > 0) ||
    (step === 'recordDelivery' && uninspectedDelivery(purchase) !== undefined) ||
    (step === 'recordOffer' && tender?.isSealed) ||
    (step === 'registerSupplier' && suppliers.length > 0);
  return <Forms {...props} steps={all.filter((step) => !comesLater(step))} also={all.filter(comesLater)} />;
}

/** The form that cancels the purchase. It comes last on the page. */
export const CancelForm = (props: StepsProps) => <Forms {...props} steps={[]} also={['cancelBulkPurchase']} />;

type FormsProps = StepsProps & Readonly<Record<'steps' | 'also', readonly Step[]>>;

function Forms({ visit, data, steps, also }: FormsProps) {
  const { purchase } = data;
  const isOffered = (step: Step): boolean => {
    if (step === 'inviteEnterprises' && uninvitedMembers(data).length === 0) return false;
    if (step === 'voidInvoice' && validInvoices(purchase).length === 0) return false;
    // Suppliers belong to the association, so the purchase's `viewerActions` don't contain this step.
    if (step === 'registerSupplier') return isCoordinator(visit);
    const needsSupplier = step === 'recordOffer' || step === 'inviteSuppliers';
    if (needsSupplier && data.suppliers.length === 0) return false;
    // It is refused without `asLoss`, which its form sends.
    if (step === 'absorbExcessCost' && amountsAboveReserve(purchase)) return true;
    return maySend(purchase, step);
  };
  return (
    <NextSteps
      steps={steps.filter(isOffered)}
      also={also.filter(isOffered)}
      textsAt="purchase.steps"
      values={{ purchaseId: purchase.id }}
      fieldsOf={(step) => {
        const Fields = (fields as Partial<Record<Step, (props: StepProps) => ComponentChildren>>)[step];
        return Fields && <Fields data={data} />;
      }}
    />
  );
}
