// What a browser needs to subscribe to notifications, and which of a person's devices get them.
import { Type } from '@sinclair/typebox';
import { idSchema } from '@jointly/domain';
import { described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { viewerIdentity } from '../sessions/viewer.queries';
import { Devices } from './devices.service';

const offerShape = defineDocument('PushOffer', 'What a browser needs for `subscribeToPush`.', {
  publicKey: described(Type.String(), 'The `applicationServerKey` for `pushManager.subscribe`, in base64url.'),
  sessionId: described(idSchema, 'The session to which the subscription would belong. A new session subscribes again.'),
});

export const pushOffer = defineField('Query', 'pushOffer', {
  description: 'Null if this installation sends no notifications, or if the request comes from no session.',
  type: offerShape,
  inject: [Devices],
  async resolve(_args, { ask }, devices) {
    const { sessionId } = await ask(viewerIdentity, {});
    return sessionId && devices.isPushOn ? { publicKey: devices.sender.publicKey, sessionId } : null;
  },
});

const subscriptionShape = defineDocument('PushSubscription', 'A browser that gets notifications.', {
  sessionId: described(idSchema, 'Its session, as `sessions` lists it.'),
  isFailing: described(Type.Boolean(), 'Whether its push service has not taken the newest notification.'),
});

export const pushSubscriptions = defineField('Query', 'pushSubscriptions', {
  description: 'The viewer’s sessions that get notifications; 10 at most.',
  type: [subscriptionShape],
  cost: 1_000,
  inject: [Devices],
  async resolve(_args, { ask }, devices) {
    const { association, person } = await ask(viewerIdentity, {});
    const own = (await devices.listServed(association)).filter((device) => device.person === person);
    return own.map(({ session, failures }) => ({ sessionId: session.id, isFailing: Boolean(failures) }));
  },
});
