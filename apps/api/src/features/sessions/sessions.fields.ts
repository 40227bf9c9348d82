// A person lists their sessions.
import { Type } from '@sinclair/typebox';
import { idSchema, instantSchema, listAddedFrom } from '@jointly/domain';
import { described, enumSchema, nullable } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { idleUntil, Sessions } from './sessions.service';
import { viewerIdentity } from './viewer.queries';

const kindSchema = enumSchema('SessionKind', 'What a person is signed in to.', {
  BROWSER: 'The pages of this server, with a cookie.',
  APP: 'An app, with an access token and a refresh token.',
});

const sessionShape = defineDocument('Session', 'A browser or an app in which a person has signed in with a code.', {
  id: described(idSchema, 'What `endSession` takes.'),
  kind: described(kindSchema, 'Whether the code was entered on the pages or in an app.'),
  appName: nullable(
    Type.String(),
    'The `client_id` that the app sent, unchecked. Null for the pages, or if it sent none.',
  ),
  browser: nullable(Type.String(), 'Such as "Chrome", from `User-Agent` at the sign-in. Null if it is not recognised.'),
  system: nullable(Type.String(), 'Such as "Android", from `User-Agent` at the sign-in. Null if it is not recognised.'),
  startedAt: described(instantSchema, 'When the code was entered.'),
  lastUsedAt: described(instantSchema, 'The last refresh of an app. For the pages it is updated once a day.'),
  expiresAt: described(instantSchema, 'When it ends unless it is used again: 180 days after `lastUsedAt`.'),
  isCurrent: described(Type.Boolean(), 'Whether this request came from it.'),
  endsWith: described(
    Type.Array(idSchema),
    'The sessions that were added from it, or from one of those. They end too if it is ended from elsewhere.',
  ),
});

export const sessions = defineField('Query', 'sessions', {
  description:
    'The browsers and apps in which the viewer is signed in to this association, the one used last first; 100 at most. Tokens from an operator or an identity provider are no sessions.',
  type: [sessionShape],
  cost: 100,
  inject: [Sessions],
  async resolve(_args, { ask }, sessionsService): Promise<object[]> {
    const { sessionId, state, ...owner } = await ask(viewerIdentity, {});
    const activeSessions = await sessionsService.of(owner);
    return activeSessions.map((session) => ({
      ...session,
      startedAt: session.since,
      lastUsedAt: session.usedAt,
      expiresAt: idleUntil(session.usedAt),
      isCurrent: session.id === sessionId,
      endsWith: listAddedFrom(state, session.id),
    }));
  },
});
