// Says what the approver is shown for proposals about people, enterprises, networks, clusters and rules. By default,
// these are the fields of the event. `leftOut` hides fields, `adds` and `effects` add new values, and `before` gives
// the old values. A value that is set to undefined is hidden too.
import { pick } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import type { PaperEvent } from '../authority/unconfirmed-commands';
import { presentContacts, EntryDetail, type ChangesByEvent, type Values } from '../framework/changes';
import type { Cluster, ClusterEvent } from '../programme/state';
import { isInForce } from '../party-states/association/roles';
import { flattenRuleSettings } from '../party-states/association/rules';
import type { ActiveAssociation } from '../party-states/association/state';
import { fieldOfDetail, asNamedId } from '../party-states/entry/corrections';
import type { Network } from './network/state';
import type { AssociationEvent } from '../party-states/association/events';
import type { EnterpriseEvent } from '../party-states/enterprise/events';
import type { NetworkEvent } from './network/events';
import type { PersonEvent } from '../party-states/person/events';
import { type ChangeEvent } from '../framework/proposed-changes';
import { joinInput } from '../framework/personal-input';

/** The present values of the fields that a proposal has. */
const presentValues = (proposed: Values, present: Values): Values =>
  Object.fromEntries(Object.keys(proposed).map((field) => [field, present[field]]));

/** Returns the terms of the proposed role as the person holds it at present. They are empty if it is not in force. */
function heldRole({ personId, role }: Values, { grants }: ActiveAssociation, now: Instant): Values {
  const heldGrant = grants.find((grant) => grant.personId === personId && grant.role === role && isInForce(grant, now));
  // The purpose of an audit is sealed into an earlier event, and can't be opened here.
  const { purpose: _, ...scope } = heldGrant?.scope ?? {};
  return { scope, end: heldGrant?.end, clusterIds: heldGrant?.clusterIds, actionIds: heldGrant?.actionIds };
}

const associationChanges: ChangesByEvent<AssociationEvent, ActiveAssociation> = {
  // Whoever confirms a role or a mandate also confirms where its holder's sign-in codes go.
  RoleGranted: { adds: ({ personId }) => presentContacts(personId), before: heldRole },
  RulesProposed: {
    leftOut: ['rules'],
    adds: ({ rules }) => rules,
    before: ({ rules }, association) => presentValues(rules, flattenRuleSettings(association.rules)),
  },
  PaymentAccountProposed: { before: (_, { paymentAccount }) => ({ ...paymentAccount }) },
};

const clusterChanges: ChangesByEvent<ClusterEvent, Cluster> = {
  ClusterStageProposed: {
    leftOut: ['to'],
    adds: ({ to }) => ({ stage: to }),
    before: (_, { stage }) => ({ stage }),
  },
};

/**
 * Lists the network's enterprises that were recorded from signed lists and wait for confirmation (`awaits`). One
 * confirmation covers all of them.
 */
const unconfirmedEnterprises = (_: unknown, { enterprises, awaits }: Network): Values => ({
  enterpriseIds: [...enterprises].filter((id) => awaits.has(id)).sort(),
});

const networkChanges: ChangesByEvent<NetworkEvent, Network> = {
  NetworkJoined: {
    leftOut: ['enterpriseId', 'leadership'],
    effects: (data, network) => {
      const { leadership, previous, awaits } = network;
      // The present leader gets a mandate of these enterprises. While an election waits for confirmation, the present
      // leader is still the previous one.
      const isElectionUnconfirmed = leadership && awaits.has(leadership.electionId);
      const presentLeader = isElectionUnconfirmed ? previous : leadership;
      const { electionId: _, ...terms } = presentLeader ?? {};
      return { ...unconfirmedEnterprises(data, network), leader: terms };
    },
  },
  LeaderElected: {
    leftOut: ['leadership'],
    adds: ({ leadership }) => leadership,
    effects: (data, network) => {
      // Confirming an election does not cover the lists that were recorded after it.
      const awaits = network.awaits.deleteAll(network.afterElection ?? []);
      return unconfirmedEnterprises(data, { ...network, awaits });
    },
    before: (_, { previous }) => ({ ...previous, electionId: undefined }),
  },
};

/** The fields that say what the proposer's own firm gains, in the order in which the approver reads them. */
const ownFirmGains = ['ownFirmId', 'ownFirmGain', 'clearsRecord', 'memberCount', 'accounts'] as const;

const otherChanges: ChangesByEvent<PersonEvent | EnterpriseEvent | PaperEvent | ChangeEvent, unknown> = {
  // Of a corrected entry, only a new login (`identity`) waits for confirmation, so the other fields are hidden. The
  // login is hidden too: it is stored as a hash, and the person who confirms it enters it again.
  EntryCorrected: {
    leftOut: [
      'subjectId',
      'name',
      'phone',
      'email',
      'otherPhones',
      'sex',
      'yearOfBirth',
      'village',
      'memberNumber',
      'sector',
      'institution',
      'isBuyer',
      'identity',
    ],
    adds: ({ subjectId }) => ({ personId: subjectId, hasNewLogin: true }),
  },
  ContactProposed: {
    before: ({ personId, phone }) => {
      const detail = phone === undefined ? 'email' : 'phone';
      // An `EntryDetail` stands for the present value in the person's entry, which this state does not have.
      return { [detail]: new EntryDetail(personId, detail) };
    },
  },
  CorrectionProposed: {
    leftOut: ['subjectId', 'detail', 'legalIdentity'],
    adds: ({ subjectId }) => asNamedId(subjectId),
    before: ({ subjectId, detail }) => {
      // The register has only a hash of the number that an enterprise was entered with.
      if (detail === 'REGISTRATION_NUMBER') return {};
      const field = fieldOfDetail[detail];
      return { [field]: new EntryDetail(subjectId, field) };
    },
  },
  // The contacts that somebody typed into a request to join are not in the log yet. `joinRequests` has them.
  DelegateAppointed: {
    adds: ({ personId, consent }) =>
      consent.how === 'OWN_REQUEST' ? pick(consent, ['admits', 'overrules']) : presentContacts(personId),
  },
  // This event and the next hold a whole command that waits. The fields of its input (`said`) are shown.
  ChangeProposed: {
    leftOut: ['said', 'subjectId', 'personalValues', 'accountsDigest', ...ownFirmGains],
    adds: (change) => ({
      ...pick(change, ownFirmGains),
      ...joinInput(change.said, change),
      // The proposal shows this paper beside its changes.
      ...(change.evidence && { evidence: undefined }),
      rulesVersion: undefined,
      former: undefined,
      id: undefined,
    }),
  },
  PhoneAnswerRecorded: { leftOut: ['said'], adds: ({ said }) => ({ ...said, termsVersion: undefined }) },
  WordRecorded: {
    leftOut: ['said'],
    // The version of the terms only makes sure that they have not changed since the paper was signed.
    adds: ({ said }) => ({ ...said, termsVersion: undefined }),
  },
};

export const partyChanges = { ...associationChanges, ...clusterChanges, ...networkChanges, ...otherChanges };
