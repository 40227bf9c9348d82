import 'reflect-metadata';
import '../../../../apps/api/src/app.module';
import { allCommands, whoMayAsk } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { parseStreamId, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { isOffered } from '../../../../apps/api/src/core/commands/register-commands';
import { fieldName } from '../../../../apps/api/src/core/graphql/types/field-name';
import { Viewer } from '../../../../apps/api/src/core/rights/viewer';
import { kinds } from '../../../../apps/api/src/features/joint-actions/kinds';
import { listViewerActions } from '../../../../apps/api/src/features/joint-actions/viewer-actions.fields';
import { FoldedModels } from '../folded-models';
import type { Deed } from '../play';
import { requireThat, type Law } from './law';

const membersCommands = new Set(
  allCommands.filter((command) => whoMayAsk(command) === 'delegate').map(({ type }) => type),
);

export const wasOffered: Law = {
  title: 'Law 13, what is accepted was offered',
  async check({ play }) {
    const deeds = play.story.filter((line) => typeof line !== 'string');
    const deedsByEvent = new Map(deeds.map((deed) => [deed.firstEvent, deed]));
    const models = new FoldedModels();
    const faults: string[] = [];
    for (const event of play.world.log) {
      const deed = deedsByEvent.get(event);
      if (deed && isOffered(deed.type) && isOnJointAction(event))
        faults.push(...(await listFaults(deed, parseStreamId(event.stream).id, models.at(deed.at))));
      models.add(event);
    }
    requireThat(faults.length === 0, faults.join('\n'));
  },
};

/** The first event of a kind's own stream opens the joint action, so nothing could be offered before it. */
function isOnJointAction({ stream, revision }: RecordedEvent): boolean {
  const { category } = parseStreamId(stream);
  return kinds().some(({ targets }) =>
    targets.slice(revision === 0 ? 1 : 0).some(({ aggregate }) => aggregate.category === category),
  );
}

async function listFaults({ type, actor, data }: Deed, id: string, models: ReadModels): Promise<string[]> {
  // A deed with a time of its own has that time after its input.
  const [input] = [data].flat() as [Record<string, string | undefined>];
  const mutation = fieldName(type);
  const findAction = async (viewer: Viewer, enterpriseId: string | null) => {
    const actions = await listViewerActions(viewer, { id, enterpriseId }, models, [mutation]);
    return actions.find(({ command }) => command === mutation);
  };
  const sender = await Viewer.of(actor, models);
  const member = input['enterpriseId'] ?? input['partyId'] ?? null;
  // Officers must find their own commands without naming a member.
  const isForMember = member && (membersCommands.has(type) || (await sender.actsFor(member)));
  const action = await findAction(sender, isForMember ? member : null);
  if (!action) return [`${mutation} was not listed for ${actor}.`];
  const hasLiftedRefusal = action.dependsOn.some((field) => input[field] !== undefined);
  if (action.refusal && !hasLiftedRefusal) return [`${mutation} was listed with ${action.refusal.code} for ${actor}.`];
  const strangersAction = await findAction(await Viewer.of('person_stranger' as PersonId, models), member);
  return strangersAction?.refusal === null ? [`${mutation} was offered to a stranger.`] : [];
}
