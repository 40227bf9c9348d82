// The query `results`, which has savings, participation and trust for a period. The query itself only checks the rights
// and returns an `Answer`. The fields below it, such as `total` and `byMonth`, load the sheet of result lines when the
// first of them needs it, and add up the lines in their own grouping.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Type } from '@sinclair/typebox';
import { memoize, once } from 'es-toolkit';
import {
  addUpResults,
  computed,
  periodResultsShape,
  recordedRow,
  resultRowShape,
  resultsFormulaVersion,
  rowsByAction,
  rowsByEnd,
  rowsByKind,
  rowsByMember,
  rowsByMonth,
  totalRow,
  type PeriodResults,
  type ResultRow,
  type ResultSheet,
} from '@jointly/indicators';
import {
  described,
  earliest,
  groupBy,
  instantSchema,
  later,
  moneySchema,
  orThrow,
  type Instant,
  type Money,
} from '@jointly/kernel';
import {
  accounts,
  associationShape,
  consortia,
  defineDocument,
  enterpriseShape,
  recordedActionShape,
} from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { describeProperty } from '../../core/graphql/types/output';
import { DateTime } from '../../core/graphql/types/scalars';
import { listQuarterEnds } from '../../core/lists/period';
import { listMembersDuring } from '../../core/queries/members-during';
import { requireAssociation } from '../../core/queries/states';
import type { ReadModels } from '@jointly/installation';
import { smallestGroup } from '../programme/training.fields';
import { participation, SavingsArgs } from './indicators.fields';
import { permittedMoment, requireScope } from './permitted-scope';
import { listEnterprises, permitQuestion, readSheet, type Sheet } from './result-sheet';
import { ResultsArgs } from './results.args';
import { readRunningCosts } from './running-costs';
import { backingField, readBacking } from '../accounts/saving-backing';
import type { Viewer } from '../../core/rights/viewer';

const waitsFor = [...participation.waitsFor, consortia];

export const resultsShape = defineDocument(
  'PeriodResults',
  'What joint actions achieved in a period. Begin with `total`, and break it down with the fields that begin with "by".',
  {
    periodStartsAt: described(instantSchema, 'The first moment that counts.'),
    periodEndsAt: described(instantSchema, 'The first moment that no longer counts.'),
    formulaVersion: computed.formulaVersion,
  },
);

type Grouping = (sheet: Sheet) => ResultRow | ResultRow[];

/** What `results` passes to its fields. Each figure is computed once, and only if a client asks for it. */
export interface Answer {
  readonly addUp: (grouping: Grouping) => Promise<ReturnType<Grouping>>;
  readonly loadLines: () => Promise<ResultSheet['lines']>;
  readonly details: () => Promise<PeriodResults>;
  readonly loadRunningCosts: () => Promise<Money | null>;
  readonly loadBacking: () => ReturnType<typeof readBacking>;
}

/** Returns a function that adds up a grouping. Its calls run one at a time, and other requests go first before each. */
function addUpInTurns(loadSheet: () => Promise<Sheet>): Answer['addUp'] {
  let previousGrouping: Promise<unknown> | undefined;
  return (grouping) => {
    const rows = Promise.all([loadSheet(), previousGrouping]).then(async ([loadedSheet]) => {
      await nextTurn();
      return grouping(loadedSheet);
    });
    previousGrouping = rows;
    return rows;
  };
}

