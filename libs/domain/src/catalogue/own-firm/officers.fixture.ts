// Officers who act for members, and decide on what waits.
import type { EnterpriseId, PersonId } from '@jointly/kernel';
import { lookUp } from '../../framework/proposals';
import { enterpriseStream } from '../../framework/streams';
import * as cast from '../../testing';
import { allProposals } from '../catalogue';

export type AnyStory = cast.Story<string>;

export function appoint(story: AnyStory, person: PersonId, enterpriseId: EnterpriseId): void {
  story.approvesChanges = false;
  const mandate = cast.delegateAppointed(person, { enterpriseId });
  story.world.tell(enterpriseStream(cast.testAssociation, enterpriseId), mandate);
}

/** Sends the command that decides, as the mutation `decide` does. @returns the code of its refusal */
export function decides(
  { world }: AnyStory,
  { events }: cast.Answer,
  actor: PersonId,
  standsInFor?: string,
  isFor = true,
) {
  const [proposal] = events.flatMap((event) => lookUp(allProposals.opened, event) ?? []);
  if (!proposal) throw new Error('Nothing waits.');
  const data = { ...proposal.data, ...(standsInFor && { memberId: standsInFor }) };
  const { definition, input } = cast.decidingCommand(isFor ? proposal.approve : proposal.reject, { ...proposal, data });
  return world.ask(definition, input, actor).refusal?.code;
}
