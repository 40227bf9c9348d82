// The figures of a period that a server and an auditor compare. Both add them up here.
import { sortBy, union } from 'es-toolkit';
import { accountGroups, groupOfAccount, type AccountGroup, type Balances } from '@jointly/domain';
import { addUpResults, membersBefore, type MembershipState, type ResultLine } from '@jointly/indicators';
import { addTo, groupBy, later } from '@jointly/kernel';
import type { Opening } from './opening';

type FigureName = 'balance' | 'saved' | 'membersSaved' | 'participants' | 'members' | 'actions' | 'kept' | 'due';

/** Minor units or counts, by a figure's name and, after a blank, the party or the group of accounts that it is of. */
export type PeriodFigures = Readonly<Record<string, number>>;

export interface ComparedFigure {
  readonly figure: FigureName;
  /** The id of a party, or a group of accounts. Null for the whole association. */
  readonly of: string | null;
  /** Of a balance: what it started from. */
  readonly opening: number | null;
  readonly recomputed: number;
  /** Null if the server's figure is for a later moment. */
  readonly shown: number | null;
}

export const isOfParty = ({ of }: Pick<ComparedFigure, 'of'>): boolean => /^(enterprise|supplier)_/.test(of ?? '');

/** Accounts are added up by their group, as in a balance sheet. A member or a supplier also has its own balance. */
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
  /** By `balanceKeys`. */
  readonly balances: Readonly<Record<string, number>>;
  /** Those that lie before the period do not count. */
  readonly lines: readonly ResultLine[];
  readonly memberships: MembershipState;
}

type Times = Pick<Opening, 'start' | 'end' | 'asOf'>;

export const isInPeriod = ({ at }: ResultLine, { start, end }: Times): boolean =>
  (start === null || at >= start) && (end === null || at < end);

export function periodFigures(sources: Sources, period: Times & Pick<Opening, 'currency'>): PeriodFigures {
  const lines = sources.lines.filter((line) => isInPeriod(line, period));
  const members = membersBefore(sources.memberships, later(period.asOf, 1));
  const { saved, membersSaved, participants, actions, kept } = addUpResults(lines, period.currency, members);
  const ofMembers = [...groupBy(lines, ({ enterprise }) => enterprise ?? '')].flatMap(([id, ofMember]) => {
    const row = addUpResults(ofMember, period.currency);
    const figures = { saved: row.saved.minor, actions: row.actions, kept: row.kept.k, due: row.kept.n };
    return id === '' ? [] : Object.entries(figures).map(([name, value]) => [`${name} ${id}`, value] as const);
  });
  const balances = Object.entries(sources.balances).map(([account, minor]) => [`balance ${account}`, minor] as const);
  return {
    saved: saved.minor,
    membersSaved: membersSaved.minor,
    participants: participants.k,
    members: participants.n,
    actions,
    kept: kept.k,
    due: kept.n,
    ...Object.fromEntries([...balances, ...ofMembers].filter(([, value]) => value !== 0)),
  };
}

/** The association's figures come first, then the groups of accounts in the order of a statement, and then the parties. */
export function compareFigures(recomputed: PeriodFigures, shown: PeriodFigures | null, opening: Opening) {
  const opened = Object.keys(opening.balances).map((account) => `balance ${account}`);
  const figures = union(Object.keys({ ...recomputed, ...shown }), opened).map((key): ComparedFigure => {
    const [figure, of = null] = key.split(' ') as [FigureName, string?];
    return {
      figure,
      of,
      opening: figure === 'balance' ? (opening.balances[of ?? ''] ?? 0) : null,
      recomputed: recomputed[key] ?? 0,
      shown: shown && (shown[key] ?? 0),
    };
  });
  return sortBy(figures, [({ of }) => placeOf(of), ({ of }) => of ?? '']);
}

function placeOf(subject: string | null): number {
  const place = accountGroups.indexOf(subject as AccountGroup);
  return subject === null || place >= 0 ? place : accountGroups.length;
}
