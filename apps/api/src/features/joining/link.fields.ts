// An association has one invitation link, which officers post in the members' chat. Anybody who opens it can ask to
// join. This file has the query for that link, and the mutations that open and end it. It also has those with which a
// firm agrees to a request, and with which an officer dismisses unwanted ones.
import { Type, type Static } from '@sinclair/typebox';
import { joinPath } from '@jointly/console-contract';
import {
  AgreeToJoinRequest,
  EndJoinLink,
  findJoinLink,
  idSchema,
  instantSchema,
  listSchema,
  OpenJoinLink,
  refusal,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { described, idsOf } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { defineMutation } from '../../core/commands/define-mutation';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import { defineField } from '../../core/fields/define-field';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { defineQuery } from '../../core/queries/query';
import { loadLeaving, loadSignIn } from '../../core/queries/states';
import { JoinRequests } from './join-requests.service';
import { awaitsMatch, mostOpenRequests } from './request';

const linkShape = defineDocument('JoinLink', 'The link by which people ask to join the association.', {
  id: described(idSchema, 'An opaque id that never changes.'),
  path: described(Type.String(), 'What follows the server’s address in the link.'),
  expiresAt: described(instantSchema, 'When it stops working.'),
});

export const joinLink = defineField('Query', 'joinLink', {
  description: 'The link that works now. Null if there is none, and for people who can’t make one.',
  type: linkShape,
  waitsFor: [],
  async answer(viewer, _args, models) {
    const { association, clock } = models;
    const link = viewer.isCoordinatorOrTreasurer && findJoinLink(await loadSignIn(models), clock.now());
    if (!link || (await loadLeaving(models)).closed) return null;
    return {
      id: link.linkId,
      path: `${joinPath}/${association}/${models.joinLink(association, link.linkId)}`,
      expiresAt: link.expiresAt,
    };
  },
});

const returns: PayloadField[] = [{ field: 'joinLink', type: linkShape, read: (_written, ask) => ask(joinLink, {}) }];

const mayDismiss = defineQuery({
  waitsFor: [],
  answer: (viewer, _args: object) => Promise.resolve(viewer.isCoordinatorOrTreasurer),
});

const dismissalSchema = Type.Object({
  requestIds: described(listSchema(idSchema, mostOpenRequests), 'The requests, as `joinRequests` lists them.'),
});

const dismissJoinRequests = defineMutation(
  {
    type: 'DismissJoinRequests',
    description:
      'A coordinator or a treasurer dismisses requests to join that have not been passed on. Their senders are told, and can ask again. Nothing is recorded in the log. One person is enough: protection can’t wait.',
    input: dismissalSchema,
  },
  {
    inject: [JoinRequests],
    resolve: (input: Envelope & Static<typeof dismissalSchema>, { run }, requests) =>
      run(input, {}, async ({ ask, association }) => {
        if (!(await ask(mayDismiss, {})))
          throw new MalformedCommand([refusal('NOT_PERMITTED', { who: 'a coordinator or a treasurer' })]);
        const chosenIds = new Set(input.requestIds);
        const chosen = (await requests.list(association)).filter(
          (request) => awaitsMatch(request) && chosenIds.has(request.id),
        );
        await requests.change(association, new Set(idsOf(chosen)), () => ({ isDismissed: true, details: undefined }));
        return undefined;
      }),
  },
);

export const linkMutations = [
  mutation(OpenJoinLink, { returns }),
  mutation(EndJoinLink),
  mutation(AgreeToJoinRequest),
  dismissJoinRequests,
];
