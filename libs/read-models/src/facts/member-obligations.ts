// Reads the obligations of members, and caches them for each member. A payment changes the obligations of only one
// member, so only that member's are read again.
import type { Obligations, ReliabilityState } from '@jointly/indicators';
import type { EnterpriseId } from '@jointly/kernel';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import { jsonList, type Reader } from '../reader';
import { partFolds, type Part } from './parts';
import type { facts } from './projection';

type Facts = Reader<typeof facts>;

/** Identifies a version of a member's obligations. Facts are only added, so an equal count means no change. */
interface MemberVersion {
  readonly enterprise: EnterpriseId;
  readonly factCount: number;
}

/** A member's obligations as they were last read. They are undefined if the member has none. */
interface CachedMember extends MemberVersion {
  readonly obligations: Obligations | undefined;
}

/** Returns the obligations of one enterprise, or of all that have any. Reliability is computed from them. */
export async function readObligations(reader: Facts, onlyEnterprise?: EnterpriseId): Promise<ReliabilityState> {
  // One map for all members takes a single place in the reader's cache, so it doesn't push out every other answer.
  // The map's version is the constant 'always', so new events don't discard it.
  const createCache = async () => new Map<EnterpriseId, CachedMember>();
  const cache = await reader.cached(['obligations'], createCache, 'always');

  const members = onlyEnterprise ? [await countFacts(reader, onlyEnterprise)] : await countFactsOfAll(reader);
  const changedMembers = members.filter(({ enterprise, factCount }) => cache.get(enterprise)?.factCount !== factCount);
  const freshState = changedMembers.length > 0 ? await readStoredObligations(reader, changedMembers) : {};
  for (const member of changedMembers)
    cache.set(member.enterprise, { ...member, obligations: freshState[member.enterprise] });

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

async function readStoredObligations(reader: Facts, members: readonly MemberVersion[]): Promise<ReliabilityState> {
  const rows = await reader
    .from('reliability')
    .select('document')
    .where('enterprise', 'in', jsonList(members.map(({ enterprise }) => enterprise)))
    .orderBy('key')
    .execute();
  return partFolds.reliability.merge(rows.map(parseDocument<Part<'reliability'>>));
}
