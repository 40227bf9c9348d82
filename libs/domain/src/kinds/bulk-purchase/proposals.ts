// A proposal is something that one person has entered and a second person has to approve. In a purchase, these are
// awards, invitations to suppliers, bids on paper, baselines, hand-outs and invoices. The table at the end says which
// events open and end proposals. The functions before it collect the values that the approver is shown.
import { omit, pick } from 'es-toolkit';
import { ifSet, money, type EnterpriseId, type JsonObject } from '@jointly/kernel';
import { exceedsAgreedRate } from './rules/tax';
import { presentContacts, type Values } from '../../framework/changes';
import { getOrThrow } from '../../framework/get-or-throw';
import { absoluteAmount, toTerms, type Proposal, type ProposalsOf } from '../../framework/proposals';
import { nameMeeting, withPresentQuestion } from '../../parties/entry/questions';
import { describeEdit, type Edit } from '../../parties/entry/texts';
import type { BulkPurchaseEvent, RecordedBulkPurchaseEvent } from './events';
import { handOutEffects, quantitiesBefore } from './hand-out/rules';
import { agreedAndInvoiced, valueReturnedGoods } from './rules/contract';
import { correctionEffects, describeCommitment, type CorrectedQuantity } from './rules/corrected-order';
import type { Purchase, Offer } from './state/purchase';
import { findCreditNotes } from './rules/corrected-invoices';
import { describeInspection } from './inspection-changes';
import { calculateExcess } from './rules/excess';
import { leftoverEffects, type Leftover } from './rules/leftover';
import { moveEffects, type Move } from './rules/moved-order';
import { awardedOffer } from './rules/pool';
import { withApproved } from './rules/waiting-invoices';
import type { Correcting } from './rules/purchase';
import { changesOfCorrectedPrice, describeKnownPrice } from './known-price/changes';

type InvoiceData = Pick<
  RecordedBulkPurchaseEvent<'InvoiceApproved'>['data'],
  'purchaseId' | 'invoiceId' | 'supplierId' | 'total'
>;
const invoiceProposal = ({ purchaseId, invoiceId, supplierId, total }: InvoiceData): Proposal => ({
  id: invoiceId,
  kind: 'INVOICE',
  purchaseId,
  supplierId,
  amount: absoluteAmount(total),
  data: { purchaseId, invoiceId },
  approve: 'ApproveInvoice',
  reject: 'VoidInvoice',
});

/**
 * Compares all invoices of the awarded supplier with the agreed price, without tax. Other suppliers have no agreed
 * price.
 */
function comparedWithAgreement({ supplierId, invoiceId }: InvoiceData, purchase: Purchase): Values {
  if (supplierId !== purchase.confirmation?.supplierId) return { isAwardedSupplier: false };
  const sums = agreedAndInvoiced(withApproved(purchase, invoiceId));
  const agreed = sums.agreed.round().toNumber();
  const invoiced = sums.invoiced.toNumber();
  const amount = (minor: number) => money(minor, purchase.currency);
  const hasHigherRate = exceedsAgreedRate(purchase, getOrThrow(purchase.invoices, invoiceId).lines);
  const rates = hasHigherRate && { agreedTax: pick(purchase.terms, ['taxRate', 'freightTaxRate']) };
  return { agreed: amount(agreed), invoiced: amount(invoiced), difference: amount(invoiced - agreed), ...rates };
}

function describeExcess(purchase: Purchase): Values {
  if (!purchase.accepted || purchase.sharing) return {};
  const excess = calculateExcess(purchase);
  return excess.minor > 0 ? { aboveMaximum: excess } : {};
}

/** Describes an invoice for its approver: its credit notes, the invoice that it credits, and the agreed price. */
function invoiceEffects(data: InvoiceData, purchase: Purchase): Values {
  const { invoices } = purchase;
  const creditNotes = findCreditNotes(invoices, data.invoiceId).map(({ number, total }) => ({ number, total }));
  const creditedInvoice = invoices.get(invoices.get(data.invoiceId)?.credits ?? '');
  return {
    credits: creditedInvoice?.number,
    creditedTotal: creditedInvoice?.total,
    creditNotes,
    returnedNet: valueReturnedGoods(purchase, invoices.get(data.invoiceId)?.returned),
    ...describeExcess(withApproved(purchase, data.invoiceId)),
    ...comparedWithAgreement(data, purchase),
  };
}

/** Describes the invoice that is to be voided. `invoiceId: undefined` hides the bare id from the approver. */
function voidedInvoice({ invoiceId }: JsonObject, { invoices }: Purchase): Values {
  const { supplierId, number, total, invoicedAt, lines, returned } = invoices.get(invoiceId as string) ?? {};
  return { invoiceId: undefined, supplierId, number, total, invoicedAt, lines, returned };
}

