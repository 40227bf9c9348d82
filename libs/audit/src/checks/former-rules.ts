// What earlier releases allowed and today's rules refuse. A log does not say which release wrote it, so it must still verify.
import {
  associationStream,
  consortiumStream,
  enterpriseStream,
  holdsRole,
  isDelegateOfAnother,
  type ActiveAssociation,
  type EnterpriseState,
  type Role,
  type Round,
} from '@jointly/domain';
import { parseStreamId, type JsonObject, type RecordedEvent, type Refusal } from '@jointly/kernel';
import type { History } from '../history';

/**
 * People could confirm their own role. The other commands refused only those who acted for the enterprise at that time,
 * or whom the joint action knew as its delegates.
 */
const wasOpenToOwnMatter =
  `ConfirmRole ScheduleMaintenance CorrectMeterReading ApproveBooking DeclineBooking ExcuseBooking
  RecordHandOver RecordReturn CorrectUse ConfirmSharedAssetWord RecordSaleDelivery ExcuseSalePromise ConfirmJointSaleWord
  VerifyCampaignSales RecordMarkAudit ApproveMarkDecision TurnDownMarkDecision`.split(/\s+/);

function isRecountOf(state: unknown, actor: string): boolean {
  const { receipt, invoices } = state as Round;
  return (
    receipt?.isRecounted === true &&
    receipt.recordedBy === actor &&
    invoices.some(({ approval }) => approval === 'GIVEN')
  );
}

/** Whether the event says that a member's delegate stood in, and its actor was the delegate of that member. */
function isByStandIn({ association, recordedAt: now, metadata }: RecordedEvent, history: History): boolean {
  const { withoutThirdOfficer, input } = metadata.lookups ?? {};
  const { memberId } = (input ?? {}) as { readonly memberId?: string };
  if (withoutThirdOfficer !== 'DELEGATE' || memberId === undefined) return false;
  const { state } = history.at(enterpriseStream(association, memberId));
  return isDelegateOfAnother(state as EnterpriseState, { actor: metadata.actor, now });
}

/** Whether the event is about the account of a consortium's enterprise in the consortium's own book. */
function isOfBookOwner({ association, data, metadata }: RecordedEvent, history: History): boolean {
  const input = (metadata.lookups?.['input'] ?? data) as JsonObject;
  const { book, party, partyId = party?.id } = input as { book?: string; party?: { id: string }; partyId?: string };
  if (book === undefined || partyId === undefined) return false;
  return (history.at(consortiumStream(association, book)).state as JsonObject)['enterpriseId'] === partyId;
}

/**
 * Others helped where a consortium's officers could not yet act: its officers could not confirm papers or do a checking
 * role's work, and they had an interest in the account of the consortium itself. Only the role is waived, and no other rule.
 */
export function helpedConsortiumFormerly(event: RecordedEvent, history: History): boolean {
  const { stream, association, recordedAt, metadata } = event;
  if (/^(purchase|asset)_\w+_consortium_/.test(parseStreamId(stream).id)) return isByStandIn(event, history);
  if (!isOfBookOwner(event, history)) return false;
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  const bookkeepers: Role[] = ['COORDINATOR', 'TREASURER'];
  return holdsRole(grants, metadata.actor, bookkeepers, recordedAt) || isByStandIn(event, history);
}

/** Whether the refusal comes from a right that has been narrowed since. */
export function wasAllowedFormerly(event: RecordedEvent, { code }: Refusal, history: History): boolean {
  const { stream, association, data, recordedAt, metadata } = event;
  if (code === 'OWN_MATTER') return wasOpenToOwnMatter.includes(metadata.command!);
  // Whoever corrected a round's receipt after an approved invoice could bill it too.
  if (code === 'SAME_PERSON' && metadata.command === 'BillRound')
    return isRecountOf(history.at(stream).state, metadata.actor);
  if (code !== 'NOT_PERMITTED' || parseStreamId(stream).category !== 'enterprise') return false;
  // The coordinator of a cluster had a say about its members.
  const { clusterId = data['clusterId'] as string } = history.at(stream).state as { readonly clusterId?: string };
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  const coordinates = (place: string[]) => holdsRole(grants, metadata.actor, ['COORDINATOR'], recordedAt, place);
  // The actor coordinated this cluster, and not the whole association.
  return coordinates([clusterId]) && !coordinates([]);
}
