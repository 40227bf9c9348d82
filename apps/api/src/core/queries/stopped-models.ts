// Decides who gets the last good state of a read model that has stopped.
import type { Position } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import type { AcceptsGap, AnyProjection } from '@jointly/projections';
import type { RequestContext } from '../graphql/context';

/**
 * A query gets that state, and its answer says so. A page always shows this notice, but a program may not look for it.
 * So a program is refused if the state lacks its own write, or may be older than what it has read before.
 */
export function acceptingGaps(context: RequestContext, atLeast: Position = 0n): AcceptsGap {
  return (projection, stop) => {
    const isTooOld = stop && (stop.wasBeingPrepared || BigInt(stop.position) <= atLeast);
    if (!context.incomplete || (isTooOld && !context.isPage)) return false;
    context.incomplete.add(projection);
    return true;
  };
}

/**
 * Waits until these read models have all of the log, as is needed to decide what somebody may see.
 * @throws ProjectionBehind, ProjectionFaulted
 */
export async function requireLatest(needed: readonly Pick<AnyProjection, 'name'>[], models: ReadModels): Promise<void> {
  const names = needed.map(({ name }) => name);
  await models.status.waitFor(names, await models.head(), 2_000);
  for (const name of names) models.status.requireWhole(name, models.association);
}
