// Finds the invoices and account items that the viewer may see.
import { mapAsync, TimeoutError, withTimeout } from 'es-toolkit';
import { isWithin } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { groupBy } from '@jointly/kernel';
import { Fault } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import { findPeriod } from '../accounts/book-rights';
import type { Party } from './find-named';
import type { Hit } from './hits';
import { loadMoneyEntries, type MoneyEntry } from './money-index';
import { rank, rankTerm, type Term } from './terms';

const maxWaitMs = 2_000;

/**
 * The first search after a start reads all entries. If that takes too long, the search fails and the reading goes on.
 * @throws Fault PROJECTION_BEHIND
 */
async function waitForEntries(models: ReadModels, parties: readonly Party[]): Promise<Iterable<MoneyEntry>> {
  const erasedParties = parties.filter(({ isErased }) => isErased).length;
  try {
    return await withTimeout(() => loadMoneyEntries(models, erasedParties), maxWaitMs);
  } catch (error) {
    if (!(error instanceof TimeoutError)) throw error;
    const message = 'This server is still preparing the search. Try again in a moment.';
    throw new Fault('PROJECTION_BEHIND', message, 503, { retryAfter: 1 });
  }
}

type Match = { readonly entry: MoneyEntry; readonly rank: number };

/** An entry is also found by the name of its member or supplier. */
function findMatches(entries: Iterable<MoneyEntry>, terms: readonly Term[], parties: readonly Party[]): Match[] {
  const idsNamedBy = (term: Term) =>
    new Set(parties.filter(({ name }) => rankTerm(term, name) > 0).map(({ id }) => id));
  const partyIdsByTerm = new Map(terms.map((term) => [term, idsNamedBy(term)]));
  const matches: Match[] = [];
  for (const entry of entries) {
    const entryRank = rank(terms, entry, (term) => partyIdsByTerm.get(term)?.has(entry.partyId) === true);
    if (entryRank > 0) matches.push({ entry, rank: entryRank });
  }
  return matches;
}

/**
 * The period for which the viewer sees everything in the entry's book or joint action. It is `{}` for all time, and
 * undefined for none.
 */
async function findOpenPeriod(viewer: Viewer, { group, placeId }: MoneyEntry) {
  if (group !== 'MEMBER_INVOICES' || placeId === null) return findPeriod(viewer, { book: placeId });
  return (await viewer.withRightsIn(placeId)).seesMembers ? {} : undefined;
}

export async function findMoney(viewer: Viewer, terms: readonly Term[], parties: readonly Party[], models: ReadModels) {
  const matches = findMatches(await waitForEntries(models, parties), terms, parties);
  const ownEnterprises = new Set<string>(await viewer.ownEnterprises());
  // A place is a book or a joint action. The viewer's rights are looked up once for each.
  const byPlace = groupBy(matches, ({ entry }) => entry.placeId ?? '');
  const hits = await mapAsync([...byPlace.values()], async (matchesInPlace) => {
    const period = matchesInPlace[0] && (await findOpenPeriod(viewer, matchesInPlace[0].entry));
    return matchesInPlace.flatMap(({ entry: { id, group, partyId, datedAt, since }, rank }): Hit[] => {
      const isOpen = period !== undefined && isWithin(period, datedAt);
      return isOpen || ownEnterprises.has(partyId)
        ? [{ group, subjectId: id, isSeenAsMember: !isOpen, rank, since }]
        : [];
    });
  });
  return hits.flat();
}
