// The offices that a person holds in consortia.
import {
  associationBook,
  bookOf,
  consortiumStream,
  officeIn,
  type ConsortiumState,
  type Office,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { flatMapAsync } from 'es-toolkit';
import type { Viewer } from './viewer';

interface HeldOffice {
  readonly consortiumId: string;
  readonly office: Office;
  /** Only a registered consortium that has not ended does business. */
  readonly doesBusiness: boolean;
}

/** Loads the viewer's offices, once for each request. They are found in a read model and then confirmed by the log. */
export const loadHeldOffices = (viewer: Viewer, models: ReadModels): Promise<HeldOffice[]> =>
  viewer.once(loadHeldOffices, '', async () =>
    flatMapAsync(await models.consortia.naming(viewer.person), async ({ id }) => {
      const { state } = await models.load<ConsortiumState>(consortiumStream(viewer.association, id));
      const office = officeIn({ state }, viewer.person);
      if (!office || state.status === 'ABSENT') return [];
      const doesBusiness = state.enterpriseId !== undefined && state.status !== 'DISSOLVED';
      return [{ consortiumId: id, office, doesBusiness }];
    }),
  );

/** The viewer with the rights of their office, if the joint action is in a consortium's book. */
export const withOfficeIn = async (viewer: Viewer, actionId: string): Promise<Viewer> =>
  bookOf(actionId) === associationBook ? viewer : viewer.within(actionId);

/** The viewer's offices in consortia that do business. */
export const loadBusinessOffices = async (viewer: Viewer, models: ReadModels): Promise<Office[]> =>
  (await loadHeldOffices(viewer, models)).flatMap(({ office, doesBusiness }) => (doesBusiness ? [office] : []));

/**
 * Whether the viewer has a role that allows more than reading, or an office in any consortium. Use this only to skip
 * needless work, and never to decide what the viewer may see.
 */
export const hasRoleOrOfficeAnywhere = async (viewer: Viewer, models: ReadModels): Promise<boolean> =>
  viewer.hasOfficeAnywhere || (await loadHeldOffices(viewer, models)).length > 0;

/** Returns a function that tells by its id whether a joint action can have a task for the viewer as an officer. */
export async function reachOfOffices(viewer: Viewer, models: ReadModels): Promise<(actionId: string) => boolean> {
  if (viewer.hasOfficeAnywhere) return () => true;
  const offices = await loadHeldOffices(viewer, models);
  return (actionId) => offices.some(({ consortiumId }) => consortiumId === bookOf(actionId));
}
