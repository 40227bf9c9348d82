// Which steps an officer can take in a purchase, and which of them is the next one.
import { maySend } from '../../../api/mutations';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../../visit';
import { bookValue } from '../../../parts/joint-actions/book';
import { NextSteps, type TitledStep as Step } from '../../../parts/tasks/next-steps';
import { isOfAwardedSupplier, validInvoices } from './invoices';
import type { Phase } from '../stage';
import type { StaffData, StaffPurchase } from './data';
import { findAmountsAboveReserve, fields, findUninspectedDelivery, listUninvitedMembers } from './step-fields';
import { takesInvoice } from '../known-price/accepting';

/** The steps of each phase in their usual order. The first possible one is the next step. */
const stepsByPhase: Readonly<Partial<Record<Phase, readonly Step[]>>> = {
  DRAFT: ['inviteEnterprises'],
  OPEN: ['declareBaseline', 'closeDemand', 'inviteEnterprises'],
  POOLED: [
    'recordLinksSent',
    'recordBidDeadlineTold',
    'remindSuppliers',
    'openBids',
    'recordOffer',
    'inviteSuppliers',
    'answerBidder',
    'declareBaseline',
    'registerSupplier',
    'withdrawInvitation',
    'stateConflictOfInterest',
  ],
  TENDERING: [
    'remindSuppliers',
    'openBids',
    'awardDirectly',
    'recordOffer',
    'registerSupplier',
    'stateConflictOfInterest',
  ],
  AWARDED: ['stateConflictOfInterest'],
  COMMITTING: ['confirmPurchase', 'leaveOutUnpaid', 'inviteEnterprises', 'withdrawAward'],
  // Some suppliers want their money before they deliver. They can be paid once their invoice is recorded.
  ORDERED: ['recordDelivery', 'recordInvoice'],
  DELIVERING: ['inspectDelivery', 'recordDelivery', 'declareDeliveryComplete', 'recordInvoice'],
  SETTLING: ['recordInvoice', 'recordDelivery', 'absorbExcessCost'],
  CLOSED: ['recordInvoice'],
  // A carrier may bill a purchase that was called off. The association bears that.
  CANCELLED: ['absorbExcessCost'],
};

/** The steps that only some purchases need. None of them is ever the next step. */
const rareSteps: readonly Step[] = [
  'answerBidder',
  'withdrawInvitation',
  'withdrawAward',
  'stateConflictOfInterest',
  'cancelBulkPurchase',
];

/** Whether the purchase would reach its threshold if all members ordered what they asked for. */
const isEnoughAskedFor = ({ demanded, threshold }: StaffPurchase): boolean =>
  demanded !== null &&
  demanded.members >= threshold.members &&
  Number(demanded.quantity.value) >= Number(threshold.quantity.value);

/** Whether the step is done already or needed only sometimes. It is then in the page's menu. */
function comesLater(step: Step, { purchase, suppliers }: StaffData): boolean {
  const { phase, baselines, tender } = purchase;
  if (rareSteps.includes(step)) return true;
  if (step === 'inviteEnterprises') return phase !== 'DRAFT';
  if (step === 'closeDemand') return !isEnoughAskedFor(purchase);
  // Most purchases have only one invoice. Once it is recorded, the next thing to happen is that members pay.
  if (step === 'recordInvoice')
    return phase !== 'SETTLING' || validInvoices(purchase).some((invoice) => isOfAwardedSupplier(purchase, invoice));
  if (step === 'recordDelivery') return phase === 'SETTLING' || findUninspectedDelivery(purchase) !== undefined;
  if (step === 'declareBaseline') return baselines.length > 0 || purchase.knownPrice !== null;
  if (step === 'recordOffer') return tender?.isSealed === true;
  if (step === 'registerSupplier') return suppliers.length > 0;
  return false;
}

/** Whether the viewer gets the step's form. In general, the API decides this, and `maySend` reads its answer. */
function isOffered(visit: MemberVisit, step: Step, data: StaffData): boolean {
  const { purchase } = data;
  if (step === 'inviteEnterprises' && listUninvitedMembers(data).length === 0) return false;
  if (step === 'recordLinksSent' && purchase.tender?.linksToBeSentBy.length === 0) return false;
  if (step === 'remindSuppliers' && maySend(purchase, 'recordBidDeadlineTold')) return false;
  if (step === 'declareBaseline' && purchase.knownPrice && purchase.baselines.length > 0) return false;
  // A purchase has one price for buying alone. That price is corrected from its row in the table of offers.
  if (step === 'declareBaseline' && purchase.baselines.some(({ basis }) => basis === 'STANDALONE')) return false;
  // Suppliers belong to the association, so the purchase's `viewerActions` don't contain this step.
  if (step === 'registerSupplier') return isCoordinator(visit);
  if ((step === 'recordOffer' || step === 'inviteSuppliers') && data.suppliers.length === 0) return false;
  // The API lists this step as refused if the reserve is too small for the excess cost. The step is offered all the
  // same, because its form then sends `asLoss`, with which the API allows it.
  if (step === 'absorbExcessCost' && findAmountsAboveReserve(purchase)) return true;
  return maySend(purchase, step);
}

export function Steps({ data }: { readonly data: StaffData }) {
  const visit = useMemberVisit();
  const { id, phase } = data.purchase;
  const stepsOfPhase: Step[] = [...(stepsByPhase[phase] ?? []), 'cancelBulkPurchase'];
  if (data.purchase.knownPrice) stepsOfPhase.unshift('declareBaseline');
  const offeredSteps = stepsOfPhase.filter((step) => isOffered(visit, step, data));
  return (
    <NextSteps
      steps={offeredSteps.filter((step) => !comesLater(step, data))}
      also={offeredSteps.filter((step) => comesLater(step, data))}
      values={{ purchaseId: id, ...bookValue(visit) }}
      textOf={(step, name) =>
        step === 'inspectDelivery' && takesInvoice(data.purchase)
          ? visit.t.optional(`purchase.known.accept.${name}`)
          : undefined
      }
      fieldsOf={(step) => {
        const Fields = fields[step];
        return Fields && <Fields {...data} />;
      }}
    />
  );
}
