// Shows a joint action, the books or the indicators as they were at a moment, and what the last event changed.
import { ID, Int } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { Min } from 'class-validator';
import { once } from 'es-toolkit';
import { instantSchema, isWithin } from '@jointly/domain';
import { trustExplanationShape } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { described, earliest, instant, nullable, type Instant } from '@jointly/kernel';
import { accounts, defineDocument, facts } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { defineQuery, type ReadModel } from '../../core/queries/query';
import { mostFolded } from '../../core/queries/past-models';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { inspectPeriod, inspectOnce, isFull } from '../../core/rights/inspect';
import { findEventByNumber, loadLogEntries, type VisibleLog } from './log-entries';
import { logEntryShape, underPermit } from './log-entry-shapes';
import { waitsFor } from './log.fields';
import { withAmounts } from './minor-units';
import { loadNames } from './names';
import {
  booksOfAllTimes,
  indicatorsOfAllTimes,
  actionFromStream,
  readRecordingTime,
  explainTrustAt,
  type Replayed,
  type ReplayMoment,
} from './past-states';
import { booksOfPeriod, findLastBefore, indicatorsOfPeriod } from './period-states';
import { recordedFieldShape, shownFields } from './recorded-fields';
import { compareStates, listState, maxShownRows } from './state-rows';
import { requireAction } from './trace.fields';

const cutShape = defineDocument('CutList', 'A list of which only the last rows are shown.', {
  field: described(Type.String(), 'The field whose rows they are.'),
  count: described(Type.Integer(), 'The number of all its rows.'),
});

const replayShape = defineDocument('Replay', 'Something as it was at a moment in the past.', {
  asOf: described(instantSchema, 'The moment. It is never after now, or after the period of a permit.'),
  upTo: described(Type.Integer(), 'The number of the last event of the whole log until then.'),
  state: described(
    Type.Array(recordedFieldShape),
    `What was known then, with ${maxShownRows} rows of each list at most.`,
  ),
  cut: described(Type.Array(cutShape), 'The lists that have more rows.'),
  lastEntry: nullable(logEntryShape, 'The last event that counts. Null if nothing had happened yet.'),
  changes: described(Type.Array(recordedFieldShape), `What that event changed; ${maxShownRows} rows at most.`),
  previous: nullable(Type.Integer(), 'The `sequence` to ask for to go one event back. Null at the first.'),
  next: nullable(Type.Integer(), 'The `sequence` to ask for to go one event on. Null at the last that may be seen.'),
});

class MomentArgs {
  @OptionalArg(DateTime, 'What was recorded until then counts. Absent for now.')
  asOf?: Instant | null;

  @OptionalArg(Int, 'The number of the last event that counts, in place of `asOf`.')
  @Min(1, { message: 'must be 1 or more' })
  sequence?: number | null;
}

class ActionArgs extends MomentArgs {
  @Arg(ID, 'The joint action.')
  actionId!: string;
}

class IndicatorArgs extends MomentArgs {
  @OptionalArg(ID, 'Only those of this member. Absent for all members.')
  enterpriseId?: string | null;
}

const addMilliseconds = (at: Instant, milliseconds: number): Instant => instant(Date.parse(at) + milliseconds);

/** The moment as a time and as the number of the last event until then, both inside the permit. */
export async function findMoment({ asOf, sequence }: MomentArgs, log: VisibleLog): Promise<ReplayMoment> {
  const { scope, models } = log;
  const requestedTime = sequence ? findEventByNumber(sequence, models)?.recordedAt : asOf;
  const now = models.clock.now();
  // The moment is not after now, and is before the end of the permit, which is exclusive.
  const limit = scope.end ? earliest(now, addMilliseconds(scope.end, -1)) : now;
  const moment = earliest(requestedTime ?? now, limit);
  const page = { first: 1, backward: true, ...(sequence && { after: sequence + 1 }) };
  const untilMomentInclusive = { end: addMilliseconds(moment, 1) };
  const { entries } = await models.history.events.find(untilMomentInclusive, page);
  const [lastSequence = 0] = entries;
  return { asOf: moment, upTo: lastSequence };
}

const ifPermitted = (sequence: number | undefined, log: VisibleLog): number | null =>
  sequence && isWithin(log.scope, readRecordingTime(sequence, log)) ? sequence : null;

/**
 * Finds the numbers of three events of the subject: its last one up to the log's event `upTo` (`sequence`), the one
 * before that, and the next one. Each is undefined if there is no such event.
 */
async function findEventsAround(subject: Replayed, upTo: number, log: VisibleLog) {
  const latestTwo = await subject.events({ first: 2, after: upTo + 1, backward: true });
  const [sequence, previous] = latestTwo.entries;
  // If the moment is before the permit's period, the next event is the subject's first one within that period.
  const lastBeforePeriod = log.scope.start ? await findLastBefore(log.scope.start, log) : 0;
  const following = await subject.events({ first: 1, after: Math.max(upTo, lastBeforePeriod) });
  const [next] = following.entries;
  return { sequence, previous, next };
}