/** @throws Fault */
export const results = defineField('Query', 'results', {
  description:
    'Savings, participation and trust in a period, by default the last 12 months. This is the recommended way to all three. For coordinators and treasurers, a consortium’s officers, and auditors within their permit. Members get their own figures. Roles that see only totals use `quarterTotals`, `Cluster.quarters` or `JointAction.results`.',
  type: resultsShape,
  args: ResultsArgs,
  cost: 2_000,
  waitsFor: [...waitsFor, accounts],
  async answer(viewer, args, models) {
    const question = await permitQuestion(viewer, args, models);
    const { scope, period, asOf, listMonthEnds, currency, enterprises, version } = question;
    const members = listMembersDuring(enterprises, period, asOf);
    // With `args.end`, the details count by when they were recorded. Otherwise the option `known` makes them count by
    // when they happened.
    const isAsRecorded = Boolean(args.end);
    const detailOptions = isAsRecorded ? { currency, members } : { currency, members, known: { asOf, version } };
    const loadSheet = once(() => readSheet(question, models));
    return {
      periodStartsAt: period.from,
      periodEndsAt: period.until,
      formulaVersion: version ?? resultsFormulaVersion,
      addUp: memoize(addUpInTurns(loadSheet)),
      loadLines: async () => (await loadSheet()).lines,
      details: once(() => models.periods.results(scope, period, { ...detailOptions, monthEnds: listMonthEnds() })),
      loadBacking: once(async () => readBacking((await loadSheet()).lines, models, asOf)),
      loadRunningCosts: once(() => readRunningCosts(viewer, args, question, models)),
    };
  },
});

export const runningCosts = defineField(resultsShape, 'runningCosts', {
  description:
    'The association’s own expenses in the period, such as rent and wages, as its annual statement counts them. They belong to no joint action, and are not deducted from `saved`. Null if a filter is given, or the viewer may not see the books.',
  type: moneySchema,
  nullable: true,
  cost: 100,
  resolve: (answer: Answer) => answer.loadRunningCosts(),
});

export const total = defineField(resultsShape, 'total', {
  description: 'All three figures for the whole period.',
  type: resultRowShape,
  cost: 100,
  resolve: (answer: Answer) => answer.addUp(totalRow),
});

export const backing = defineField(resultsShape, 'savingBacking', {
  ...backingField,
  resolve: (answer: Answer) => answer.loadBacking(),
});

export const recorded = defineField(resultsShape, 'recorded', {
  description: 'The part of `total` that comes from joint actions which were recorded afterwards.',
  type: resultRowShape,
  cost: 100,
  resolve: (answer: Answer) => answer.addUp(recordedRow),
});

export const resultsStartAt = defineField(associationShape, 'resultsStartAt', {
  description:
    'The first moment that can have results: its founding, or the day of an older recorded action or use of a machine.',
  type: instantSchema,
  cost: 50,
  waitsFor,
  async answer(_viewer, _args, { directory, periods, bookings }) {
    const { foundedAt } = orThrow(await directory.association(), 'the association');
    const start = earliest(foundedAt, (await bookings.startOfLogbooks()) ?? foundedAt);
    return (await periods.recordedDays()).flatMap(({ times }) => times).reduce(earliest, start);
  },
});

const defineBreakdown = (name: string, grouping: Grouping, description: string) =>
  defineField(resultsShape, name, {
    description,
    type: Type.Array(resultRowShape),
    cost: 300,
    resolve: (answer: Answer) => answer.addUp(grouping),
  });

const rowsByQuarter: Grouping = (sheet) =>
  rowsByEnd(sheet, listQuarterEnds(sheet.period.from, sheet.period.until, sheet.timeZone));

export const breakdowns = [
  defineBreakdown('byMonth', rowsByMonth, 'Each month in the association’s time zone, the earliest first.'),
  defineBreakdown(
    'byQuarter',
    rowsByQuarter,
    'Each quarter of the calendar in the association’s time zone, the earliest first. The period can cut the first and the last one short. A member that took part in several of its months counts once.',
  ),
  defineBreakdown('byKind', rowsByKind, 'Each kind of joint action in which something happened.'),
  defineBreakdown('byAction', rowsByAction, 'Each joint action in which something happened, the largest saving first.'),
  defineBreakdown(
    'byMember',
    rowsByMember,
    'Each member, also one that did nothing, the largest saving first. Their savings add up to `total.membersSaved`.',
  ),
];

export const details = Object.keys(periodResultsShape.properties).map((name) =>
  defineField(resultsShape, name, {
    ...describeProperty(periodResultsShape, name),
    resolve: async (answer: Answer) => (await answer.details())[name as keyof PeriodResults],
  }),
);

