// Declares the proposals about parties: the events that open and end them, and the commands that decide on them.
import type { DomainEvent, JsonObject, PersonId, RecordedEvent } from '@jointly/kernel';
import type { PaperEvent } from '../authority/unconfirmed-commands';
import { toTerms, type ProposalsOf } from '../framework/proposals';
import { partyChanges } from './changes';
import type { ClusterEvent } from '../programme/state';
import { determineContactKind, type Contact } from '../party-states/contact/state';
import { joinProposalId } from './duplicates/kind';
import { correctedDetails, asNamedId } from '../party-states/entry/corrections';
import type { AssociationEvent } from '../party-states/association/events';
import type { EnterpriseEvent } from '../party-states/enterprise/events';
import { needsConfirmation } from '../party-states/enterprise/state';
import type { NetworkEvent } from './network/events';
import type { PersonEvent } from '../party-states/person/events';
import { type ChangeEvent } from '../framework/proposed-changes';
import { describeProposedChange, describeRecordedPaper } from './waiting-commands';

type PartyEvent =
  | AssociationEvent
  | ClusterEvent
  | PersonEvent
  | EnterpriseEvent
  | NetworkEvent
  | PaperEvent
  | ChangeEvent;

const roleProposalId = ({ personId, role }: { readonly personId: string; readonly role: string }): string =>
  `${personId}-${role}`;

const loginProposalId = (personId: string): string => `${personId}-login`;

const contactProposalId = ({ personId, contact }: { readonly personId: string; readonly contact: Contact }): string =>
  `${personId}-${contact.toLowerCase()}`;

const correctionProposalId = ({ subjectId, detail }: { readonly subjectId: string; readonly detail: string }): string =>
  `${subjectId}-correct-${detail.toLowerCase()}`;

// An association has at most one proposed account and one proposal of rules. A new one replaces the previous one.
const accountProposalId = (): string => 'paymentAccount';
const rulesProposalId = (): string => 'rules';
const stageProposalId = ({ clusterId }: { readonly clusterId: string }): string => `${clusterId}-stage`;

/**
 * The proposals about parties, such as roles, stages of clusters, corrected logins and new telephone numbers. `opened`
 * describes the proposal that an event opens, if any. `approved`, `lapsed` and `rejected` give the ids of the proposals
 * that an event ends: as a function of the event's data, or as the name of the field with the id. `changes` (by event)
 * and `changesOfPapers` (by command) say what the approver is shown.
 */
