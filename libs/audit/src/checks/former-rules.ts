// The audit applies today's rules to every command in a log. Earlier releases allowed some things that today's rules
// refuse. This file recognises those cases, so that the audit reports them as harmless and not as faults.
import {
  associationBook,
  associationStream,
  bookOf,
  consortiumStream,
  enterpriseStream,
  holdsRole,
  isDelegateOfAnother,
  type ActiveAssociation,
  type EnterpriseState,
  type Round,
} from '@jointly/domain';
import { isIdOf, parseStreamId, type JsonObject, type RecordedEvent, type Refusal } from '@jointly/kernel';
import type { History } from '../history';
import type { LoggedCommand } from './rights/logged-command';

/** Earlier releases gave these refusals in fewer cases, and their logs don't say which release wrote them. */
const widenedRefusals = `FAVOURS_OWN_FIRM OWN_PAYMENT SAME_ENTERPRISE CONFLICT_OF_INTEREST OFFICER_NEEDED ABOVE_MANDATE
  ENTERPRISE_ERASED`.split(/\s+/);

/**
 * Today's rules refuse these commands with OWN_MATTER to anybody who has an interest in the matter. Earlier releases
 * were less strict. `ConfirmRole` let people confirm their own role. The other commands refused only the people who
 * acted for the enterprise at that time, or whom the joint action had recorded as the enterprise's delegates.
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

/**
 * Whether a member's delegate stood in for an officer. Such an event has the mark `withoutThirdOfficer: 'DELEGATE'` and
 * the command's input in its metadata. The actor must really have been a delegate of the member that the input names.
 */
function wasDoneByDelegate({ association, recordedAt: now, metadata }: RecordedEvent, history: History): boolean {
  const { withoutThirdOfficer, input } = metadata.lookups ?? {};
  const { memberId } = (input ?? {}) as { readonly memberId?: string };
  if (withoutThirdOfficer !== 'DELEGATE' || memberId === undefined) return false;
  const { state } = history.at(enterpriseStream(association, memberId));
  return isDelegateOfAnother(state as EnterpriseState, { actor: metadata.actor, now });
}

/** The fields by which a command names an account. A book is a set of accounts, and each consortium has its own. */
type AccountInput = { readonly book?: string; readonly party?: { readonly id: string }; readonly partyId?: string };

/**
 * Whether the event is about the account that a consortium has in its own book. A registered consortium is an
 * enterprise too, so it can be the party of an account. The id of its book is the consortium's id.
 */
function isAboutConsortiumItself({ association, data, metadata }: RecordedEvent, history: History): boolean {
  const input = (metadata.lookups?.['input'] ?? data) as JsonObject;
  // An input names its party either as `partyId` or as `party`.
  const { book: consortiumId, party, partyId = party?.id } = input as AccountInput;
  if (consortiumId === undefined || partyId === undefined) return false;
  const consortium = history.at(consortiumStream(association, consortiumId)).state as JsonObject;
  return consortium['enterpriseId'] === partyId;
}

/**
 * Whether somebody outside a consortium acted for its officers, as earlier releases required. In those releases, its
 * officers could not confirm papers, do a checking role's work, or keep the account of the consortium itself. So a
 * member's delegate or an officer of the association did it. Only the role is waived, and no other rule.
 */
function helpedConsortiumFormerly(event: RecordedEvent, history: History): boolean {
  const { id } = parseStreamId(event.stream);
  const isActionOfConsortium = isIdOf(id, 'bulkPurchase', 'sharedAsset') && bookOf(id) !== associationBook;
  if (isActionOfConsortium) return wasDoneByDelegate(event, history);
  if (!isAboutConsortiumItself(event, history)) return false;
  return wasDoneByBookkeeper(event, history) || wasDoneByDelegate(event, history);
}

function wasDoneByBookkeeper({ association, recordedAt, metadata }: RecordedEvent, history: History): boolean {
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  return holdsRole(grants, metadata.actor, ['COORDINATOR', 'TREASURER'], recordedAt);
}

/** Whether the refusal comes from a right that has been narrowed since. */
export function wasAllowedFormerly(
  { events: [event], state, hasFormerRights }: LoggedCommand,
  { code }: Refusal,
  history: History,
): boolean {
  const { stream, metadata } = event;
  if (!hasFormerRights) return false;
  if (widenedRefusals.includes(code)) return true;
  if (code === 'DECIDED_BY_CONSORTIUM') return wasDoneByBookkeeper(event, history);
  if (code === 'OWN_MATTER')
    return metadata.command !== undefined && commandsOnceOpenToOwnMatter.includes(metadata.command);
  // In earlier releases, a person who corrected a round's receipt after an approved invoice could bill the round too.
  if (code === 'SAME_PERSON' && metadata.command === 'BillRound') return wasRecountedBy(state, metadata.actor);
  // In earlier releases, the coordinator of one cluster could send commands about the enterprises in that cluster.
  if (code === 'NOT_PERMITTED' && parseStreamId(stream).category === 'enterprise')
    return wasDoneByClusterCoordinator(event, state, history);
  return code === 'NOT_PERMITTED' && helpedConsortiumFormerly(event, history);
}

/** Whether the actor coordinated the cluster of the enterprise that the event is about, but not the association. */
function wasDoneByClusterCoordinator(event: RecordedEvent, state: unknown, history: History): boolean {
  const { association, data, recordedAt, metadata } = event;
  // If the enterprise is in no cluster yet, the cluster that the event names counts.
  const { clusterId = data['clusterId'] as string } = state as { readonly clusterId?: string };
  const { grants } = history.at(associationStream(association)).state as ActiveAssociation;
  const coordinatesCluster = holdsRole(grants, metadata.actor, ['COORDINATOR'], recordedAt, [clusterId]);
  const coordinatesAssociation = holdsRole(grants, metadata.actor, ['COORDINATOR'], recordedAt);
  return coordinatesCluster && !coordinatesAssociation;
}
