// Translates events into facts, which the indicators are computed from. Most events in the folder `parties` have none.
import { NamedError, type Fact, type RecordedEvent, type NewFact, type ResultFact } from '@jointly/kernel';
import type { PaperEvent } from '../authority/unconfirmed-commands';
import type { AuditPermitEvent } from '../parties/audit-permit/state';
import type { ClusterEvent } from '../programme/state';
import { enterpriseFacts } from '../parties/enterprise/facts';
import { noFacts, withoutFacts, type FactTable } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import type { AssociationEvent } from '../party-states/association/events';
import type { IdentityEvent } from '../parties/identity/events';
import type { MessageEvent } from '../parties/messages/events';
import type { NetworkEvent } from '../parties/network/events';
import type { PersonEvent } from '../party-states/person/events';
import type { SignInEvent } from '../parties/sign-in/events';
import { forJoinEvents } from '../party-states/duplicates/state';
import { kinds } from './kinds';
import type { LegalIdentityEvent } from '../party-states/legal-identity/state';
import type { PlatformEvent } from '../party-states/platform/state';
import type { SupplierEvent } from '../party-states/supplier/state';
import { changeFolds } from '../framework/proposed-changes';
import { mapValues } from 'es-toolkit';

type RegisterEvent =
  | PlatformEvent
  | AssociationEvent
  | ClusterEvent
  | NetworkEvent
  | PersonEvent
  | IdentityEvent
  | SignInEvent
  | MessageEvent
  | LegalIdentityEvent
  | SupplierEvent
  | AuditPermitEvent;

/** The events of all parties except enterprises. None of them has facts. */
const registerFacts: FactTable<unknown, RegisterEvent> = {
  ...forJoinEvents(noFacts),
  ...withoutFacts(
    'OperatorAppointed',
    'AssociationFounded',
    'TitleCorrected',
    'TextEdited',
    'RulesChanged',
    'RulesProposed',
    'LanguageChanged',
    'RoleGranted',
    'RoleConfirmed',
    'PaymentAccountProposed',
    'PaymentAccountConfirmed',
    'PaymentAccountRejected',
    'RoleRevoked',
    'ArchiveAllowed',
    'ArchiveTaken',
    'AssociationClosed',
    'AssociationReopened',
    'ErasureAllowed',
    'LeavingConsentWithdrawn',
    'AssociationErased',
    'ClusterCreated',
    'ClusterStageChanged',
    'ClusterStageProposed',
    'ClusterStageRejected',
    'ClusterStudied',
    'ClusterPlanAdopted',
    'ClusterFigureReported',
    'ClusterFigureVoided',
    'ClusterReadinessStated',
    'ClusterReadinessWithdrawn',
    'ClusterReadinessLapsed',
    'ClusterDutyAgreed',
    'ClusterDutySettled',
    'ClusterActivityMarked',
    'ClusterBodySeated',
    'ClusterMinutesRecorded',
    'ClusterMinutesVoided',
    'TrainingRecorded',
    'TrainingCorrected',
    'TrainingRemoved',
    'ClusterTwinned',
    'TwinningResultRecorded',
    'TwinningRecordRemoved',
    'FirmTotalsPublished',
    'NetworkFormed',
    'NetworkJoined',
    'NetworkLeft',
    'NetworkListsRejected',
    'BranchFollowed',
    'LeaderElected',
    'NetworkConfirmed',
    'LeaderDismissed',
    'CorrectionProposed',
    'CorrectionConfirmed',
    'CorrectionRejected',
    'PersonRegistered',
    'EntryCorrected',
    'EntryErased',
    'LoginConfirmed',
    'LoginRejected',
    'SignedOutEverywhere',
    'SessionEnded',
    'LostPhoneReported',
    'LostPhoneConfirmed',
    'LostPhoneCancelled',
    'ContactProposed',
    'ContactConfirmed',
    'ContactRejected',
    'ContactRemoved',
    'IdentityLinked',
    'IdentityReleased',
    'SignedIn',
    'SignInSheetPrepared',
    'SignInSheetApproved',
    'SignInSheetRejected',
    'OwnSignInCodeGiven',
    'SignInCodeFailed',
    'SignInLinkPrinted',
    'MessagesBegun',
    'MessageClaimed',
    'MessageSent',
    'MessageRefused',
    'DeliveryReportAwaited',
    'DeliveryReportRequired',
    'DeliveryReportClosed',
    'MessagesChosen',
    'LegalIdentityReserved',
    'SupplierRegistered',
    'SupplierDeactivated',
    'SupplierReactivated',
    'PartyInterestStated',
    'PartyInterestEnded',
    'LogInspected',
  ),
};

/**
 * A "word" is a member's commitment that was recorded from a signed paper. These two events have no facts. Once a
 * second person confirms the paper, the commitment gets its usual event, and the facts follow from that event.
 */
const paperFacts: FactTable<unknown, PaperEvent> = {
  WordRecorded: noFacts,
  PhoneAnswerRecorded: noFacts,
  WordTurnedDown: noFacts,
};

/** All event types with their translation into facts. */
export const factTable: Kind['facts'] = {
  ...registerFacts,
  ...enterpriseFacts,
  ...paperFacts,
  ...(Object.assign({}, ...kinds.map(({ facts }) => facts)) as Kind['facts']),
  ...mapValues(changeFolds, () => noFacts),
  ...withoutFacts('FindingAnswered', 'ListChoicesRemembered', 'LogRestored'),
};

/** Thrown for an event type without a translation into facts. */
export class UntranslatedEvent extends NamedError {
  constructor(type: string) {
    super(`No facts are defined for the event type ${type}.`);
  }
}

/**
 * The facts that follow from an event, given the states of its stream before and after it.
 * @param timeZone the association's, in which the due day of a bill ends.
 * @param reliabilityVersion absent for the present formula
 * @throws UntranslatedEvent
 */
export function translateToFacts(
  stateBefore: unknown,
  event: RecordedEvent,
  stateAfter: unknown,
  timeZone = 'UTC',
  reliabilityVersion?: number,
): readonly NewFact[] {
  const translate = factTable[event.type];
  if (!translate) throw new UntranslatedEvent(event.type);
  return translate(stateBefore as never, event as never, stateAfter as never, timeZone, reliabilityVersion);
}

/** Returns the facts of an event in the form that is stored: each with an id, the association and the event's time. */
export const translateToStoredFacts = (
  stateBefore: unknown,
  event: RecordedEvent,
  stateAfter: unknown,
  timeZone: string | undefined,
  reliabilityVersion?: number,
): Fact[] =>
  translateToFacts(stateBefore, event, stateAfter, timeZone, reliabilityVersion).map((fact, index) => {
    const { association, occurredAt, eventId } = event;
    return { id: `${eventId}.${index}`, association, occurredAt, ...fact };
  });

const resultTable = new Map(kinds.flatMap(({ results = {} }) => Object.entries(results)));

/** Returns the facts of an event for the results of joint actions: who took part, and what a bill is compared with. */
export const translateToResultFacts = (
  stateBefore: unknown,
  event: RecordedEvent,
  stateAfter: unknown,
): readonly ResultFact[] =>
  resultTable.get(event.type)?.(stateBefore as never, event as never, stateAfter as never) ?? [];
