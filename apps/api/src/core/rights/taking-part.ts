// Decides whether a person takes part in an association now. Only then do they read its data.
import { consortia, directory, sharedAssets } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Instant } from '@jointly/kernel';
import type { AssociationPerson } from '../auth/viewers.service';
import { filterAsync } from '../queries/filter-async';
import { loadAsset, loadPerson } from '../queries/states';
import { findLeaving, limitOfAuditor, limitOfFormer, type Limit } from './limit';
import { loadHeldOffices } from './offices';
import { openingUnderPermit } from './permit';
import { Viewer } from './viewer';

/** A person who reads, and whether they take part in the association now. */
export interface Reader {
  readonly viewer: Viewer;
  readonly takesPart: boolean;
  /** Restricts the answers. It is set if the person is here only as an auditor or for a former member. */
  readonly limit?: Limit;
  /** Set for a person who is here only to audit a period that has ended. Lasting joint actions are cut off then. */
  readonly readsUntil?: Instant | undefined;
}

/** The person whose rights are loaded. `ignoresPermit` is set for subscriptions, which can't use an audit permit. */
type Identity = Pick<AssociationPerson, 'association' | 'person'> &
  Partial<AssociationPerson> & { readonly ignoresPermit?: boolean; readonly isCounting?: boolean };

const maxWaitMs = 2_000;

/**
 * The person with their rights in the association.
 * @throws Fault ASSOCIATION_UNKNOWN for the installation itself, whose operators belong to no association
 */
export async function loadReader(identity: Identity, models: ReadModels): Promise<Reader> {
  const reader = await loadReaderNow(identity, models);
  if (reader.takesPart) return reader;
  // A new mandate, office or custody may not be in the read models yet.
  const readModelsWithRights = [directory, consortia, sharedAssets].map(({ name }) => name);
  await models.status.waitFor(readModelsWithRights, await models.head(), maxWaitMs);
  return loadReaderNow(identity, models);
}

async function loadReaderNow(identity: Identity, current: ReadModels): Promise<Reader> {
  const { person, signInBy, sessionId, asOf, ignoresPermit, isCounting } = identity;
  const models: ReadModels = { ...current, load: (stream) => current.load(stream, asOf) };
  const access = { signInBy, sessionId, ignoresPermit, opens: openingUnderPermit(current, !isCounting) };
  const viewer = await Viewer.of(person, models, access);
  const { status } = await loadPerson(person, models);
  return status === 'REGISTERED' ? findPart(viewer, models) : { viewer, takesPart: false };
}

/** How far a registered person takes part in the association. */
export async function findPart(viewer: Viewer, models: ReadModels): Promise<Reader> {
  const fullReader = { viewer, takesPart: true };
  if (viewer.roles.some((role) => role !== 'AUDITOR')) return fullReader;
  const enterprises = await viewer.ownEnterprises();
  const hasEnterprises = enterprises.length > 0;
  const leftAt = hasEnterprises ? await findLeaving(enterprises, models) : undefined;
  const hasRemainingEnterprise = hasEnterprises && leftAt === undefined;
  if (hasRemainingEnterprise) return fullReader;
  if (await hasOfficeOrCustody(viewer, models)) return fullReader;
  if (leftAt) return { ...fullReader, limit: limitOfFormer(viewer, enterprises, leftAt, models) };
  if (!viewer.roles.includes('AUDITOR')) return { viewer, takesPart: false };
  return { ...fullReader, limit: limitOfAuditor(viewer, models), readsUntil: viewer.auditedUntil };
}

/** Whether they have an office in a consortium, or the custody of an asset. */
async function hasOfficeOrCustody(viewer: Viewer, models: ReadModels): Promise<boolean> {
  const { person } = viewer;
  // Both are found in a read model and then confirmed by the log.
  const [offices, assets] = await Promise.all([
    loadHeldOffices(viewer, models),
    filterAsync(await models.sharedAssets.naming(person), async ({ id }) => {
      const asset = await loadAsset(id, models);
      return asset.status === 'SHARED' && asset.custodians.has(person);
    }),
  ]);
  return offices.length + assets.length > 0;
}