const endedAward = (_input: JsonObject, purchase: Purchase): Values => ({
  supplierId: awardedOffer(purchase)?.supplierId,
  quantity: purchase.committedQuantity,
  isOrdered: purchase.confirmation !== undefined,
});

function correctedPrices({ corrects = '' }: Correcting, { baselines }: Purchase): Values {
  const { schedule, memberPrices } = baselines.get(corrects) ?? {};
  return { schedule, memberPrices };
}

/** Says how many members' bills are compared again with a corrected baseline. */
const describeReach = (_baseline: Correcting, { memberCosts }: Purchase): Values =>
  memberCosts.isEmpty() ? {} : { comparedBills: memberCosts.size };

const offerTerms = (offer = {} as Offer): Values =>
  omit(offer, ['offerId', 'termsVersion', 'expired', 'quotedCurrency', 'paperHash', 'corrects']);

const correctedOffer = ({ corrects = '' }: Correcting, { offers }: Purchase): Values =>
  offerTerms(offers.get(corrects));

function correctedFigures({ corrects = '' }: Correcting, { invoices }: Purchase): Values {
  const { number, total } = invoices.get(corrects) ?? {};
  return { number, total };
}

/** A purchase has one waiting hand-out at most. Recording it again replaces it. */
const handOutProposalId = ({ purchaseId }: { readonly purchaseId: string }): string => `handOut_${purchaseId}`;

function presentCommitment({ enterpriseId }: JsonObject, { commitments }: Purchase): Values {
  const { quantity, maximumLandedUnitPrice } = commitments.get(enterpriseId as EnterpriseId) ?? {};
  return { quantity, maximumLandedUnitPrice };
}

/**
 * - `opened` makes a proposal from an event. `approve` and `reject` name the commands that decide it, with `data` as
 * their input.
 * - `changes` adjusts what the approver sees of that event. `leftOut` hides fields, `adds` and `effects` add values,
 * and `before` gives the values that are replaced.
 * - `changesOfPapers` does the same for whole commands that wait for a second person.
 * - `approved`, `rejected` and `lapsed` list the events that end a proposal. Each entry names the field with the
 * proposal's id, or is a function that returns the id.
 */
