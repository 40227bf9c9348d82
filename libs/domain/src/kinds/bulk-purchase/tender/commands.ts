// Sealed bids: suppliers are invited, bid in secret, and two people open all bids together. The state calls such an
// invitation a tender. A supplier bids through a link, of which two officers each send one half.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  described,
  ifSet,
  defineIdKind,
  optional,
  orThrow,
  partId,
  type Instant,
  type PersonId,
  type StreamState,
} from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withAssociation } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema, listSchema, objectionSchema, reasonSchema, objectSchema } from '../../../framework/schemas';
import { supplierStream } from '../../../framework/streams';
import type { SupplierState } from '../../../party-states/supplier/state';
import { hasNoConflict } from '../../../joint-action/conflict';
import { evidenceSchema } from '../../../parts/evidence';
import { baselineIsVerified, correctionRefusal, demandIsClosed, nothingAwarded } from '../commands/awarding/award';
import { purchaseCommand, purchaseApproval } from '../commands/purchase-command';
import { bidTimes, offerFields, type BulkPurchaseEvent } from '../events';
import { refusal } from '../refusals';
import { hasDemand, type PurchaseRule } from '../rules/purchase';
import type { Purchase } from '../state/purchase';
import { requireTender } from '../state/required-parts';
import { unknownCurrencyRefusal } from '../../../parts/exchange';
import { answerFields, invitationFields, mostSuppliers } from './events';
import {
  canBeOpened,
  noOpenedBids,
  bidsAreNotSealed,
  tenderNotFound,
  closesInTime,
  officers,
  officersOrSystem,
  recordForTender,
} from './rules';
import { type Tender, isLastDay, isOpeningAgreed, areBidsSealed } from './tender';

type SuppliersLookups = AssociationLookups & Readonly<Record<`supplier:${string}`, StreamState<SupplierState>>>;

const areActive: PurchaseRule<{ readonly supplierIds: readonly string[] }, SuppliersLookups> = (_, { data }, known) => {
  const inactiveIndex = data.supplierIds.findIndex((id) => {
    const supplier = orThrow(known[`supplier:${id}`], 'the invited supplier');
    return supplier.state.status !== 'ACTIVE';
  });
  return inactiveIndex < 0 ? undefined : refusal('SUPPLIER_INACTIVE', { field: `supplierIds.${inactiveIndex}` });
};

export const InviteSuppliers = purchaseCommand({
  type: 'InviteSuppliers',
  description:
    'A coordinator invites suppliers to sealed bids. Once another person has approved the invitation, each of the two sends every supplier one half of its link. Nobody can read a bid before two people open all of them.',
  fields: invitationFields,
  lookups: ({
    association,
    data,
  }): { readonly [Name in keyof SuppliersLookups]: ReturnType<typeof supplierStream> } => ({
    ...withAssociation({ association, data }),
    ...Object.fromEntries(data.supplierIds.map((id) => [`supplier:${id}`, supplierStream(association, id)])),
  }),
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    hasNoConflict,
    demandIsClosed,
    hasDemand,
    baselineIsVerified,
    nothingAwarded,
    bidsAreNotSealed,
    noOpenedBids,
    closesInTime,
    areActive,
    (_purchase, { data: { currencies = [] } }) =>
      currencies.map((foreign, index) => unknownCurrencyRefusal(foreign, `currencies.${index}`)).find(Boolean),
  ],
  decide: ({ id, data }) =>
    accept({ type: 'SuppliersInvited', data: { tenderId: defineIdKind('tender')(id), ...data } }),
});

const isProposedByAnother: PurchaseRule = ({ tender }, { actor }) => {
  if (!tender) return tenderNotFound;
  return tender.approvedById ? refusal('ALREADY_APPROVED') : secondPersonRefusal(actor, { by: tender.preparedBy });
};

const deadlineIsAhead: PurchaseRule = (purchase, { now }) =>
  requireTender(purchase).closesAt <= now ? refusal('DEADLINE_PASSED') : undefined;

export const ApproveInvitation = purchaseCommand({
  type: 'ApproveInvitation',
  description:
    'Another person approves the invitation of suppliers, and sends each of them the other half of its link.',
  isStep: true,
  allowed: [officers],
  rules: [hasNoConflict, isProposedByAnother, deadlineIsAhead],
  decide: recordForTender('InvitationApproved'),
});

const bidsAreSealed: PurchaseRule = ({ tender }) => (areBidsSealed(tender) ? undefined : tenderNotFound);

