// Keeps each member's own part of a purchase up to date: invitation, demand, commitment and costs.
import type { BulkPurchaseEvent, BulkPurchaseState, Consent, Purchase } from '@jointly/domain';
import { money, type EnterpriseId, type EventMetadata, ifSet } from '@jointly/kernel';
import { withChange, type Recorded, type Change, type RecordedOfType } from '@jointly/projections';
import { changeFolds, withChangesWhere, type FoldsInto } from '../documents';
import { consentFieldsOf } from '../consent';
import type { ParticipantDocument } from './participant-documents';
import type { BulkPurchaseTables } from './tables';

interface OfMember {
  readonly purchaseId: string;
  readonly enterpriseId?: EnterpriseId;
}

/**
 * Changes a member's part, or creates it at the first event about the member. An event that names no member changes
 * nothing.
 */
function updateParticipant(
  { data, sequence }: Recorded<BulkPurchaseEvent> & { readonly data: OfMember },
  { participants }: BulkPurchaseTables,
  change: Change<ParticipantDocument>,
): void {
  const { purchaseId, enterpriseId } = data;
  if (enterpriseId === undefined) return;
  const key = [purchaseId, enterpriseId];
  const known = participants.get(key) ?? { ...newParticipant, purchaseId, enterpriseId, since: sequence };
  participants.put(key, withChange(known, change));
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
  isHandedOut: false,
  isTakenOut: false,
  allocations: [],
} as const;

/** The demand or commitment in an event, with how the member gave its consent. */
const withConsent = <Declared extends { readonly consent: Consent }>({
  data,
  metadata,
}: {
  data: Declared;
  metadata: EventMetadata;
}) => ({ ...data, ...consentFieldsOf(data.consent, metadata) });

const joinedFields = { response: 'JOINED', declineReason: null } as const;

const withoutGoods = { confirmedCost: null, acceptedQuantity: null, isHandedOut: false } as const;

const withStatus = ({ commitment }: ParticipantDocument, status: 'WITHDRAWN' | 'RELEASED') => ({
  commitment: commitment && { ...commitment, status },
});

type OfPrepayment = Extract<
  BulkPurchaseEvent,
  { type: 'PrepaymentChanged' | 'SettlementRecorded' | 'MemberCostAllocated' }
>;

export const changesPrepayment = (event: Recorded<BulkPurchaseEvent>): event is Recorded<OfPrepayment> =>
  event.type === 'PrepaymentChanged' || event.type === 'SettlementRecorded' || event.type === 'MemberCostAllocated';

/** Stores what the member has to pay before the order, from the state that decisions are based on. */
export function updatePrepayment(
  event: Recorded<OfPrepayment>,
  tables: BulkPurchaseTables,
  state: BulkPurchaseState,
): void {
  const { enterpriseId } = event.data;
  if (enterpriseId === undefined) return;
  const { prepayments, charges, currency } = state as Purchase;
  const requestedMinor = prepayments.get(enterpriseId, 0);
  // What a member has to pay before the order is one of its charges.
  const settled = charges.every((charge) => charge.settled || charge.enterpriseId !== enterpriseId);
  const newDueAt = event.type === 'PrepaymentChanged' ? event.data.dueAt : undefined;
  updateParticipant(event, tables, ({ prepayment }) => {
    const due = ifSet({ dueAt: newDueAt ?? prepayment?.dueAt });
    return { prepayment: requestedMinor > 0 ? { amount: money(requestedMinor, currency), settled, ...due } : null };
  });
}

/** Notes whether the member's quantity is that of a hand-out. */
export function updateHandOut(
  event: RecordedOfType<BulkPurchaseEvent, 'MemberDeliveryShared'>,
  tables: BulkPurchaseTables,
  state: BulkPurchaseState,
): void {
  const isHandedOut = (state as Purchase).handOut?.taken.has(event.data.enterpriseId) ?? false;
  updateParticipant(event, tables, { isHandedOut });
}

/** A member for which nothing is entered any more has not answered. */
export function updateWrongMember(
  { data, occurredAt: at }: RecordedOfType<BulkPurchaseEvent, 'PurchasePartMoved'>,
  { participants }: BulkPurchaseTables,
): void {
  participants.update([data.purchaseId, data.fromEnterpriseId], ({ demand, commitment }) =>
    demand || commitment?.status === 'BINDING'
      ? { isTakenOut: false }
      : { response: 'NONE', commitment: null, isTakenOut: false, mended: { how: 'REMOVED', at } },
  );
}

/** The events that change a member's own part of a purchase. */
export const participantFolds = changeFolds(updateParticipant)({
  EnterpriseInvited: () => ({ invited: true }),
  InvitationDeclined: ({ data }) => ({ response: 'DECLINED', declineReason: data.reason }),
  DemandRegistered: (event) => ({ ...joinedFields, demand: withConsent(event) }),
  DemandRevised: (event) => ({ ...joinedFields, demand: withConsent(event) }),
  DemandWithdrawn: () => ({ demand: null }),
  CommitmentMade: (event) => ({ ...joinedFields, commitment: { ...withConsent(event), status: 'BINDING' } }),
  CommitmentCorrected: ({ data: { quantity, estimatedCost }, occurredAt: at }, part) =>
    Number(quantity.value) === 0
      ? {
          ...withStatus(part, 'WITHDRAWN'),
          ...withoutGoods,
          isTakenOut: part.confirmedCost !== null,
          mended: { how: 'REMOVED', at },
        }
      : {
          commitment: part.commitment && { ...part.commitment, quantity, estimatedCost, status: 'BINDING' },
          isTakenOut: false,
          mended: { how: 'CORRECTED', at },
        },
  PurchasePartMoved: ({ occurredAt: at }) => ({ isTakenOut: false, mended: { how: 'ADDED', at } }),
  LeftoverGoodsGiven: ({ occurredAt: at }) => ({ isTakenOut: false, mended: { how: 'OF_LEFTOVERS', at } }),
  CommitmentWithdrawn: (_event, part) => withStatus(part, 'WITHDRAWN'),
  PurchasePartLapsed: (_event, part) => ({
    ...withStatus(part, 'WITHDRAWN'),
    response: 'DECLINED',
    demand: null,
  }),
  CommitmentReleased: (_event, part) => withStatus(part, 'RELEASED'),
  MemberShareConfirmed: ({ data }) => ({ confirmedCost: data.cost }),
  MemberDeliveryShared: ({ data }) => ({ acceptedQuantity: data.quantity }),
  MemberCostAllocated: ({ data }, { allocations }) => {
    // The invoice has a read model of its own.
    const { memberInvoice: _, ...allocation } = data;
    const { amount, tax, prepaid } = allocation;
    // It is settled at once if the member has paid all of it before the order.
    const settled = amount.minor + (tax?.minor ?? 0) <= (prepaid?.minor ?? 0);
    return {
      allocations: [...allocations, { ...allocation, settled }],
    };
  },
  // `itemId` is the id that the charge has in the member's account, too.
  SettlementRecorded: ({ data }, { allocations }) => ({
    allocations: withChangesWhere(allocations, { chargeId: data.itemId }, { settled: data.settled }),
  }),
}) satisfies Partial<FoldsInto<BulkPurchaseTables, BulkPurchaseEvent>>;
