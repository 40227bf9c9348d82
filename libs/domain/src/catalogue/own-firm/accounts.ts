// What a waiting change would post to members' accounts. The approver is shown it, and the approval posts nothing else.
import { sortBy } from 'es-toolkit';
import { partId } from '@jointly/kernel';
import { absoluteAmount } from '../../framework/proposals';
import { mostAccountsShown } from '../../framework/proposed-changes';
import type { Effects } from './gains';

/** The members whose debt would change, the largest difference first. */
function listDifferences(effects: Effects) {
  const differences = [...effects].flatMap(([enterpriseId, { owed }]) => (owed?.minor ? { enterpriseId, owed } : []));
  return sortBy(differences, [({ owed }) => -Math.abs(owed.minor), 'enterpriseId']);
}

/** A hash of the differences of all members. The whole list can be too long for an event. */
export function digestOfAccounts(effects: Effects): string {
  const rows = listDifferences(effects).map(({ enterpriseId, owed }) => [enterpriseId, owed.minor]);
  return partId('accounts', 'differences', JSON.stringify(rows));
}

/** The largest differences come first. Undefined if no account would change yet. */
export function describeAccounts(effects: Effects) {
  const accounts = listDifferences(effects)
    .slice(0, mostAccountsShown)
    .map(({ enterpriseId, owed }) => ({
      enterpriseId,
      [owed.minor < 0 ? 'owesLess' : 'owesMore']: absoluteAmount(owed),
    }));
  return accounts.length > 0 ? { accounts, accountsDigest: digestOfAccounts(effects) } : undefined;
}