/** Whether suppliers can bid now. */
export const takesBids = (tender: Tender | undefined, now: string): boolean =>
  areBidsSealed(tender) && tender.approvedById !== undefined && now < tender.closesAt;

/** The invited suppliers that still have to be reminded, on the day before the deadline. */
export function listSuppliersToRemind(tender: Tender | undefined, now: Instant): string[] {
  if (!tender || !takesBids(tender, now) || !isLastDay(tender, now)) return [];
  return tender.supplierIds.filter((id) => !tender.reminded.includes(id));
}

/** The two people who each have one half of every supplier's link: who prepared the invitation, and who approved it. */
export const linkHolders = ({ preparedBy, approvedById }: Tender): PersonId[] =>
  approvedById ? [preparedBy, approvedById] : [];

/** Lists the link holders who have not sent their halves since the deadline was last set. */
function listLinkSenders(tender: Tender | undefined, now: Instant): PersonId[] {
  if (!tender || !takesBids(tender, now)) return [];
  return linkHolders(tender).filter((person) => !tender.linksSentByIds.includes(person));
}

/**
 * Lists the link holders for whom suppliers still wait. Nobody is awaited if both halves went out before the deadline
 * was moved, since the links stay valid.
 */
export const linksAwaitedFrom = (tender: Tender | undefined, now: Instant): PersonId[] =>
  tender?.move?.wereLinksSent ? [] : listLinkSenders(tender, now);

const actorHasLinksToSend: PurchaseRule = ({ tender }, { now, actor }) => {
  if (tender && takesBids(tender, now) && !linkHolders(tender).some((person) => person === actor))
    return refusal('NOT_PERMITTED', { who: 'the person who prepared or approved the invitation' });
  return listLinkSenders(tender, now).some((person) => person === actor) ? undefined : tenderNotFound;
};

export const RecordLinksSent = purchaseCommand({
  type: 'RecordLinksSent',
  description:
    'An officer sent every invited supplier their half of its link. One person is enough: all invited suppliers are treated alike.',
  allowed: [officers],
  rules: [actorHasLinksToSend],
  decide: recordForTender('BidLinksSent'),
});

const areDueForReminder: PurchaseRule<{ readonly supplierIds?: readonly string[] }> = ({ tender }, { now, data }) => {
  const notReminded = listSuppliersToRemind(tender, now);
  const { supplierIds = notReminded } = data;
  return notReminded.length > 0 && supplierIds.every((id) => notReminded.includes(id)) ? undefined : tenderNotFound;
};

export const RemindSuppliers = purchaseCommand({
  type: 'RemindSuppliers',
  description:
    'An officer reminded the invited suppliers that no message reached, on the day before the deadline. One person is enough: all invited suppliers are treated alike.',
  fields: { supplierIds: optional(invitationFields.supplierIds, 'Absent for all that were not reminded yet.') },
  allowed: [officersOrSystem],
  rules: [areDueForReminder],
  decide: ({ now, data }, purchase) =>
    accept({
      type: 'SuppliersReminded',
      data: {
        supplierIds: listSuppliersToRemind(purchase.tender, now),
        ...data,
        tenderId: requireTender(purchase).tenderId,
      },
    }),
});

/** An offer has `enteredBy` while another person still has to compare it with the bid on paper. */
const noPaperWaits: PurchaseRule = ({ offers }) =>
  offers.some(({ enteredBy }) => enteredBy !== undefined) ? refusal('PAPER_BID_WAITS') : undefined;

export const WithdrawInvitation = purchaseCommand({
  type: 'WithdrawInvitation',
  description:
    'An officer withdraws the invitation of suppliers before the bids are opened. Nobody ever reads them. One person is enough: it stops something that has no effect yet.',
  fields: { reason: described(reasonSchema, 'Why. Suppliers are not told.') },
  allowed: [officers],
  rules: [hasNoConflict, bidsAreSealed, noOpenedBids, noPaperWaits],
  decide: recordForTender('InvitationWithdrawn'),
});

export const AnswerBidder = purchaseCommand({
  type: 'AnswerBidder',
  description:
    'A coordinator answers a supplier’s question before the deadline. All invited suppliers read both. One person is enough: all invited suppliers are treated alike.',
  fields: answerFields,
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  rules: [hasNoConflict, ({ tender }, { now }) => (takesBids(tender, now) ? undefined : refusal('BIDS_CLOSED'))],
  decide: recordForTender('BidderAnswered'),
});

