// Adds up the figures of a period, and compares two sets of them. The server and the auditor both use this code.
// In a ratio such as `kept`, `k` counts the hits and `n` all cases: k of n commitments were kept.
import { sortBy, union } from 'es-toolkit';
import { accountGroups, groupOfAccount, type AccountGroup, type Balances } from '@jointly/domain';
import { addUpResults, membersDuring, type MembershipState, type ResultLine } from '@jointly/indicators';
import { addTo, earliest, groupBy, instant, later, type Currency } from '@jointly/kernel';
import type { Opening } from './opening';

type FigureName = 'balance' | 'saved' | 'membersSaved' | 'participants' | 'members' | 'actions' | 'kept' | 'due';

/**
 * Amounts in minor units, or counts. A key is a figure's name, such as "saved". If the figure is about one party or one
 * group of accounts, that follows after a blank, as in "balance MEMBERS".
 */
export type PeriodFigures = Readonly<Record<string, number>>;

export interface ComparedFigure {
  readonly figure: FigureName;
  /** The id of a party, or a group of accounts. Null for the whole association. */
  readonly of: string | null;
  /** The value of a balance at the start of the period. Null for any other figure. */
  readonly opening: number | null;
  /** The value that follows from the events. */
  readonly recomputed: number;
  /** The value that the server showed. Null if it is for a later moment, and so can't be compared. */
  readonly shown: number | null;
}

export const isOfParty = ({ of }: Pick<ComparedFigure, 'of'>): boolean => /^(enterprise|supplier)_/.test(of ?? '');

/**
 * Lists the keys of the balances that an account is added to. The first is the account's group, as in a balance sheet.
 * The account of a member or a supplier is also added to a balance under that party's id.
 */
export function balanceKeys(account: string): string[] {
  const group = groupOfAccount(account);
  return group === 'MEMBERS' || group === 'SUPPLIERS' ? [group, account.slice('party:'.length)] : [group];
}

export function groupBalances(balances: Balances): Record<string, number> {
  const sums = new Map<string, number>();
  for (const [account, minor] of balances) for (const key of balanceKeys(account)) addTo(sums, key, minor);
  return Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));
}

interface Sources {
  /** Amounts in minor units, by the keys that `balanceKeys` gives. */
  readonly balances: Readonly<Record<string, number>>;
  /** Each line is what counts for one member in one joint action on one day. Lines outside the period are ignored. */
  readonly lines: readonly ResultLine[];
  readonly memberships: MembershipState;
}

type Times = Pick<Opening, 'start' | 'end' | 'asOf'>;

export const isInPeriod = ({ at }: ResultLine, { start, end }: Times): boolean =>
  (start === null || at >= start) && (end === null || at < end);

/** Lists one member's figures under their keys in `PeriodFigures`. */
function listMemberFigures(memberId: string, lines: readonly ResultLine[], currency: Currency) {
  const row = addUpResults(lines, currency);
  const figures = { saved: row.saved.minor, actions: row.actions, kept: row.kept.k, due: row.kept.n };
  return Object.entries(figures).map(([name, value]) => [`${name} ${memberId}`, value] as const);
}

export function periodFigures(sources: Sources, period: Times & Pick<Opening, 'currency'>): PeriodFigures {
  const lines = sources.lines.filter((line) => isInPeriod(line, period));
  // A membership that begins exactly at `asOf` counts too.
  const until = later(period.asOf, 1);
  const from = earliest(period.start ?? instant(0), period.asOf);
  const members = membersDuring(sources.memberships, { from, until });
  const { saved, membersSaved, participants, actions, kept } = addUpResults(lines, period.currency, members);
  // The association's own lines have no enterprise.
  const noEnterprise = '';
  const linesByEnterprise = groupBy(lines, ({ enterprise }) => enterprise ?? noEnterprise);
  const linesByMember = [...linesByEnterprise].filter(([id]) => id !== noEnterprise);
  const memberFigures = linesByMember.flatMap(([id, memberLines]) =>
    listMemberFigures(id, memberLines, period.currency),
  );
  const balances = Object.entries(sources.balances).map(([account, minor]) => [`balance ${account}`, minor] as const);
  return {
    saved: saved.minor,
    membersSaved: membersSaved.minor,
    participants: participants.k,
    members: participants.n,
    actions,
    kept: kept.k,
    due: kept.n,
    ...Object.fromEntries([...balances, ...memberFigures].filter(([, value]) => value !== 0)),
  };
}

/**
 * Pairs each recomputed figure with the one that the server showed. The association's figures come first, then the
 * groups of accounts in the order of a statement, and then the parties.
 */
export function compareFigures(recomputed: PeriodFigures, shown: PeriodFigures | null, opening: Opening) {
  const keysWithOpeningBalance = Object.keys(opening.balances).map((account) => `balance ${account}`);
  const allKeys = union(Object.keys({ ...recomputed, ...shown }), keysWithOpeningBalance);
  const figures = allKeys.map((key): ComparedFigure => {
    const [figure, of = null] = key.split(' ') as [FigureName, string?];
    return {
      figure,
      of,
      opening: figure === 'balance' ? (opening.balances[of ?? ''] ?? 0) : null,
      recomputed: recomputed[key] ?? 0,
      shown: shown && (shown[key] ?? 0),
    };
  });
  return sortBy(figures, [({ of }) => rankSubject(of), ({ of }) => of ?? '']);
}

function rankSubject(subject: string | null): number {
  if (subject === null) return -1;
  const groupIndex = accountGroups.indexOf(subject as AccountGroup);
  return groupIndex >= 0 ? groupIndex : accountGroups.length;
}