export const partyProposals: ProposalsOf<PartyEvent> = {
  opened: {
    EntryCorrected: ({ subjectId, identity }) => {
      if (identity === undefined) return undefined;
      const personId = subjectId as PersonId;
      const decisionCommands = { approve: 'ConfirmLogin', reject: 'RejectLogin', data: { personId } };
      return { id: loginProposalId(personId), kind: 'LOGIN', personId, ...decisionCommands };
    },
    ContactProposed: (data) => {
      const { personId, contactId } = data;
      const contact = determineContactKind(data);
      return {
        id: contactProposalId({ personId, contact }),
        kind: 'CONTACT',
        personId,
        approve: 'ConfirmContact',
        reject: 'RejectContact',
        data: { personId, contact, contactId },
      };
    },
    CorrectionProposed: ({ subjectId, detail, correctionId }) => ({
      id: correctionProposalId({ subjectId, detail }),
      kind: 'CORRECTION',
      ...asNamedId(subjectId),
      approve: 'ConfirmCorrection',
      reject: 'RejectCorrection',
      data: { subjectId, detail, correctionId },
    }),
    RoleGranted: ({ awaitsConfirmation, personId, role, end, clusterIds, actionIds, predecessorId }) =>
      awaitsConfirmation && {
        id: roleProposalId({ personId, role }),
        kind: 'ROLE',
        personId,
        terms: toTerms({ role, end, clusterIds, actionIds, predecessorId }),
        approve: 'ConfirmRole',
        reject: 'RevokeRole',
        // With `onlyProposed`, a rejection does not revoke the same role if the person holds it already.
        data: { personId, role, onlyProposed: true },
      },
    PaymentAccountProposed: ({ paymentAccountId: id, ...account }) => ({
      id: accountProposalId(),
      kind: 'PAYMENT_ACCOUNT',
      subjectId: id,
      terms: toTerms(account),
      approve: 'ConfirmPaymentAccount',
      reject: 'RejectPaymentAccount',
      data: { paymentAccountId: id },
    }),
    RulesProposed: ({ rules, ...change }) => ({
      id: rulesProposalId(),
      kind: 'RULES',
      terms: toTerms(rules),
      approve: 'ConfirmRules',
      reject: 'RejectRules',
      data: change,
    }),
    ClusterStageProposed: ({ clusterId, stageId, to }) => ({
      id: stageProposalId({ clusterId }),
      kind: 'STAGE',
      subjectId: clusterId,
      terms: toTerms({ stage: to }),
      approve: 'ConfirmClusterStage',
      reject: 'RejectClusterStage',
      data: { clusterId, stageId },
    }),
    NetworkJoined: ({ consent, networkId }) => {
      const isFromSignedList = consent.how === 'RECORDED_ON_BEHALF';
      if (!isFromSignedList) return undefined;
      return {
        id: networkId,
        kind: 'NETWORK',
        networkId,
        approve: 'ConfirmNetwork',
        reject: 'RejectNetworkLists',
        data: { networkId },
      };
    },
    LeaderElected: ({ networkId, personId, leadership: { electionId: id, scopes, most, end } }) => ({
      id,
      kind: 'NETWORK',
      networkId,
      personId,
      terms: toTerms({ scopes, most, end }),
      approve: 'ConfirmNetwork',
      reject: 'DismissLeader',
      data: { networkId, personId, electionId: id },
    }),
    DelegateAppointed: ({ consent, mandateId: id, enterpriseId, personId, scopes, start, end }) => {
      if (!needsConfirmation(consent)) return undefined;
      const isRequest = consent.how === 'OWN_REQUEST';
      return {
        id,
        kind: isRequest ? 'JOIN_REQUEST' : 'MANDATE',
        enterpriseId,
        personId,
        terms: toTerms({ scopes, start, end }),
        approve: isRequest ? 'ConfirmRequestedMandate' : 'ConfirmMandate',
        reject: 'EndMandate',
        data: { enterpriseId, mandateId: id, personId },
      };
    },
    ChangeProposed: describeProposedChange,
    WordRecorded: describeRecordedPaper,
    PhoneAnswerRecorded: (data, event) => ({ ...describeRecordedPaper(data, event), kind: 'PHONE_ORDER' }),
  },
  changes: partyChanges,
  changesOfPapers: {
    CorrectCluster: { before: (_, { clusterId }: { readonly clusterId: string }) => ({ clusterId }) },
    ReclassifyEnterprise: {
      before: (said, { clusterId, kind }: { readonly clusterId: string; readonly kind: string }) => ({
        clusterId,
        ...('kind' in said && { kind }),
      }),
    },
  },
  approved: {
    RoleConfirmed: roleProposalId,
    CorrectionConfirmed: correctionProposalId,
    RulesChanged: ({ confirmed }) => (confirmed ? rulesProposalId() : undefined),
    ClusterStageChanged: ({ clusterId, stageId }) => stageId && stageProposalId({ clusterId }),
    PaymentAccountConfirmed: accountProposalId,
    LoginConfirmed: ({ personId }) => loginProposalId(personId),
    // A contact without `contactId` was confirmed with the person's role or mandate, not by a proposal.
    ContactConfirmed: (data) => (data.contactId === undefined ? undefined : contactProposalId(data)),
    // This ends the proposal of the signed lists, unless some enterprises still wait (`othersWait`). If it confirms a
    // leader, it also ends the proposal of the election.
    NetworkConfirmed: ({ networkId, leadership, othersWait }) => [
      ...(othersWait ? [] : [networkId]),
      ...(leadership ? [leadership.electionId] : []),
    ],
    MandateConfirmed: 'mandateId',
    ChangeApproved: 'changeId',
  },
  // Any other change of the rules or the stage ends the proposal.
  lapsed: {
    MandateEnded: ({ mandateId, isLapsed }) => (isLapsed ? mandateId : undefined),
    WordTurnedDown: ({ wordId, isLapsed }) => isLapsed && wordId,
    RulesChanged: rulesProposalId,
    ClusterStageChanged: stageProposalId,
    NetworkLeft: ({ networkId, nothingToConfirm }) => (nothingToConfirm ? networkId : undefined),
  },
  rejected: {
    RoleRevoked: roleProposalId,
    ClusterStageRejected: stageProposalId,
    PaymentAccountRejected: accountProposalId,
    LeaderDismissed: 'electionId',
    NetworkListsRejected: ({ networkId, othersWait }) => (othersWait ? undefined : networkId),
    LoginRejected: ({ personId }) => loginProposalId(personId),
    MandateEnded: ({ mandateId, isLapsed }) => (isLapsed ? undefined : mandateId),
    WordTurnedDown: ({ wordId, isLapsed }) => (isLapsed ? undefined : wordId),
    ChangeRejected: 'changeId',
    CorrectionRejected: correctionProposalId,
    ContactRejected: contactProposalId,
    ContactRemoved: contactProposalId,
    EntryErased: ({ subjectId: personId }) => [
      ...correctedDetails.map((detail) => correctionProposalId({ subjectId: personId, detail })),
      loginProposalId(personId),
      joinProposalId({ duplicateId: personId }),
      contactProposalId({ personId, contact: 'PHONE' }),
      contactProposalId({ personId, contact: 'EMAIL' }),
    ],
  },
};

/** If the event results from confirming a command from a signed paper, returns the id of that command's proposal. */
export function confirmedPaperCommandId({ data }: RecordedEvent<DomainEvent>): string | undefined {
  const consent = data['consent'] as JsonObject | undefined;
  return consent?.['how'] === 'CONFIRMED_ON_BEHALF' ? (consent['wordId'] as string) : undefined;
}
