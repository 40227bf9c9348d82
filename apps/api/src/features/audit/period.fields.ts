// Recomputes the figures of a period from the log, and shows them beside those that the pages have.
import { Type } from '@sinclair/typebox';
import { mapValues } from 'es-toolkit';
import { isOfParty, type ComparedFigure } from '@jointly/audit';
import { accountGroupSchema, instantSchema, type AccountGroup } from '@jointly/domain';
import { described, earliest, enumSchema, ifSet, latest, money, moneySchema, nullable } from '@jointly/kernel';
import type { Currency, Instant } from '@jointly/kernel';
import { accounts, defineDocument, facts } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { DateTime } from '../../core/graphql/types/scalars';
import { badInput } from '../../core/http/fault';
import { inspectPeriod } from '../../core/rights/inspect';
import type { VisibleLog } from './log-entries';
import { subjectShape, underPermit } from './log-entry-shapes';
import { waitsFor } from './log.fields';
import { loadNames, type Names } from './names';
import { recomputeInTurn } from './recomputing';

const amountName = enumSchema('RecomputedAmountName', 'An amount that is recomputed for a period.', {
  BALANCE: 'A balance in the association’s own book. Debits are positive.',
  SAVED: 'The realised saving, as in `ResultRow.saved`.',
  MEMBERS_SAVED: 'The saving before what the association bore.',
});

const countName = enumSchema('RecomputedCountName', 'A number that is recomputed for a period.', {
  PARTICIPANTS: 'The enterprises that took part.',
  MEMBERS: 'These, and all other members at the end.',
  ACTIONS: 'The joint actions in which somebody took part.',
  KEPT: 'The commitments that were met in full and on time.',
  DUE: 'The commitments whose result is known.',
});

const party = nullable(subjectShape, 'The member or supplier that it is of. Null for all together.');

const amountShape = defineDocument('RecomputedAmount', 'An amount from the events, and the same from the server.', {
  name: described(amountName, 'A balance or a saving.'),
  party,
  group: nullable(accountGroupSchema, 'The accounts of a balance. Null for that of one party, and for savings.'),
  opening: nullable(moneySchema, 'What a balance started from. It is taken as given.'),
  recomputed: described(moneySchema, 'What follows from the opening values and the period’s events.'),
  shown: described(moneySchema, 'What the server’s other queries are answered from.'),
  difference: described(moneySchema, '`shown` less `recomputed`.'),
});

const countShape = defineDocument('RecomputedCount', 'A number from the events, and the same from the server.', {
  name: described(countName, 'What is counted: members, joint actions or commitments.'),
  party,
  recomputed: described(Type.Integer(), 'What follows from the opening values and the period’s events.'),
  shown: described(Type.Integer(), 'What the server’s other queries are answered from.'),
});

const periodShape = defineDocument('ReplayedPeriod', 'The figures of a period, as they were recorded by its end.', {
  startsAt: nullable(instantSchema, 'The first moment that counts. Null for the founding.'),
  asOf: described(instantSchema, 'The last moment that counts.'),
  agrees: described(
    Type.Boolean(),
    'Whether the server has the same figures, and no event contradicts an opening value.',
  ),
  amounts: described(Type.Array(amountShape), 'Savings and balances. A party’s is left out if it is zero throughout.'),
  counts: described(Type.Array(countShape), 'Participation and kept commitments, likewise.'),
  givenBalances: described(Type.Integer(), 'The number of opening balances.'),
  givenActions: described(
    Type.Integer(),
    'The number of earlier joint actions that start from their state at that time.',
  ),
  givenCommitments: described(Type.Integer(), 'The number of earlier commitments that were carried over.'),
});

class PeriodArgs {
  @OptionalArg(DateTime, 'Events that were recorded from then on count. Absent for the start of the permit.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Events that were recorded before then count. Absent for the end of the permit, or for now.')
  end?: Instant | null;
}

/** @throws Fault BAD_USER_INPUT */
function movedIntoPermit(asked: PeriodArgs, { scope }: VisibleLog) {
  const start = asked.start ? latest(asked.start, scope.start ?? asked.start) : scope.start;
  const end = asked.end ? earliest(asked.end, scope.end ?? asked.end) : scope.end;
  if (start && end && end <= start)
    throw badInput('end must be after start, and both within the period of a permit.', { field: 'start' });
  return ifSet({ start, end });
}

const amountNames = { balance: 'BALANCE', saved: 'SAVED', membersSaved: 'MEMBERS_SAVED' } as const;
const countNames = {
  participants: 'PARTICIPANTS',
  members: 'MEMBERS',
  actions: 'ACTIONS',
  kept: 'KEPT',
  due: 'DUE',
} as const;

function showFigures(figures: readonly ComparedFigure[], currency: Currency, names: Names) {
  const rows = figures.map(({ of, shown, ...one }) => ({
    ...one,
    shown: shown ?? 0,
    party: of !== null && isOfParty({ of }) ? { id: of, name: names.get(of) ?? null } : null,
    group: isOfParty({ of }) ? null : (of as AccountGroup | null),
  }));
  const amounts = rows.flatMap(({ figure, opening, recomputed, shown, ...about }) => {
    if (!isKeyOf(amountNames, figure)) return [];
    const sums = mapValues({ recomputed, shown, difference: shown - recomputed }, (minor) => money(minor, currency));
    return {
      ...about,
      ...sums,
      name: amountNames[figure],
      opening: opening === null ? null : money(opening, currency),
    };
  });
  const counts = rows.flatMap((row) =>
    isKeyOf(countNames, row.figure) ? { ...row, name: countNames[row.figure] } : [],
  );
  return { amounts, counts };
}

const isKeyOf = <Table extends object>(table: Table, key: PropertyKey): key is keyof Table => key in table;

/** @throws Fault FORBIDDEN, BAD_USER_INPUT */
export const replayPeriod = defineField('Query', 'replayPeriod', {
  description: `The books, savings, participation and kept commitments of a period, recomputed from its events and from opening values, beside the server’s. Null if the period ends before the founding. ${underPermit}`,
  type: periodShape,
  args: PeriodArgs,
  cost: 18_000,
  waitsFor: [...waitsFor, facts, accounts],
  async answer(viewer, args, models) {
    const log = { scope: await inspectPeriod(viewer, { at: 'FIGURES', view: 'REPLAY' }, models), models };
    const { period, remarks = [] } = (await recomputeInTurn(movedIntoPermit(args, log), models)) ?? {};
    if (!period) return null;
    const { start: startsAt, asOf, figures, currency, given } = period;
    return {
      startsAt,
      asOf,
      agrees: remarks.every(({ harmless }) => harmless),
      ...showFigures(figures, currency, await loadNames(figures, log.scope, models)),
      givenBalances: given.balances,
      givenActions: given.actions,
      givenCommitments: given.commitments,
    };
  },
});
