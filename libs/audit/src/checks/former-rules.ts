// What earlier releases allowed and today's rules refuse. A log does not say which release wrote it, so it must still
// verify.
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
 * Today's rules refuse these commands with OWN_MATTER to anybody who has an interest in the matter. In earlier
 * releases, people could confirm their own role. The other commands refused only those who acted for the enterprise at
 * that time, or whom the joint action knew as its delegates.
 */
const commandsOnceOpenToOwnMatter =
  `ConfirmRole ScheduleMaintenance CorrectMeterReading ApproveBooking DeclineBooking ExcuseBooking
  RecordHandOver RecordReturn CorrectUse ConfirmSharedAssetWord RecordSaleDelivery ExcuseSalePromise ConfirmJointSaleWord
  VerifyCampaignSales RecordMarkAudit ApproveMarkDecision TurnDownMarkDecision`.split(/\s+/);

/** Whether this person corrected the receipt of a round that has an approved invoice. */
function wasRecountedBy(state: unknown, actor: string): boolean {
  const { receipt, invoices } = state as Round;
  return (
    receipt?.isRecounted === true &&
    receipt.recordedBy === actor &&
    invoices.some(({ approval }) => approval === 'GIVEN')
  );
}

/** Whether the event says that a member's delegate stood in, and its actor was the delegate of that member. */
function wasDoneByDelegate({ association, recordedAt: now, metadata }: RecordedEvent, history: History): boolean {
  const { withoutThirdOfficer, input } = metadata.lookups ?? {};
  const { memberId } = (input ?? {}) as { readonly memberId?: string };
  if (withoutThirdOfficer !== 'DELEGATE' || memberId === undefined) return false;
  const { state } = history.at(enterpriseStream(association, memberId));
  return isDelegateOfAnother(state as EnterpriseState, { actor: metadata.actor, now });
}

/** Whether the event is about the account of a consortium's enterprise in the consortium's own book. */
function isAboutConsortiumItself({ association, data, metadata }: RecordedEvent, history: History): boolean {
  const input = (metadata.lookups?.['input'] ?? data) as JsonObject;
  const { book, party, partyId = party?.id } = input as { book?: string; party?: { id: string }; partyId?: string };
  if (book === undefined || partyId === undefined) return false;
  return (history.at(consortiumStream(association, book)).state as JsonObject)['enterpriseId'] === partyId;
}

/**
 * Whether somebody outside a consortium acted for its officers, as earlier releases required. In those releases, its
 * officers could not confirm papers, do a checking role's work, or keep the account of the consortium itself. So a
 * member's delegate or an officer of the association did it. The caller waives only the role, and no other rule.
 */
export function helpedConsortiumFormerly(event: RecordedEvent, history: History): boolean {
  const { stream, association, recordedAt, metadata } = event;
  const isActionOfConsortium = /^(purchase|asset)_\w+_consortium_/.test(parseStreamId(stream).id);
  if (isActionOfConsortium) return wasDoneByDelegate(event, history);
  if (!isAboutConsortiumItself(event, history)) return false;
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  const bookkeepers: Role[] = ['COORDINATOR', 'TREASURER'];
  return holdsRole(grants, metadata.actor, bookkeepers, recordedAt) || wasDoneByDelegate(event, history);
}

/** Whether the refusal comes from a right that has been narrowed since. */
export function wasAllowedFormerly(event: RecordedEvent, { code }: Refusal, history: History): boolean {
  const { stream, association, data, recordedAt, metadata } = event;
  if (code === 'OWN_MATTER')
    return metadata.command !== undefined && commandsOnceOpenToOwnMatter.includes(metadata.command);
  // Whoever corrected a round's receipt after an approved invoice could bill it too.
  if (code === 'SAME_PERSON' && metadata.command === 'BillRound')
    return wasRecountedBy(history.at(stream).state, metadata.actor);
  if (code !== 'NOT_PERMITTED' || parseStreamId(stream).category !== 'enterprise') return false;
  // The coordinator of a cluster had a say about its members.
  const { clusterId = data['clusterId'] as string } = history.at(stream).state as { readonly clusterId?: string };
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  const coordinates = (place: string[]) => holdsRole(grants, metadata.actor, ['COORDINATOR'], recordedAt, place);
  // The actor coordinated this cluster, and not the whole association.
  return coordinates([clusterId]) && !coordinates([]);
}
