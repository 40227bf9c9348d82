// Translates events into facts, which the indicators are computed from. Most events in the folder `parties` have none.
import { NamedError, type Fact, type RecordedEvent, type NewFact } from '@jointly/kernel';
import type { PaperEvent } from '../authority/unconfirmed-commands';
import type { AssociationState } from '../parties/association/state';
import type { AuditPermitEvent, AuditPermitState } from '../parties/audit-permit/state';
import type { ClusterEvent, ClusterState } from '../programme/state';
import { enterpriseFacts } from '../parties/enterprise/facts';
import { noFacts, type FactTable } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import type { AssociationEvent } from '../parties/association/events';
import type { IdentityEvent } from '../parties/identity/events';
import type { MessageEvent } from '../parties/messages/events';
import type { NetworkEvent } from '../parties/network/events';
import type { PersonEvent } from '../parties/person/events';
import type { SignInEvent } from '../parties/sign-in/events';
import { forJoinEvents } from '../parties/duplicates/state';
import { kinds } from './kinds';
import type { IdentityState } from '../parties/identity/state';
import type { LegalIdentityEvent, LegalIdentityState } from '../parties/legal-identity/state';
import type { MessagesState } from '../parties/messages/state';
import type { NetworkState } from '../parties/network/state';
import type { PersonState } from '../parties/person/state';
import type { PlatformEvent, PlatformState } from '../parties/platform/state';
import type { SignInState } from '../parties/sign-in/state';
import type { SupplierEvent, SupplierState } from '../parties/supplier/state';
import { changeFolds } from '../framework/proposed-changes';
import { mapValues } from 'es-toolkit';

const platformFacts: FactTable<PlatformState, PlatformEvent> = { OperatorAppointed: noFacts };

const associationFacts: FactTable<AssociationState, AssociationEvent> = {
  AssociationFounded: noFacts,
  TitleCorrected: noFacts,
  RulesChanged: noFacts,
  RulesProposed: noFacts,
  LanguageChanged: noFacts,
  RoleGranted: noFacts,
  RoleConfirmed: noFacts,
  PaymentAccountProposed: noFacts,
  PaymentAccountConfirmed: noFacts,
  PaymentAccountRejected: noFacts,
  RoleRevoked: noFacts,
};

const clusterFacts: FactTable<ClusterState, ClusterEvent> = {
  ClusterCreated: noFacts,
  TitleCorrected: noFacts,
  ClusterStageChanged: noFacts,
  ClusterStageProposed: noFacts,
  ClusterStageRejected: noFacts,
  ClusterStudied: noFacts,
  ClusterPlanAdopted: noFacts,
  ClusterFigureReported: noFacts,
  ClusterFigureVoided: noFacts,
  ClusterReadinessStated: noFacts,
  ClusterReadinessWithdrawn: noFacts,
  ClusterReadinessLapsed: noFacts,
  ClusterDutyAgreed: noFacts,
  ClusterDutySettled: noFacts,
  ClusterBodySeated: noFacts,
  ClusterMinutesRecorded: noFacts,
  ClusterMinutesVoided: noFacts,
  TrainingRecorded: noFacts,
  TrainingCorrected: noFacts,
  TrainingRemoved: noFacts,
  ClusterTwinned: noFacts,
  TwinningResultRecorded: noFacts,
  TwinningRecordRemoved: noFacts,
  FirmTotalsPublished: noFacts,
};

const networkFacts: FactTable<NetworkState, NetworkEvent> = {
  NetworkFormed: noFacts,
  TitleCorrected: noFacts,
  NetworkJoined: noFacts,
  NetworkLeft: noFacts,
  BranchFollowed: noFacts,
  LeaderElected: noFacts,
  NetworkConfirmed: noFacts,
  LeaderDismissed: noFacts,
};

const correctionFacts = { CorrectionProposed: noFacts, CorrectionConfirmed: noFacts, CorrectionRejected: noFacts };