/** Returns the subject's state at the requested moment, what its last event changed, and the events to step to. */
async function replay(subject: Replayed, args: MomentArgs, log: VisibleLog) {
  const moment = await findMoment(args, log);
  const { asOf, upTo: lastSequence } = moment;
  const { sequence, previous, next } = await findEventsAround(subject, lastSequence, log);

  const statesBeforeFirstEvent: Awaited<ReturnType<Replayed['around']>> = { before: {}, after: {} };
  const states = sequence ? await subject.around(sequence, moment) : statesBeforeFirstEvent;
  const { before, after, atMoment = after } = states;
  const totals = sequence ? await subject.totals?.(lastSequence, asOf) : {};
  const { fields, cut } = listState({ ...atMoment, ...totals });
  const changes = compareStates(before, after);
  const names = await loadNames([fields, changes], log.scope, log.models);
  const { currency } = await requireAssociation(log.models);
  return {
    asOf,
    upTo: lastSequence,
    state: shownFields(withAmounts(fields, currency), names),
    cut,
    lastEntry: sequence ? (await loadLogEntries([sequence], log))[0] : null,
    changes: shownFields(withAmounts(changes, currency), names),
    previous: ifPermitted(previous, log),
    next: ifPermitted(next, log),
  };
}

/** @throws Fault FORBIDDEN, NOT_FOUND */
export const replayAction = defineField('Query', 'replayAction', {
  description: `A joint action as it was, folded from its events; from ${mostFolded} at most. ${underPermit}`,
  type: replayShape,
  args: ActionArgs,
  cost: 5_000,
  waitsFor,
  async answer(viewer, args, models) {
    const scope = await inspectOnce(viewer, { at: 'RECORDS', view: 'REPLAY', about: args.actionId }, models);
    const action = await requireAction(viewer, args.actionId, models);
    const log = { scope, models };
    return replay(actionFromStream(action.stream, log), args, log);
  },
});

type CreateReplayed = (log: VisibleLog, enterpriseId?: string | null) => Replayed;

interface WholeReplay {
  /** What an auditor's look is recorded as. */
  readonly looksAt: 'RECORDS' | 'FIGURES';
  readonly ofAllTimes: CreateReplayed;
  /** Serves a viewer whose permit covers only a period. */
  readonly ofPeriod: CreateReplayed;
  readonly readModel: ReadModel;
}

/** Defines the query for something that follows from all joint actions: the books, or the indicators. */
const defineWholeReplay = ({ looksAt, ofAllTimes, ofPeriod, readModel }: WholeReplay) =>
  defineQuery({
    waitsFor: [...waitsFor, readModel],
    async answer(viewer: Viewer, args: IndicatorArgs, models: ReadModels) {
      const scope = await inspectPeriod(viewer, { at: looksAt, view: 'REPLAY', about: args.enterpriseId }, models);
      const log = { scope, models };
      const createReplayed = isFull(log.scope) ? ofAllTimes : ofPeriod;
      const { enterpriseId } = args;
      const replayed = await replay(createReplayed(log, enterpriseId), args, log);
      return {
        ...replayed,
        ...(enterpriseId && { loadTrust: once(() => explainTrustAt(enterpriseId, replayed, log)) }),
      };
    },
  });

/** An answer that can explain a member's trust, which is calculated only if it is asked for. */
export interface WithTrust {
  readonly loadTrust?: () => ReturnType<typeof explainTrustAt>;
}

export const trustField = {
  type: trustExplanationShape,
  nullable: true,
  cost: 100,
  resolve: ({ loadTrust }: WithTrust) => loadTrust?.() ?? null,
};

export const trustOfReplay = defineField(replayShape, 'trust', {
  ...trustField,
  description:
    'For the indicators of one member: its reliability, commitment by commitment. Null otherwise, and under a permit that hides earlier times.',
});

export const replayBooks = defineField('Query', 'replayBooks', {
  description: `The association’s balance sheet and accounts as they were. Under a permit for a period, only members and suppliers have accounts of their own, and earlier income and expenses are one sum. ${underPermit}`,
  type: replayShape,
  args: MomentArgs,
  cost: 5_000,
  ...defineWholeReplay({
    looksAt: 'RECORDS',
    ofAllTimes: booksOfAllTimes,
    ofPeriod: booksOfPeriod,
    readModel: accounts,
  }),
});

export const replayIndicators = defineField('Query', 'replayIndicators', {
  description: `Participation, savings and reliability as they were, from ${mostFolded} facts at most. Under a permit for a period, they are the results of that period so far, without this limit. ${underPermit}`,
  type: replayShape,
  args: IndicatorArgs,
  cost: 18_000,
  ...defineWholeReplay({
    looksAt: 'FIGURES',
    ofAllTimes: indicatorsOfAllTimes,
    ofPeriod: indicatorsOfPeriod,
    readModel: facts,
  }),
});
