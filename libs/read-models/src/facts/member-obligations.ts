// Reads and caches all obligations of members. A payment changes those of one member, so only these are read again.
import { folds, type Obligations, type ReliabilityState } from '@jointly/indicators';
import type { EnterpriseId } from '@jointly/kernel';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import { jsonList, type Reader } from '../reader';
import type { PartDocument } from './documents';
import type { facts } from './projection';

type Facts = Reader<typeof facts>;

/** Facts are only added, so their number tells whether the obligations are still the same. */
interface MemberVersion {
  readonly enterprise: EnterpriseId;
  readonly factCount: number;
}

/** The obligations of one enterprise, or of all that have any. */
export async function readObligations(reader: Facts, onlyEnterprise?: EnterpriseId): Promise<ReliabilityState> {
  // All members share one place in the cache, so that a list of them doesn't push out every other answer.
  const createCache = async () =>
    new Map<EnterpriseId, MemberVersion & { readonly obligations: Obligations | undefined }>();
  const cache = await reader.cached(['obligations'], createCache, 'always');
  const members = onlyEnterprise ? [await countFacts(reader, onlyEnterprise)] : await countFactsOfAll(reader);
  const changed = members.filter(({ enterprise, factCount }) => cache.get(enterprise)?.factCount !== factCount);
  const freshState = changed.length > 0 ? await readParts(reader, changed) : {};
  for (const member of changed) cache.set(member.enterprise, { ...member, obligations: freshState[member.enterprise] });
  const state: Record<EnterpriseId, Obligations> = {};
  for (const { enterprise } of members) {
    const obligations = cache.get(enterprise)?.obligations;
    if (obligations) state[enterprise] = obligations;
  }
  return state;
}

const countFacts = async (reader: Facts, enterprise: EnterpriseId): Promise<MemberVersion> => ({
  enterprise,
  factCount: await reader.count('facts', { enterprise }),
});

const countFactsOfAll = (reader: Facts): Promise<MemberVersion[]> =>
  reader
    .from('facts')
    .select([sql<EnterpriseId>`enterprise`.as('enterprise'), sql<number>`count(*)`.as('factCount')])
    .where('enterprise', 'is not', null)
    .groupBy('enterprise')
    .execute();

async function readParts(reader: Facts, members: readonly MemberVersion[]): Promise<ReliabilityState> {
  const rows = await reader
    .from('reliability')
    .select('document')
    .where('enterprise', 'in', jsonList(members.map(({ enterprise }) => enterprise)))
    .orderBy('key')
    .execute();
  return folds.reliability.merge(rows.map((row) => parseDocument<PartDocument<ReliabilityState>>(row).state));
}
