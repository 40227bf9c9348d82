// Keeps each member's own part of a purchase up to date: invitation, demand, commitment and costs.
// `mended` records how officers last changed the member's order, so that the member can be notified. `isTakenOut` means
// that its quantity was corrected to zero after the goods were ordered.
import {
  sumBilledReturns,
  type BulkPurchaseEvent,
  type BulkPurchaseState,
  type Consent,
  type Purchase,
} from '@jointly/domain';
import { money, type EnterpriseId, type EventMetadata, ifSet, quantityFromDecimal } from '@jointly/kernel';
import { withChange, type Recorded, type Change, type RecordedOfType } from '@jointly/projections';
import { changeFolds, withChangesWhere, type FoldsInto } from '../documents';
import { toConsentFields } from '../consent';
import type { ParticipantDocument } from './participant-documents';
import type { BulkPurchaseTables } from './tables';

interface MemberEventData {
  readonly purchaseId: string;
  readonly enterpriseId?: EnterpriseId;
}

/**
 * Changes a member's part, or creates it at the first event about the member. An event that names no member changes
 * nothing.
 */
function updateParticipant(
  { data, sequence }: Recorded<BulkPurchaseEvent> & { readonly data: MemberEventData },
  { participants }: BulkPurchaseTables,
  change: Change<ParticipantDocument>,
): void {
  const { purchaseId, enterpriseId } = data;
  if (enterpriseId === undefined) return;
  const key = [purchaseId, enterpriseId];
  const participant = participants.get(key) ?? { purchaseId, enterpriseId, since: sequence, ...newParticipant };
  participants.put(key, withChange(participant, change));
}

const newParticipant = {
  invited: false,
  response: 'NONE',
  declineReason: null,
  demand: null,
  commitment: null,
  prepayment: null,
  confirmedCost: null,
  acceptedQuantity: null,
  returnedQuantity: null,
  isHandedOut: false,
  isTakenOut: false,
  allocations: [],
} as const;

/** Returns the demand or the commitment in an event, with the fields that say how the member gave its consent. */
const withConsent = <Declared extends { readonly consent: Consent }>({
  data,
  metadata,
}: {
  data: Declared;
  metadata: EventMetadata;
}) => ({ ...data, ...toConsentFields(data.consent, metadata) });

const joinedFields = { response: 'JOINED', declineReason: null } as const;

const withoutGoods = { confirmedCost: null, acceptedQuantity: null, isHandedOut: false } as const;

const withCommitmentStatus = ({ commitment }: ParticipantDocument, status: 'WITHDRAWN' | 'RELEASED') => ({
  commitment: commitment && { ...commitment, status },
});

type PrepaymentEvent = Extract<
  BulkPurchaseEvent,
  { type: 'PrepaymentChanged' | 'SettlementRecorded' | 'MemberCostAllocated' }
>;

export const changesPrepayment = (event: Recorded<BulkPurchaseEvent>): event is Recorded<PrepaymentEvent> =>
  event.type === 'PrepaymentChanged' || event.type === 'SettlementRecorded' || event.type === 'MemberCostAllocated';

/** Stores what the member has to pay before the order, from the state that decisions are based on. */
export function updatePrepayment(
  event: Recorded<PrepaymentEvent>,
  tables: BulkPurchaseTables,
  state: BulkPurchaseState,
): void {
  const { enterpriseId } = event.data;
  if (enterpriseId === undefined) return;
  const { prepayments, charges, currency } = state as Purchase;
  const requestedMinor = prepayments.get(enterpriseId, 0);
  // The prepayment is billed as a charge. It counts as settled if the member has no unsettled charge.
  const isSettled = () => charges.every((charge) => charge.settled || charge.enterpriseId !== enterpriseId);
  const newDueAt = event.type === 'PrepaymentChanged' ? event.data.dueAt : undefined;
  updateParticipant(event, tables, ({ prepayment }) => {
    if (requestedMinor <= 0) return { prepayment: null };
    const dueAt = newDueAt ?? prepayment?.dueAt;
    return { prepayment: { amount: money(requestedMinor, currency), settled: isSettled(), ...ifSet({ dueAt }) } };
  });
}

/** Stores whether the member's quantity is what it took at a hand-out, or else its planned part of the delivery. */
export function updateHandOut(
  event: RecordedOfType<BulkPurchaseEvent, 'MemberDeliveryShared'>,
  tables: BulkPurchaseTables,
  state: BulkPurchaseState,
): void {
  const isHandedOut = (state as Purchase).handOut?.taken.has(event.data.enterpriseId) ?? false;
  updateParticipant(event, tables, { isHandedOut });
}

