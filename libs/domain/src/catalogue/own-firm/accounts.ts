// Describes how members' accounts would change if a proposed command were approved. The proposal shows these amounts
// to the approver, and stores a hash of them. The approval is refused if its amounts have another hash.
// `effects` has an entry for each member, in which `owed` is the amount that would be added to the member's debt.
import { sortBy } from 'es-toolkit';
import { partId } from '@jointly/kernel';
import { absoluteAmount } from '../../framework/proposals';
import { mostAccountsShown } from '../../framework/proposed-changes';
import type { Effects } from './gains';

/** The members whose debt would change, the largest difference first. */
function listDifferences(effects: Effects) {
  const differences = [...effects].flatMap(([enterpriseId, { owed }]) => {
    const changesDebt = owed !== undefined && owed.minor !== 0;
    return changesDebt ? [{ enterpriseId, owed }] : [];
  });
  return sortBy(differences, [({ owed }) => -Math.abs(owed.minor), 'enterpriseId']);
}

/** A hash of the differences of all members. The whole list can be too long for an event. */
export function digestOfAccounts(effects: Effects): string {
  const rows = listDifferences(effects).map(({ enterpriseId, owed }) => [enterpriseId, owed.minor]);
  return partId('accounts', 'differences', JSON.stringify(rows));
}

/** Returns the proposal's fields: the largest differences, and the hash of all. Undefined if there are none. */
export function describeAccounts(effects: Effects) {
  const accounts = listDifferences(effects)
    .slice(0, mostAccountsShown)
    .map(({ enterpriseId, owed }) => ({
      enterpriseId,
      [owed.minor < 0 ? 'owesLess' : 'owesMore']: absoluteAmount(owed),
    }));
  return accounts.length > 0 ? { accounts, accountsDigest: digestOfAccounts(effects) } : undefined;
}