type Subject = Pick<ResultsArgs, 'actionId' | 'enterpriseId'>;

/** The lines of all times, or of the period of an auditor's permit. @throws Fault */
async function readPermittedLines(viewer: Viewer, subject: Subject, models: ReadModels) {
  const { start, ...scope } = await requireScope(viewer, subject, models);
  const end = permittedMoment(viewer, {});
  const { currency } = await requireAssociation(models);
  const isPermitted = (time: string) => (!start || time >= start) && (!end || time < end);
  const lines = (await models.results.lines(scope)).filter(({ at }) => isPermitted(at));
  return { lines, currency, until: end ?? later(models.clock.now(), 1) };
}

async function readRow(viewer: Viewer, subject: Subject, models: ReadModels, start?: Instant | null) {
  const { lines: allLines, currency, until } = await readPermittedLines(viewer, subject, models);
  const lines = allLines.filter(({ at }) => !start || at >= start);
  // A joint action's period begins with its first result, so members that had left before it don't count.
  const from = lines.map(({ at }) => at).reduce(earliest, later(until, -1));
  const members = subject.enterpriseId
    ? [subject.enterpriseId]
    : listMembersDuring(await listEnterprises(subject, models), { from, until });
  return addUpResults(lines, currency, members);
}

const rowField = { type: resultRowShape, nullable: true, cost: 50, waitsFor };

class StartArgs {
  @OptionalArg(DateTime, 'The first moment that counts. Absent for all times.')
  start?: Instant | null;
}

export const resultsOfEnterprise = defineField(enterpriseShape, 'results', {
  ...rowField,
  description: 'Its savings, participation and kept commitments. Null if the viewer may not see them.',
  args: StartArgs,
  answer: async (viewer, { id: enterpriseId, start }, models) =>
    (await viewer.sees(enterpriseId)) ? readRow(viewer, { enterpriseId }, models, start) : null,
});

export const resultsByMember = defineField(recordedActionShape, 'resultsByMember', {
  ...rowField,
  description: 'The `results` of each member that has any. Null if the viewer may not see all members.',
  type: Type.Array(resultRowShape),
  async answer(viewer, { id: actionId }, models) {
    if (!viewer.seesMembers) return null;
    const { lines, currency } = await readPermittedLines(viewer, { actionId }, models);
    return [...groupBy(lines, ({ enterprise }) => enterprise ?? '')].flatMap(([enterpriseId, ofMember]) =>
      enterpriseId ? { ...addUpResults(ofMember, currency, [enterpriseId]), enterpriseId } : [],
    );
  },
});

export const backingInAction = defineField(JointAction, 'savingBacking', {
  ...rowField,
  type: backingField.type,
  description: `${backingField.description} Also null if the viewer may not see all members.`,
  async answer(viewer, { id: actionId }, models) {
    if (!viewer.seesMembers) return null;
    return readBacking((await readPermittedLines(viewer, { actionId }, models)).lines, models);
  },
});

export const resultsInAction = defineField(JointAction, 'results', {
  ...rowField,
  description:
    'The savings, participation and kept commitments of one member or of all. Null if the viewer may not see them. Roles that see only totals get null until three members have taken part, and can use `Query.savings` and `Query.participation`.',
  args: SavingsArgs,
  async answer(viewer, { id: actionId, ...args }, models): Promise<ResultRow | null> {
    if (!args.enterpriseId && viewer.seesTotals) {
      const row = await readRow(viewer, { actionId }, models);
      if (viewer.seesMembers) return row;
      // `participants` is a ratio, and its `k` is the number of members that took part.
      const participantCount = row.participants.k;
      // The total of a small group would show whose bill was reduced or written off.
      return participantCount < smallestGroup ? null : { ...row, account: null };
    }
    const enterpriseId = args.enterpriseId ?? (await viewer.ownEnterprises())[0];
    if (!enterpriseId || !(await viewer.sees(enterpriseId))) return null;
    return readRow(viewer, { actionId, enterpriseId }, models);
  },
});
