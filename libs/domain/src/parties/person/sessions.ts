// Ends the sessions of a person. The log has the end of a session and the session from which it was added, but not its
// use or its tokens.
import { Type, type Static } from '@sinclair/typebox';
import { difference } from 'es-toolkit';
import { accept, defineCommand, described, optional, recordAs, type PersonId } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';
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
const ownSession = objectSchema({
  sessionId,
  isFromElsewhere: optional(Type.Boolean(), 'Whether another session or a token asks for it.'),
});

/** The sessions that were added from this one, or from one that was added from it, unless they have ended. */
export function listAddedFrom({ addedDevices = [], endedSessions = [] }: PersonState, firstId: string): string[] {
  const reached = new Set([firstId]);
  // A device is listed after the one from which it was added.
  for (const { sessionId, fromSessionId } of addedDevices) if (reached.has(fromSessionId)) reached.add(sessionId);
  return difference([...reached], [firstId, ...endedSessions]);
}

/** No policy is needed: the command goes to the stream of its sender. */
export const EndSession = defineCommand<Static<typeof ownSession>, PersonState, Record<never, never>, PersonEvent>({
  type: 'EndSession',
  description:
    'A person signs out one of their browsers or apps. Its cookie or its tokens are refused from now on. If they do it from elsewhere, the devices that were added from it are signed out too. One person is enough: it is their own affair.',
  stream: ({ association, actor }) => personStream(association, actor),
  input: ownSession,
  foundByServer: ['isFromElsewhere'],
  policies: [],
  decide: ({ actor: personId, data }, person) => {
    const ownIds = isSessionOver(person, data) ? [] : [data.sessionId];
    const addedIds = data.isFromElsewhere ? listAddedFrom(person, data.sessionId) : [];
    const toEvent = (sessionId: string): PersonEvent => ({ type: 'SessionEnded', data: { personId, sessionId } });
    return accept(...[...ownIds, ...addedIds].map(toEvent));
  },
});

export const RecordDeviceAdded = personSystemCommand({
  type: 'RecordDeviceAdded',
  description: 'The system records that a person has signed in with a code from another of their devices.',
  fields: { personId: personIdSchema, sessionId, fromSessionId: idSchema },
  rules: [
    ({ data }, person) =>
      isSessionOver(person, { sessionId: data.fromSessionId }) ? refusal('CODE_NOT_GOOD') : undefined,
  ],
  decide: recordAs('DeviceAdded'),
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
