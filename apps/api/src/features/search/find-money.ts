// Finds the invoices and account items that match a search and that the viewer may see. Each has a place, where the
// viewer's rights decide on it. The place of a member's invoice is its joint action. The place of an account item is
// its book, which is the accounts of the association or of a consortium.
import { mapAsync, TimeoutError, withTimeout } from 'es-toolkit';
import { isWithin } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, groupBy } from '@jointly/kernel';
import { Fault } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import { findPeriod } from '../accounts/book-rights';
import type { Party } from './find-named';
import type { Hit } from './hits';
import { loadMoneyEntries, type MoneyEntry } from './money-index';
import { rank, rankTerm, type Term } from './terms';
import { isLasting } from '../../core/rights/sight';
import { listLateSequences, loadPermittedScope } from '../../core/rights/late-entries';

const maxWaitMs = 2_000;

/**
 * Returns all invoices and account items from the search index. The first search after a start has to build that index.
 * If this takes too long, the search fails, and the building goes on for the next search.
 * @throws Fault PROJECTION_BEHIND
 */
async function waitForEntries(models: ReadModels, parties: readonly Party[]): Promise<Iterable<MoneyEntry>> {
  const erasedPartyCount = parties.filter(({ isErased }) => isErased).length;
  try {
    return await withTimeout(() => loadMoneyEntries(models, erasedPartyCount), maxWaitMs);
  } catch (error) {
    if (!(error instanceof TimeoutError)) throw error;
    const message = 'This server is still preparing the search. Try again in a moment.';
    throw new Fault('PROJECTION_BEHIND', message, 503, { retryAfter: 1 });
  }
}

type Match = { readonly entry: MoneyEntry; readonly rank: number };

/** Returns the entries that match all terms. A term may also match the name of the entry's member or supplier. */
function findMatches(entries: Iterable<MoneyEntry>, terms: readonly Term[], parties: readonly Party[]): Match[] {
  const idsNamedBy = (term: Term) =>
    new Set(parties.filter(({ name }) => rankTerm(term, name) > 0).map(({ id }) => id));
  const partyIdsByTerm = new Map(terms.map((term) => [term, idsNamedBy(term)]));
  const matches: Match[] = [];
  for (const entry of entries) {
    const matchesPartyName = (term: Term) => partyIdsByTerm.get(term)?.has(entry.partyId) === true;
    const entryRank = rank(terms, entry, matchesPartyName);
    if (entryRank > 0) matches.push({ entry, rank: entryRank });
  }
  return matches;
}

/**
 * Returns the period for which the viewer may see everything in the entry's book or joint action. The result is `{}` if
 * there is no limit in time, and undefined if the viewer may see only the entries of their own enterprises.
 */
async function findVisiblePeriod(viewer: Viewer, { group, placeId }: MoneyEntry) {
  const isInJointAction = group === 'MEMBER_INVOICES' && placeId !== null;
  if (!isInJointAction) return findPeriod(viewer, { book: placeId });
  const { seesMembers, isAuditing, auditedUntil } = await viewer.withRightsIn(placeId);
  const end = isAuditing && isLasting(placeId) ? auditedUntil : undefined;
  return seesMembers ? ifSet({ end }) : undefined;
}

/** Returns a hit for each matching invoice or account item that the viewer may see. */
export async function findMoney(viewer: Viewer, terms: readonly Term[], parties: readonly Party[], models: ReadModels) {
  const matches = findMatches(await waitForEntries(models, parties), terms, parties);
  const ownEnterprises = new Set<string>(await viewer.ownEnterprises());
  const lateSequences = new Set(listLateSequences(await loadPermittedScope(viewer, models)));
  // The viewer's rights are looked up once for each place.
  const byPlace = groupBy(matches, ({ entry }) => entry.placeId ?? '');
  const hits = await mapAsync([...byPlace.values()], async (matchesInPlace) => {
    const [firstMatch] = matchesInPlace;
    if (!firstMatch) return [];
    const period = await findVisiblePeriod(viewer, firstMatch.entry);
    return matchesInPlace.flatMap(({ entry: { id, group, partyId, datedAt, since, isPartOfRow }, rank }): Hit[] => {
      // Account items go by their accounting dates alone, as in the books.
      const isLateInvoice = group === 'MEMBER_INVOICES' && lateSequences.has(since);
      const isInVisiblePeriod = period !== undefined && (isWithin(period, datedAt) || isLateInvoice);
      const isOwnText = ownEnterprises.has(partyId) && !isPartOfRow;
      if (!isInVisiblePeriod && !isOwnText) return [];
      return [{ group, subjectId: id, isSeenAsMember: !isInVisiblePeriod, rank, since }];
    });
  });
  return hits.flat();
}