const personFacts: FactTable<PersonState, PersonEvent> = {
  PersonRegistered: noFacts,
  ...forJoinEvents(noFacts),
  ...correctionFacts,
  EntryCorrected: noFacts,
  EntryErased: noFacts,
  LoginConfirmed: noFacts,
  SignedOutEverywhere: noFacts,
  SessionEnded: noFacts,
  LostPhoneReported: noFacts,
  LostPhoneConfirmed: noFacts,
  LostPhoneCancelled: noFacts,
  ContactProposed: noFacts,
  ContactConfirmed: noFacts,
  ContactRejected: noFacts,
  ContactRemoved: noFacts,
};

const identityFacts: FactTable<IdentityState, IdentityEvent> = {
  IdentityLinked: noFacts,
  IdentityReleased: noFacts,
  SignedIn: noFacts,
};

const signInFacts: FactTable<SignInState, SignInEvent> = {
  SignInSheetPrepared: noFacts,
  SignInSheetApproved: noFacts,
  SignInSheetRejected: noFacts,
  OwnSignInCodeGiven: noFacts,
};

const messageFacts: FactTable<MessagesState, MessageEvent> = {
  MessagesBegun: noFacts,
  MessageClaimed: noFacts,
  MessageSent: noFacts,
  MessageRefused: noFacts,
  MessagesChosen: noFacts,
};

const legalIdentityFacts: FactTable<LegalIdentityState, LegalIdentityEvent> = { LegalIdentityReserved: noFacts };

const supplierFacts: FactTable<SupplierState, SupplierEvent> = {
  SupplierRegistered: noFacts,
  SupplierDeactivated: noFacts,
  ...correctionFacts,
  EntryCorrected: noFacts,
  EntryErased: noFacts,
};

const auditPermitFacts: FactTable<AuditPermitState, AuditPermitEvent> = { LogInspected: noFacts };

type Translate = (stateBefore: never, event: never, stateAfter: never) => readonly NewFact[];

/**
 * A "word" is a member's commitment that was recorded from a signed paper. It has facts only once it is confirmed. The
 * event of the commitment has them.
 */
const paperFacts: FactTable<unknown, PaperEvent> = { WordRecorded: noFacts, WordTurnedDown: noFacts };

/** All event types with their translation into facts. */
export const factTable: Readonly<Record<string, Translate>> = {
  ...platformFacts,
  ...associationFacts,
  ...clusterFacts,
  ...enterpriseFacts,
  ...networkFacts,
  ...personFacts,
  ...identityFacts,
  ...signInFacts,
  ...messageFacts,
  ...legalIdentityFacts,
  ...supplierFacts,
  ...paperFacts,
  ...auditPermitFacts,
  ...(Object.assign({}, ...kinds.map(({ facts }) => facts)) as Kind['facts']),
  ...mapValues(changeFolds, () => noFacts),
  FindingAnswered: noFacts,
  ListChoicesRemembered: noFacts,
  LogRestored: noFacts,
};

/** Thrown for an event type without a translation into facts. */
export class UntranslatedEvent extends NamedError {
  constructor(type: string) {
    super(`No facts are defined for the event type ${type}.`);
  }
}

/**
 * The facts that follow from an event, given the states of its stream before and after it.
 * @throws UntranslatedEvent
 */
export function factsOf(stateBefore: unknown, event: RecordedEvent, stateAfter: unknown): readonly NewFact[] {
  const translate = factTable[event.type];
  if (!translate) throw new UntranslatedEvent(event.type);
  return translate(stateBefore as never, event as never, stateAfter as never);
}

/** The same facts as they are stored, each with its id and its event's time. */
export const factsIn = (stateBefore: unknown, event: RecordedEvent, stateAfter: unknown): Fact[] =>
  factsOf(stateBefore, event, stateAfter).map((fact, index) => {
    const { association, occurredAt, eventId } = event;
    return { id: `${eventId}.${index}`, ...fact, association, occurredAt };
  });