export const purchaseProposals: ProposalsOf<BulkPurchaseEvent, Purchase> = {
  opened: {
    AwardProposed: ({ purchaseId, offerId: id, estimatedValue: amount, proposedBy: proposedById }) => ({
      id,
      ...ifSet({ proposedById }),
      kind: 'AWARD',
      purchaseId,
      amount,
      data: { purchaseId, offerId: id },
      approve: 'ApproveAward',
      reject: 'RejectAward',
    }),
    SuppliersInvited: ({ purchaseId, tenderId: id }) => ({
      id,
      kind: 'TENDER',
      purchaseId,
      approve: 'ApproveInvitation',
      reject: 'WithdrawInvitation',
      data: { purchaseId },
    }),
    PaperBidEntered: ({ purchaseId, offerId: id, supplierId, tiers, charges, expiresAt }) => ({
      id,
      // The kind of everything that somebody entered from a signed paper.
      kind: 'WORD',
      purchaseId,
      supplierId,
      terms: toTerms({ tiers, charges, expiresAt }),
      approve: 'ConfirmPaperBid',
      reject: 'RejectPaperBid',
      data: { purchaseId, offerId: id },
    }),
    BaselineDeclared: ({ purchaseId, baselineId: id, isWithOffer }) =>
      isWithOffer
        ? undefined
        : {
            id,
            kind: 'BASELINE',
            purchaseId,
            approve: 'VerifyBaseline',
            reject: 'RejectBaseline',
            data: { purchaseId, baselineId: id },
          },
    HandOutRecorded: ({ purchaseId, handOutId }) => ({
      id: handOutProposalId({ purchaseId }),
      kind: 'HAND_OUT',
      purchaseId,
      approve: 'ApproveHandOut',
      reject: 'RejectHandOut',
      data: { purchaseId, handOutId },
    }),
    InvoiceRecorded: (invoice) =>
      invoice.awaitsApproval && !invoice.waitsWithInvoice ? invoiceProposal(invoice) : undefined,
    // Less was accepted than the invoice charges for, so another person is asked. The person who recorded the invoice
    // counts as the proposer, and can't approve it.
    InvoiceQuestioned: ({ recordedBy: proposedById, ...invoice }) => ({ ...invoiceProposal(invoice), proposedById }),
  },
  changes: {
    AwardProposed: {
      leftOut: ['comparisonEvidence'],
      effects: ({ offerId }, purchase) => describeKnownPrice(purchase) ?? offerTerms(purchase.offers.get(offerId)),
    },
    // The links to bid go to these contacts.
    SuppliersInvited: {
      leftOut: ['supplierIds'],
      adds: ({ supplierIds }) => ({ suppliers: supplierIds.map((id) => ({ supplierId: id, ...presentContacts(id) })) }),
    },
    PaperBidEntered: { leftOut: ['termsVersion', 'paper', 'corrects'], before: correctedOffer },
    BaselineDeclared: {
      leftOut: ['corrects', 'isWithOffer', 'declaredBy'],
      effects: describeReach,
      before: correctedPrices,
    },
    HandOutRecorded: { leftOut: ['handOutId', 'members'], effects: handOutEffects, before: quantitiesBefore },
    InvoiceRecorded: { leftOut: ['corrects'], effects: invoiceEffects, before: correctedFigures },
    InvoiceQuestioned: {
      leftOut: ['recordedBy'],
      effects: (invoice, purchase) => {
        const { number, lines, recovered, invoicedAt, dueAt } = getOrThrow(purchase.invoices, invoice.invoiceId);
        const excess = describeExcess(withApproved(purchase, invoice.invoiceId));
        return { number, lines, recovered, invoicedAt, dueAt, ...excess, ...comparedWithAgreement(invoice, purchase) };
      },
    },
  },
  changesOfPapers: {
    BuyAtKnownPrice: changesOfCorrectedPrice,
    MakeCommitment: { before: presentCommitment },
    WithdrawFromPurchase: { before: presentCommitment },
    ChangeTerms: { before: (_, { terms }) => ({ terms }) },
    MoveBidDeadline: { before: (_, { tender }) => ({ closesAt: tender?.closesAt }) },
    InspectDelivery: { effects: describeInspection },
    VoidInvoice: { effects: voidedInvoice },
    RecordOffer: { effects: () => ({ corrects: undefined }), before: correctedOffer },
    WithdrawAward: { effects: endedAward },
    CancelBulkPurchase: { effects: endedAward },
    CorrectEntry: {
      effects: (input, state) => ({
        ...describeEdit(withPresentQuestion(state, input as Edit)).leftOut,
        ...nameMeeting(state, input as Edit),
      }),
      before: (input, state) => describeEdit(withPresentQuestion(state, input as Edit)).before,
    },
    MovePurchaseOrder: { effects: (input, purchase) => moveEffects(input as unknown as Move, purchase) },
    GiveLeftoverGoods: {
      effects: (input, purchase) => leftoverEffects(input as unknown as Leftover, purchase),
      before: (_input, { surplus }) => ({ surplus }),
    },
    CorrectCommitment: {
      effects: (input, purchase) => correctionEffects(input as unknown as CorrectedQuantity, purchase),
      before: ({ enterpriseId }, purchase) => describeCommitment(purchase, enterpriseId as EnterpriseId),
    },
  },
  approved: {
    // A large award needs several approvals. `partly` keeps its proposal open until the last one.
    AwardApproved: ({ offerId, approvalsOutstanding }) => (approvalsOutstanding === 0 ? offerId : { partly: offerId }),
    InvitationApproved: 'tenderId',
    PaperBidConfirmed: 'offerId',
    BaselineVerified: 'baselineId',
    HandOutApproved: handOutProposalId,
    InvoiceApproved: 'invoiceId',
  },
  rejected: {
    AwardRejected: 'offerId',
    InvitationWithdrawn: 'tenderId',
    PaperBidRejected: 'offerId',
    BaselineRejected: 'baselineId',
    HandOutRejected: handOutProposalId,
    InvoiceVoided: 'invoiceId',
  },
  lapsed: {
    OfferExpired: 'offerId',
    // The award of a corrected offer is proposed again.
    OfferRecorded: 'corrects',
    PaperBidConfirmed: 'corrects',
    // The accepted quantity may change.
    DeliveryRecorded: handOutProposalId,
    InspectionWithdrawn: handOutProposalId,
    // An invoice that was questioned needs no approval any more once it is shared.
    CostsAllocated: 'invoiceIds',
  },
  // These events end the purchase's open proposals. The read model of proposals keeps invoices open, since they are
  // owed anyway.
  calledOff: {
    PurchaseFailed: 'purchaseId',
    BulkPurchaseCancelled: 'purchaseId',
  },
  // Two people are needed here without a proposal: another one inspects what the first recorded.
  byTwoPeople: [['DeliveryRecorded', 'DeliveryInspected', 'deliveryId']],
};
