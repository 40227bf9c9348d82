// Members' obligations of all times. A payment changes those of one member, so only those are read again.
import { folds, type Obligations, type ReliabilityState } from '@jointly/indicators';
import type { EnterpriseId } from '@jointly/kernel';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import { jsonList, type Reader } from '../reader';
import type { PartDocument } from './documents';
import type { facts } from './projection';

type Facts = Reader<typeof facts>;

/** Facts are only added, so their number tells whether the obligations are still the same. */
interface Counted {
  readonly enterprise: EnterpriseId;
  readonly factCount: number;
}

/** The obligations of one enterprise, or of all that have any. */
export async function readObligations(reader: Facts, only?: EnterpriseId): Promise<ReliabilityState> {
  // All members share one place in the cache, so that a list of them doesn't push out every other answer.
  const newMap = async () => new Map<EnterpriseId, Counted & { readonly obligations: Obligations | undefined }>();
  const kept = await reader.cached(['obligations'], newMap, 'always');
  const members = only ? [await countFacts(reader, only)] : await countFactsOfAll(reader);
  const changed = members.filter(({ enterprise, factCount }) => kept.get(enterprise)?.factCount !== factCount);
  const read = changed.length > 0 ? await readParts(reader, changed) : {};
  for (const member of changed) kept.set(member.enterprise, { ...member, obligations: read[member.enterprise] });
  const entries = members.map(({ enterprise }) => [enterprise, kept.get(enterprise)?.obligations]);
  return Object.fromEntries(entries.filter(([, obligations]) => obligations)) as ReliabilityState;
}

const countFacts = async (reader: Facts, enterprise: EnterpriseId): Promise<Counted> => ({
  enterprise,
  factCount: await reader.count('facts', { enterprise }),
});

const countFactsOfAll = (reader: Facts): Promise<Counted[]> =>
  reader
    .from('facts')
    .select([sql<EnterpriseId>`enterprise`.as('enterprise'), sql<number>`count(*)`.as('factCount')])
    .where('enterprise', 'is not', null)
    .groupBy('enterprise')
    .execute();

async function readParts(reader: Facts, members: readonly Counted[]): Promise<ReliabilityState> {
  const found = await reader
    .from('reliability')
    .select('document')
    .where('enterprise', 'in', jsonList(members.map(({ enterprise }) => enterprise)))
    .orderBy('key')
    .execute();
  return folds.reliability.merge(found.map((row) => parseDocument<PartDocument<ReliabilityState>>(row).state));
}
