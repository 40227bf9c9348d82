// Ends the sessions of a person. The log has the end of a session, but not its use or its tokens.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, described, type PersonId } from '@jointly/kernel';
import { idSchema, objectSchema, personIdSchema } from '../../framework/schemas';
import { personStream } from '../../framework/streams';
import { ownProposalsRejected } from '../../party-states/contact/state';
import type { PersonState } from '../../party-states/person/state';
import type { PersonEvent } from '../../party-states/person/events';
import { personSystemCommand } from './define';

/** The events that end all sessions of a person, and reject the contacts that were entered in them. */
export const signedOutEverywhere = (personId: PersonId, { contacts }: PersonState): PersonEvent[] => [
  { type: 'SignedOutEverywhere', data: { personId } },
  ...ownProposalsRejected(personId, contacts),
];

const sessionId = described(idSchema, 'The session, as `sessions` lists it.');
const ownSession = objectSchema({ sessionId });

/** No policy is needed: the command goes to the stream of its sender. */
export const EndSession = defineCommand<Static<typeof ownSession>, PersonState, Record<never, never>, PersonEvent>({
  type: 'EndSession',
  description:
    'A person signs out one of their browsers or apps. Its cookie or its tokens are refused from now on. One person is enough: it is their own affair.',
  stream: ({ association, actor }) => personStream(association, actor),

  input: ownSession,
  policies: [],
  decide: ({ actor: personId, data }, person) =>
    isSessionOver(person, data) ? accept() : accept({ type: 'SessionEnded', data: { personId, ...data } }),
});

export const EndCopiedSession = personSystemCommand({
  type: 'EndCopiedSession',
  description: 'The system ends a session whose refresh token was sent again after its successor had been used.',
  fields: { personId: personIdSchema, sessionId },
  decide: ({ data }, person) =>
    isSessionOver(person, data) ? accept() : accept({ type: 'SessionEnded', data: { ...data, wasCopied: true } }),
});

const isSessionOver = ({ status, endedSessions = [] }: PersonState, data: Static<typeof ownSession>): boolean =>
  status !== 'REGISTERED' || endedSessions.includes(data.sessionId);
