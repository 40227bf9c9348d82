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
import { openingUnderPermit } from './permit';
import { Viewer } from './viewer';

/** A person who reads, and whether they take part in the association now. */
export interface Reader {
  readonly viewer: Viewer;
  readonly takesPart: boolean;
  /** Whether a permit is their only reason to be here. */
  readonly isOnlyAuditor: boolean;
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
  if (state.status !== 'REGISTERED') return { viewer, takesPart: false, isOnlyAuditor: false };
  if (await hasPart(viewer, models, load)) return { viewer, takesPart: true, isOnlyAuditor: false };
  const isAuditor = viewer.roles.includes('AUDITOR');
  return { viewer, takesPart: isAuditor, isOnlyAuditor: isAuditor };
}

/** Whether they have a role other than auditor, a mandate, an office in a consortium, or the custody of an asset. */
async function hasPart(viewer: Viewer, models: ReadModels, load: Load): Promise<boolean> {
  const { association, person, roles } = viewer;
  if (roles.some((role) => role !== 'AUDITOR') || (await viewer.ownEnterprises(models.directory)).length > 0)
    return true;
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
