// Decides whether a person takes part in an association now. Only then do they read its data.
import {
  consortiumStream,
  officeIn,
  personStream,
  sharedAssetStream,
  type ConsortiumState,
  type PersonState,
  type SharedAssetState,
} from '@jointly/domain';
import { consortia, directory, sharedAssets } from '@jointly/read-models';
import type { Load, ReadModels } from '@jointly/installation';
import type { AssociationPerson } from '../auth/viewers.service';
import { filterAsync } from '../queries/filter-async';
import { findLeaving, limitOfAuditor, limitOfFormer, type Limit } from './limit';
import { openingUnderPermit } from './permit';
import { Viewer } from './viewer';

/** A person who reads, and whether they take part in the association now. */
export interface Reader {
  readonly viewer: Viewer;
  readonly takesPart: boolean;
  /** Set if a permit, or a mandate of a former member, is their only reason to be here. */
  readonly limit?: Limit;
}

/** `signInBy` is the person who recorded their login or handed out the code for it. */
type Who = Pick<AssociationPerson, 'association' | 'person'> &
  Partial<AssociationPerson> & { readonly ignoresPermit?: boolean };

const maxWaitMs = 2_000;

/**
 * The person with their rights in the association.
 * @throws Fault ASSOCIATION_UNKNOWN for the installation itself, whose operators belong to no association
 */
export async function loadReader(who: Who, models: ReadModels): Promise<Reader> {
  const known = await loadReaderNow(who, models);
  if (known.takesPart) return known;
  // A new mandate, office or custody may not be in the read models yet.
  const searched = [directory, consortia, sharedAssets].map(({ name }) => name);
  await models.status.waitFor(searched, await models.head(), maxWaitMs);
  return loadReaderNow(who, models);
}

async function loadReaderNow(who: Who, models: ReadModels): Promise<Reader> {
  const { association, person, signInBy, sessionId, asOf, ignoresPermit } = who;
  const load: Load = (stream) => models.load(stream, asOf);
  const viewer = await Viewer.of(association, person, load, models.clock, {
    signInBy,
    sessionId,
    ignoresPermit,
    opens: openingUnderPermit(models),
  });
  const { state } = await load<PersonState>(personStream(association, person));
  return state.status === 'REGISTERED' ? findPart(viewer, { ...models, load }) : { viewer, takesPart: false };
}

/** How far a registered person takes part in the association. */
export async function findPart(viewer: Viewer, models: ReadModels): Promise<Reader> {
  const inFull = { viewer, takesPart: true };
  if (viewer.roles.some((role) => role !== 'AUDITOR')) return inFull;
  const own = await viewer.ownEnterprises(models.directory);
  const leftAt = own.length > 0 && (await findLeaving(own, models));
  if (leftAt === undefined || (await keepsSomething(viewer, models))) return inFull;
  if (leftAt) return { ...inFull, limit: limitOfFormer(viewer, own, leftAt, models) };
  return viewer.roles.includes('AUDITOR') ? { ...inFull, limit: limitOfAuditor(viewer) } : { viewer, takesPart: false };
}

/** Whether they have an office in a consortium, or the custody of an asset. */
async function keepsSomething({ association, person }: Viewer, models: ReadModels): Promise<boolean> {
  const { load } = models;
  // Both are found in a read model and then confirmed by the log.
  const [offices, assets] = await Promise.all([
    filterAsync(await models.consortia.naming(person), async ({ id }) =>
      officeIn(await load<ConsortiumState>(consortiumStream(association, id)), person),
    ),
    filterAsync(await models.sharedAssets.naming(person), async ({ id }) => {
      const { state: asset } = await load<SharedAssetState>(sharedAssetStream(association, id));
      return asset.status === 'SHARED' && asset.custodians.has(person);
    }),
  ]);
  return offices.length + assets.length > 0;
}
