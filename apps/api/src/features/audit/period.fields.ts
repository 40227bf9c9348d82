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
  MEMBERS_SAVED: 'The saving without the association’s own gain or loss.',
});

const countName = enumSchema('RecomputedCountName', 'A number that is recomputed for a period.', {
  PARTICIPANTS: 'The enterprises that took part.',
  MEMBERS: 'These, and all others that were members at any time in the period.',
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

/** Cuts the requested period to that of the permit. @throws Fault BAD_USER_INPUT if nothing remains */
function moveIntoPermit(args: PeriodArgs, { scope }: VisibleLog) {
  const start = args.start ? latest(args.start, scope.start ?? args.start) : scope.start;
  const end = args.end ? earliest(args.end, scope.end ?? args.end) : scope.end;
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

/** A figure is about one party, one group of accounts, or the whole association (null). */
function describeSubject(subject: ComparedFigure['of'], names: Names) {
  if (subject === null) return { party: null, group: null };
  if (isOfParty({ of: subject })) return { party: { id: subject, name: names.get(subject) ?? null }, group: null };
  return { party: null, group: subject as AccountGroup };
}

/** Splits the figures into amounts of money and counts, each with its name in the API. */
function showFigures(figures: readonly ComparedFigure[], currency: Currency, names: Names) {
  const amounts: object[] = [];
  const counts: object[] = [];
  for (const { figure, of: subjectId, opening, recomputed, shown: storedValue } of figures) {
    const subject = describeSubject(subjectId, names);
    const shown = storedValue ?? 0;
    if (isKeyOf(countNames, figure)) counts.push({ ...subject, name: countNames[figure], recomputed, shown });
    if (isKeyOf(amountNames, figure))
      amounts.push({
        ...subject,
        name: amountNames[figure],
        opening: opening === null ? null : money(opening, currency),
        ...mapValues({ recomputed, shown, difference: shown - recomputed }, (minor) => money(minor, currency)),
      });
  }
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
    const scope = await inspectPeriod(viewer, { at: 'FIGURES', view: 'REPLAY' }, models);
    const log = { scope, models };
    const { period, remarks = [] } = (await recomputeInTurn(moveIntoPermit(args, log), models)) ?? {};
    if (!period) return null;
    const { start: startsAt, asOf, figures, currency, given: openingValues } = period;
    return {
      startsAt,
      asOf,
      agrees: remarks.every(({ harmless }) => harmless),
      ...showFigures(figures, currency, await loadNames(figures, log.scope, models)),
      givenBalances: openingValues.balances,
      givenActions: openingValues.actions,
      givenCommitments: openingValues.commitments,
    };
  },
});
