// What earlier releases allowed and today's rules refuse. A log does not say which release wrote it, so it must still verify.
import { associationStream, holdsRole, type ActiveAssociation, type Round } from '@jointly/domain';
import { parseStreamId, type RecordedEvent, type Refusal } from '@jointly/kernel';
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

/** Whether the refusal comes from a right that has been narrowed since. */
export function wasAllowedFormerly(event: RecordedEvent, { code }: Refusal, history: History): boolean {
  const { stream, association, data, recordedAt, metadata } = event;
  if (code === 'OWN_MATTER') return wasOpenToOwnMatter.includes(metadata.command!);
  // Whoever corrected a round's receipt after an approved invoice could bill it too.
  if (code === 'SAME_PERSON' && metadata.command === 'BillRound')
    return isRecountOf(history.at(stream).state, metadata.actor);
  // A delegate stood in where a consortium's officers could not yet confirm papers or do an inspector's work.
  const stoodIn = code === 'NOT_PERMITTED' && metadata.lookups?.['withoutThirdOfficer'] === 'DELEGATE';
  if (stoodIn && /^(purchase|asset)_\w+_consortium_/.test(parseStreamId(stream).id)) return true;
  if (code !== 'NOT_PERMITTED' || parseStreamId(stream).category !== 'enterprise') return false;
  // The coordinator of a cluster had a say about its members.
  const { clusterId = data['clusterId'] as string } = history.at(stream).state as { readonly clusterId?: string };
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  const coordinates = (place: string[]) => holdsRole(grants, metadata.actor, ['COORDINATOR'], recordedAt, place);
  // The actor coordinated this cluster, and not the whole association.
  return coordinates([clusterId]) && !coordinates([]);
}
