// A person turns notifications on and off for the device that they use, and tries them. Nothing is recorded in the log.
import { Type, type Static } from '@sinclair/typebox';
import { idSchema, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { described, inputRefusal, inputRefusals } from '@jointly/kernel';
import { findFaultOfKeys } from '@jointly/messages';
import { memberInvoices, suggestions } from '@jointly/read-models';
import { defineMutation } from '../../core/commands/define-mutation';
import { unknownId, type MutationContext } from '../../core/commands/handler';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import type { Envelope } from '../../core/graphql/types/mutation-payload';
import { openConsole } from '../../core/pages/console';
import { loadMessages } from '../../core/queries/messages';
import { defineQuery } from '../../core/queries/query';
import { requireAssociation } from '../../core/queries/states';
import { JoinRequests } from '../joining/join-requests.service';
import { toDo } from '../joint-actions/to-do.queries';
import { Devices } from './devices.service';
import { listMarks } from './due';
import { Pusher } from './pusher.service';
import { TopicSearch } from './topics';
import { hashSubjects, toPush } from './write-push';

/** Each of these mutations rewrites the association's file of devices. */
const cost = 50 * costOfMillisecond;

const refuse = (reason: ReturnType<typeof refusal>) => new MalformedCommand([reason]);

function requireSession({ holder }: MutationContext) {
  if (!holder.session) throw refuse(refusal('NOT_PERMITTED', { who: 'somebody who is signed in to the pages' }));
  return holder.session;
}

const keySchema = (description: string) => described(Type.String({ pattern: '^[\\w-]{1,100}={0,2}$' }), description);

const subscriptionSchema = Type.Object({
  endpoint: described(Type.String({ maxLength: 1_500 }), 'The `endpoint` of the browser’s `PushSubscription`.'),
  p256dh: keySchema('Its key `p256dh`, in base64url.'),
  auth: keySchema('Its key `auth`, in base64url.'),
});

/** Identifies the person's present tasks and news. A new device counts as told of them, so it gets only later ones. */
const marksOfOpenTopics = defineQuery({
  waitsFor: [...toDo.waitsFor, memberInvoices, suggestions],
  latest: true,
  isAboutViewer: () => true,
  answer: async ({ person }, { list }: Pick<JoinRequests, 'list'>, models) =>
    listMarks(await new TopicSearch(models, list).of(person), models.clock.now()),
});

export const subscribeToPush = defineMutation(
  {
    type: 'SubscribeToPush',
    description:
      'A person has notifications sent to the browser of this session, about everything that is new from now on. It replaces the session’s earlier subscription, and ends with the session. Nothing is recorded in the log. One person is enough: it is their own affair.',
    input: subscriptionSchema,
  },
  {
    cost,
    inject: [Devices, Pusher, JoinRequests],
    resolve: (input: Envelope & Static<typeof subscriptionSchema>, { run }, devices, pusher, { list }) =>
      run(input, {}, async (context) => {
        const session = requireSession(context);
        const subscription = { endpoint: input.endpoint, p256dh: input.p256dh, auth: input.auth };
        const [malformed] = inputRefusals(subscriptionSchema, subscription);
        if (malformed) throw refuse(malformed);
        if (!devices.sender.findService(subscription))
          throw refuse(inputRefusal('endpoint', 'must be at a push service that this server allows'));
        const wrongKey = findFaultOfKeys(subscription);
        if (wrongKey) throw refuse(inputRefusal(wrongKey, 'must be the key that the browser made'));
        await devices.add(session, subscription, await context.ask(marksOfOpenTopics, { list }));
        pusher.schedule.wake(context.association);
        return undefined;
      }),
  },
);

export const unsubscribeFromPush = defineMutation(
  {
    type: 'UnsubscribeFromPush',
    description:
      'A person turns off the notifications of this session. Nothing is recorded in the log. One person is enough: it is their own affair.',
    input: Type.Object({}),
  },
  {
    cost,
    inject: [Devices],
    resolve: (input: Envelope, { run }, devices) =>
      run(input, {}, async (context) => {
        const { id } = requireSession(context);
        await devices.change(context.association, (device) => (device.session.id === id ? [] : [device]));
        return undefined;
      }),
  },
);

const testNotification = defineQuery({
  waitsFor: [],
  isAboutViewer: () => true,
  async answer({ person }, _args: object, models) {
    const { id, name, locale } = await requireAssociation(models);
    const { language = locale ?? 'en' } = (await loadMessages(person, models)).choice;
    return openConsole().testNotification(language, { id, name });
  },
});

const testSchema = Type.Object({ sessionId: described(idSchema, 'The session, as `pushSubscriptions` lists it.') });

/** A test that takes longer to arrive would only puzzle the person. */
const testLifetimeSeconds = 600;

export const sendTestPush = defineMutation(
  {
    type: 'SendTestPush',
    description:
      'A person has a test notification sent to one of their devices, also at night. The answer does not wait for the push service: `pushSubscriptions` shows a failure. Nothing is recorded in the log. One person is enough: it is their own affair.',
    input: testSchema,
  },
  {
    cost,
    inject: [Devices, Pusher],
    resolve: (input: Envelope & Static<typeof testSchema>, { run }, devices, pusher) =>
      run(input, {}, async ({ association, actor, keys, ask }) => {
        const device = (await devices.listServed(association)).find(
          ({ person, session }) => person === actor && session.id === input.sessionId,
        );
        if (!device) throw unknownId('session', 'sessionId');
        const topic = hashSubjects(keys.secrets, association, ['test']);
        const push = toPush(await ask(testNotification, {}), { topic, lifetimeSeconds: testLifetimeSeconds });
        pusher.deliveries.sendTest(association, device, push);
        return undefined;
      }),
  },
);
