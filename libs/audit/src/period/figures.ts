// The figures of a period that a server and an auditor compare. Both add them up here.
import { sortBy, union } from 'es-toolkit';
import { accountGroups, groupOfAccount, type AccountGroup, type Balances } from '@jointly/domain';
import { addUpResults, membersBefore, type MembershipState, type ResultLine } from '@jointly/indicators';
import { addTo, groupBy, later, type Currency } from '@jointly/kernel';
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

/** Lists one member's figures under their keys in `PeriodFigures`. */
function listMemberFigures(memberId: string, lines: readonly ResultLine[], currency: Currency) {
  const row = addUpResults(lines, currency);
  const figures = { saved: row.saved.minor, actions: row.actions, kept: row.kept.k, due: row.kept.n };
  return Object.entries(figures).map(([name, value]) => [`${name} ${memberId}`, value] as const);
}

export function periodFigures(sources: Sources, period: Times & Pick<Opening, 'currency'>): PeriodFigures {
  const lines = sources.lines.filter((line) => isInPeriod(line, period));
  const members = membersBefore(sources.memberships, later(period.asOf, 1));
  const { saved, membersSaved, participants, actions, kept } = addUpResults(lines, period.currency, members);
  // The association's own lines have no enterprise.
  const linesByMember = [...groupBy(lines, ({ enterprise }) => enterprise ?? '')].filter(([id]) => id !== '');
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
 * The association's figures come first, then the groups of accounts in the order of a statement, and then the parties.
 */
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
  return sortBy(figures, [({ of }) => rankSubject(of), ({ of }) => of ?? '']);
}

function rankSubject(subject: string | null): number {
  if (subject === null) return -1;
  const groupIndex = accountGroups.indexOf(subject as AccountGroup);
  return groupIndex >= 0 ? groupIndex : accountGroups.length;
}
