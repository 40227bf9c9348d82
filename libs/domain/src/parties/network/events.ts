// The events of a network of enterprises.
import type { Static } from '@sinclair/typebox';
import { defineEvent, optional, described, type EventOf } from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../parts/evidence';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  objectSchema,
  optionalFlag,
  personIdSchema,
} from '../../framework/schemas';
import type { TitleEvent } from '../../party-states/entry/events';
import { mandateScopesSchema } from '../../party-states/enterprise/events';

/** The most enterprises that one leader can act for, since a change of the leader lists all of them in one event. */
export const maxEnterprisesOfLeader = 500;
const enterpriseIds = listSchema(enterpriseIdSchema, maxEnterprisesOfLeader);

/** What a leader may do for the enterprises of the network. */
export const leadershipFields = {
  personId: described(personIdSchema, 'The person whom the network’s enterprises elected.'),
  scopes: described(mandateScopesSchema, 'What the leader may do for the network’s enterprises.'),
  most: optional(
    amountSchema,
    'The largest amount that the leader can commit an enterprise to at once. Absent for no limit.',
  ),
  end: described(instantSchema, 'When the leader’s term ends.'),
};
const leadershipSchema = objectSchema({ electionId: idSchema, start: instantSchema, ...leadershipFields });
export type Leadership = Static<typeof leadershipSchema>;

/** The larger network that this network belongs to. A process reads this id, and passes the change on to it. */
const parentId = optional(idSchema);

export const NetworkFormed = defineEvent(
  'NetworkFormed',
  'A coordinator entered a network of enterprises or of other networks.',
  { networkId: idSchema, name: nameSchema, parentId },
);

export const NetworkJoined = defineEvent(
  'NetworkJoined',
  'An enterprise joined a network, whose leader gets a mandate of the enterprise. A signed list takes effect once another person has confirmed it.',
  {
    networkId: idSchema,
    enterpriseId: enterpriseIdSchema,
    consent: consentSchema,
    leadership: optional(leadershipSchema),
    parentId,
  },
);

export const NetworkLeft = defineEvent(
  'NetworkLeft',
  'An enterprise left a network. What its leader did for it stays valid.',
  {
    networkId: idSchema,
    enterpriseId: enterpriseIdSchema,
    consent: consentSchema,
    /** The election of the network's leader, whose mandate of this enterprise ends. */
    electionId: optional(idSchema),
    nothingToConfirm: optionalFlag('Set if it was the last enterprise whose signed list waited for confirmation.'),
    parentId,
  },
);

export const NetworkListsRejected = defineEvent(
  'NetworkListsRejected',
  'What was recorded from signed lists was rejected or withdrawn. These enterprises never were in the network.',
  {
    networkId: idSchema,
    enterpriseIds,
    othersWait: optionalFlag('Set if lists that other people recorded still wait for confirmation.'),
    parentId,
  },
);

export const LeaderElected = defineEvent(
  'LeaderElected',
  'A network elected a leader, with scopes, a maximum amount and an end date. This takes effect once another person has confirmed it.',
  {
    networkId: idSchema,
    leadership: leadershipSchema,
    personId: personIdSchema,
    evidence: evidenceAbout('personId'),
  },
);

export const NetworkConfirmed = defineEvent(
  'NetworkConfirmed',
  'Another person confirmed signed lists: the enterprises of a network, or whom it elected. The leader now has a mandate of these enterprises.',
  {
    networkId: idSchema,
    leadership: optional(leadershipSchema),
    enterpriseIds,
    othersWait: optionalFlag('Set if other enterprises still wait, whose signed lists this person recorded.'),
    parentId,
  },
);

export const LeaderDismissed = defineEvent(
  'LeaderDismissed',
  'A network’s leader ceased to lead it before the end of the term, or an election was rejected.',
  { networkId: idSchema, electionId: idSchema, enterpriseIds, parentId },
);

export const BranchFollowed = defineEvent(
  'BranchFollowed',
  'A larger network learned who is in one of its networks and who leads it. Its own leader acts for these enterprises as far as theirs can.',
  {
    networkId: idSchema,
    branchId: idSchema,
    parentId,
    enterpriseIds,
    own: optional(leadershipSchema, 'The leader of the smaller network.'),
    leadership: optional(leadershipSchema, 'What the leader of the larger network may do for these enterprises.'),
    ended: optional(objectSchema({ electionId: idSchema, enterpriseIds }), 'Earlier mandates that end.'),
  },
);

export type NetworkEvent = EventOf<typeof import('./events')> | TitleEvent;