/** Stores what the member gave back, once its bill says so. */
export function updateReturned(
  event: RecordedOfType<BulkPurchaseEvent, 'MemberCostAllocated'>,
  tables: BulkPurchaseTables,
  state: BulkPurchaseState,
): void {
  const purchase = state as Purchase;
  if (!purchase.invoices.some(({ returned }) => returned !== undefined)) return;
  const returned = sumBilledReturns(purchase).get(event.data.enterpriseId);
  updateParticipant(event, tables, {
    returnedQuantity: returned ? quantityFromDecimal(returned, purchase.item.unit) : null,
  });
}

/**
 * Updates the member for which an order was entered by mistake, after the order moved to the right member. If the
 * wrong member has no demand and no binding commitment left, it counts as not having answered.
 */
export function updateWrongMember(
  { data, occurredAt: at }: RecordedOfType<BulkPurchaseEvent, 'PurchasePartMoved'>,
  { participants }: BulkPurchaseTables,
): void {
  participants.update([data.purchaseId, data.fromEnterpriseId], ({ demand, commitment }) => {
    const stillTakesPart = Boolean(demand) || commitment?.status === 'BINDING';
    if (stillTakesPart) return { isTakenOut: false };
    return { response: 'NONE', commitment: null, isTakenOut: false, mended: { how: 'REMOVED', at } };
  });
}

/** Applies an officer's correction to a commitment. A commitment that is corrected to zero counts as withdrawn. */
function correctCommitment(
  { data, occurredAt: at }: RecordedOfType<BulkPurchaseEvent, 'CommitmentCorrected'>,
  participant: ParticipantDocument,
): Partial<ParticipantDocument> {
  const { quantity, estimatedCost } = data;
  if (Number(quantity.value) === 0) {
    return {
      ...withCommitmentStatus(participant, 'WITHDRAWN'),
      ...withoutGoods,
      isTakenOut: participant.confirmedCost !== null,
      mended: { how: 'REMOVED', at },
    };
  }
  return {
    commitment: participant.commitment && { ...participant.commitment, quantity, estimatedCost, status: 'BINDING' },
    isTakenOut: false,
    mended: { how: 'CORRECTED', at },
  };
}

function addAllocation(
  { data }: RecordedOfType<BulkPurchaseEvent, 'MemberCostAllocated'>,
  { allocations }: ParticipantDocument,
): Partial<ParticipantDocument> {
  // The invoice has a read model of its own.
  const { memberInvoice: _, ...allocation } = data;
  const { amount, tax, prepaid } = allocation;
  // The cost is settled at once if the member has paid all of it before the order.
  const settled = amount.minor + (tax?.minor ?? 0) <= (prepaid?.minor ?? 0);
  return { allocations: [...allocations, { settled, ...allocation }] };
}

/** The events that change a member's own part of a purchase. */
export const participantFolds = changeFolds(updateParticipant)({
  EnterpriseInvited: () => ({ invited: true }),
  InvitationDeclined: ({ data }) => ({ response: 'DECLINED', declineReason: data.reason }),
  DemandRegistered: (event) => ({ ...joinedFields, demand: withConsent(event) }),
  DemandRevised: (event) => ({ ...joinedFields, demand: withConsent(event) }),
  DemandWithdrawn: () => ({ demand: null }),
  CommitmentMade: (event) => ({ ...joinedFields, commitment: { ...withConsent(event), status: 'BINDING' } }),
  CommitmentCorrected: correctCommitment,
  PurchasePartMoved: ({ occurredAt: at }) => ({ isTakenOut: false, mended: { how: 'ADDED', at } }),
  LeftoverGoodsGiven: ({ occurredAt: at }) => ({ isTakenOut: false, mended: { how: 'OF_LEFTOVERS', at } }),
  CommitmentWithdrawn: (_event, participant) => withCommitmentStatus(participant, 'WITHDRAWN'),
  PurchasePartLapsed: (_event, participant) => ({
    ...withCommitmentStatus(participant, 'WITHDRAWN'),
    response: 'DECLINED',
    demand: null,
  }),
  CommitmentReleased: (_event, participant) => withCommitmentStatus(participant, 'RELEASED'),
  MemberShareConfirmed: ({ data }) => ({ confirmedCost: data.cost }),
  MemberDeliveryShared: ({ data }) => ({ acceptedQuantity: data.quantity }),
  MemberCostAllocated: addAllocation,
  // `itemId` is the id that the charge has in the member's account, too.
  SettlementRecorded: ({ data }, { allocations }) => ({
    allocations: withChangesWhere(allocations, { chargeId: data.itemId }, { settled: data.settled }),
  }),
}) satisfies Partial<FoldsInto<BulkPurchaseTables, BulkPurchaseEvent>>;
