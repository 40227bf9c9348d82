// What a waiting change would post to members' accounts. The approver is shown it, and the approval posts nothing else.
import { sortBy } from 'es-toolkit';
import { partId } from '@jointly/kernel';
import { absoluteAmount } from '../../framework/proposals';
import { mostAccountsShown } from '../../framework/proposed-changes';
import type { Effects } from './gains';

const listDifferences = (effects: Effects) =>
  sortBy(
    [...effects].flatMap(([enterpriseId, { owed }]) => (owed?.minor ? { enterpriseId, owed } : [])),
    [({ owed }) => -Math.abs(owed.minor), 'enterpriseId'],
  );

/** It stands for the differences of all members, which can be more than an event holds. */
export const digestOfAccounts = (effects: Effects): string =>
  partId(
    'accounts',
    'differences',
    JSON.stringify(listDifferences(effects).map((one) => [one.enterpriseId, one.owed.minor])),
  );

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
