// Tells officers who gets push notifications, and which members get neither these nor mails or text messages. An
// officer has to inform those members in another way, such as in the group's chat.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { described, type AssociationId, type PersonId } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { forbidden } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/query';
import { readModelsOfKinds } from '../joint-actions/kinds';
import { loadAudience } from '../notices/audience';
import { mayWriteNotices, NoticeArgs } from '../notices/board.fields';
import { viewerIdentity } from '../sessions/viewer.queries';
import { Devices } from './devices.service';

/** The people with a device whose newest notification has not failed. */
const listNotified = async (devices: Devices, association: AssociationId): Promise<PersonId[]> =>
  uniq((await devices.listServed(association)).filter(({ failures }) => !failures).map(({ person }) => person));

const associationOfCoordinator = defineQuery({
  waitsFor: [directory],
  async answer(viewer) {
    if (!viewer.holds('COORDINATOR')) throw forbidden('Only coordinators can see whom notifications reach.');
    return viewer.association;
  },
});

/** @throws Fault FORBIDDEN */
export const notifiedPersonIds = defineField('Query', 'notifiedPersonIds', {
  description:
    'The people whom notifications reach. `messages` says whom mails and text messages do. Only for coordinators.',
  type: [ID],
  cost: 1_000,
  inject: [Devices],
  resolve: async (_args, { ask }, devices) => listNotified(devices, await ask(associationOfCoordinator, {})),
});

const reachShape = defineDocument('Reach', 'Which members hear from the association by themselves.', {
  notifiedCount: described(
    Type.Integer(),
    'The number of their delegates, apart from the viewer, who get notifications.',
  ),
  unreachedNames: described(
    Type.Array(Type.String()),
    'The members of which nobody gets a notification, an e-mail or a text message.',
  ),
});

const reachOfMembers = defineQuery({
  waitsFor: [directory, readModelsOfKinds()],
  async answer(viewer, { actionId, notifiedIds }: NoticeArgs & { readonly notifiedIds: PersonId[] }, models) {
    if (!(await mayWriteNotices(actionId ?? undefined, viewer, models)))
      throw forbidden('You can’t send a notice here.');
    const { members, unreachedIds } = await loadAudience(actionId ?? undefined, models);
    const notified = new Set(notifiedIds);
    const notifiedMembers = members.filter(({ delegates }) => delegates.some((person) => notified.has(person)));
    const reachedIds = new Set(notifiedMembers.map(({ id }) => id));
    const unreached = await models.directory.enterprisesById(unreachedIds.filter((id) => !reachedIds.has(id)));
    const delegates = uniq(notifiedMembers.flatMap((member) => member.delegates));
    return {
      notifiedCount: delegates.filter((person) => notified.has(person) && person !== viewer.person).length,
      unreachedNames: unreached.flatMap(({ name }) => models.name(name) ?? []),
    };
  },
});

/** @throws Fault FORBIDDEN */
export const reach = defineField('Query', 'reach', {
  description:
    'Whom all channels together reach, among all members or those who take part in a joint action. Only for those who may send them a notice.',
  type: reachShape,
  args: NoticeArgs,
  cost: 5_000,
  inject: [Devices],
  async resolve(args: NoticeArgs, { ask }, devices) {
    const { association } = await ask(viewerIdentity, {});
    return ask(reachOfMembers, {
      actionId: args.actionId ?? null,
      notifiedIds: await listNotified(devices, association),
    });
  },
});