/** The person who agreed first to open the bids can't also give the second agreement. */
const isSecondPerson: PurchaseRule = (purchase, { actor }) => {
  const { openedByIds } = requireTender(purchase);
  return openedByIds.length === 1 && openedByIds[0] === actor ? refusal('SAME_PERSON') : undefined;
};

/** An opening that was interrupted is continued by sending this again. */
export const OpenBids = purchaseCommand({
  type: 'OpenBids',
  description:
    'An officer agrees to open the bids after the deadline. When a second person does too, all bids are recorded at once. It takes two people.',
  allowed: [officers],
  rules: [hasNoConflict, canBeOpened, isSecondPerson, noPaperWaits],
  decide: (command, purchase) =>
    isOpeningAgreed(purchase.tender) ? accept() : recordForTender('BidOpeningAgreed')(command, purchase),
});

const withSupplier = <Data extends { readonly offerId: string }>(data: Data, { offers }: Purchase) => ({
  ...data,
  supplierId: getOrThrow(offers, data.offerId).supplierId,
});

const canStillCorrect: PurchaseRule<{ readonly offerId: string }> = (purchase, { data }) => {
  const { corrects } = getOrThrow(purchase.offers, data.offerId);
  return corrects === undefined ? undefined : correctionRefusal(purchase, corrects);
};

export const [ConfirmPaperBid, RejectPaperBid] = purchaseApproval({
  fields: { offerId: described(idSchema, 'The bid.') },
  allowed: [officers],
  rules: [hasNoConflict],
  findProposal: ({ offers }, { offerId }) => {
    const by = offers.get(offerId)?.enteredBy;
    return by ? { by } : noSuch('offer', 'offerId');
  },
  approve: {
    type: 'ConfirmPaperBid',
    description: 'Another person confirms what an officer entered from a bid on paper.',
    rules: [canStillCorrect],
    decide: ({ data }, purchase) => {
      const { supplierId, corrects } = getOrThrow(purchase.offers, data.offerId);
      return accept({ type: 'PaperBidConfirmed', data: { ...data, supplierId, ...ifSet({ corrects }) } });
    },
  },
  reject: {
    type: 'RejectPaperBid',
    description: 'Another person rejects what was entered from a bid on paper, because the paper says something else.',
    fields: { reason: objectionSchema },
    decide: ({ data }, purchase) => accept({ type: 'PaperBidRejected', data: withSupplier(data, purchase) }),
  },
});

const { supplierId, ...bidFields } = offerFields;
export const bidSchema = objectSchema({ ...bidFields, paper: optional(evidenceSchema, 'The signed offer.') });
export type Bid = Static<typeof bidSchema>;

const openedBid = objectSchema({
  supplierId,
  bid: optional(bidSchema, 'What it offers. Absent if it did not bid.'),
  evidence: optional(evidenceSchema, 'The hash of the bid, which the supplier has as its receipt.'),
  ...bidTimes,
});

export type OpenedBid = Static<typeof openedBid>;
/** What a supplier sent last, as it is kept until the opening. */
export type SentBid = Omit<OpenedBid, 'supplierId'>;

/** The server sends this command when it opens the bids. The API does not offer it, so officers can't supply bids. */
export const RecordBids = purchaseCommand({
  type: 'RecordBids',
  description: 'The bids are recorded, after two people agreed to open them. It takes two people.',
  isStep: true,
  fields: { bids: listSchema(openedBid, mostSuppliers) },
  allowed: [officers],
  rules: [bidsAreSealed, ({ tender }) => (isOpeningAgreed(tender) ? undefined : refusal('SAME_PERSON'))],
  decide: ({ id, data: { purchaseId, bids } }, purchase) => {
    const { supplierIds, tenderId } = requireTender(purchase);
    const events = supplierIds.map((invitedId): BulkPurchaseEvent => {
      const { bid, evidence, receivedAt, lateAt } = bids.find((sent) => sent.supplierId === invitedId) ?? {};
      // `lateAt` is when the supplier tried to change its bid after the deadline, which had no effect.
      const supplierFields = { purchaseId, supplierId: invitedId, ...ifSet({ lateAt }) };
      if (!bid || !evidence || !receivedAt) return { type: 'NoBidReceived', data: { ...supplierFields, tenderId } };
      const offer = { offerId: partId('offer', id, invitedId), ...bid, evidence, receivedAt };
      return { type: 'OfferRecorded', data: { ...supplierFields, ...offer, termsVersion: purchase.termsVersion } };
    });
    return accept(...events);
  },
});
