// An export for a period hides the earlier events, and has one extra line instead. This file builds that line on the
// server. The line has the opening values, which come from the log, and the period's figures, which come from the same
// read models as the pages. An auditor recomputes the figures from the opening values and the period's events.
import { balancesOfYear, findJudgingTime, type FigureTime } from '@jointly/domain';
import type { MembershipState, ResultLine } from '@jointly/indicators';
import { getOrAdd, instant, later, latest } from '@jointly/kernel';
import type { AssociationId, Currency, Instant, Money } from '@jointly/kernel';
import { parseEntry, type ParsedEntry } from '../entry';
import { isShownUnder, type VisibleScope } from '../exports/scope';
import type { BackingSource } from '../figures/backing';
import type { ShownFigure } from '../figures/figures';
import { CarryOver } from './carry-over';
import { PeriodCheck } from './check';
import { Effects } from './effects';
import { isShown, type Counted } from './facts';
import { groupBalances, isInPeriod, periodFigures } from './figures';
import { periodLine } from './line';
import { postedLines } from './opening';

/** An answer of a read model, with the number of the last event that it includes. */
type Dated<Answer> = Answer & { readonly sequence: number };

/** The log and the read models. `upTo` asks for an answer as it was after the event with that number. */
export interface PeriodSource extends BackingSource {
  readonly association: AssociationId;
  readonly log: {
    rows(association: AssociationId, from: number, to: number): Iterable<Pick<ParsedEntry, 'sequence' | 'body'>>;
  };
  readonly indicators: {
    time(): Promise<Dated<Pick<FigureTime, 'closures'>>>;
    memberships(upTo: number): Promise<MembershipState>;
  };
  readonly results: BackingSource['results'] & {
    lines(scope: object, limit: { asOf?: Instant; upTo: number; version?: number }): Promise<ResultLine[]>;
  };
  readonly accounts: {
    books(indicatorTime?: {
      upTo: number;
    }): Promise<Dated<{ readonly balances: readonly { account: string; balance: Money }[] }>>;
  };
}

type Period = Pick<VisibleScope, 'start' | 'end' | 'lateEvents'>;

/** Lets a server answer other requests. */
export type Pause = () => Promise<unknown>;

/** The number of events that are read between two pauses. */
const eventsAtOnce = 200;

export type LogSource = Pick<PeriodSource, 'association' | 'log'>;

export async function* entriesUpTo(
  last: number,
  { association, log }: LogSource,
  pause?: Pause,
  first = 1,
): AsyncGenerator<ParsedEntry> {
  for (const { sequence, body } of log.rows(association, first, last)) {
    yield parseEntry(sequence, body);
    if (sequence % eventsAtOnce === 0) await pause?.();
  }
}

type OnEvent = (sequence: number, countedEvent: Counted) => void;

/**
 * Collects the opening values from the log. It reads to the end of the period, but no further than the read models of
 * indicators and accounts have come. `sequence` and `asOf` of the result say where it stopped.
 */
async function readLog(source: PeriodSource, { start, end }: Period, pause?: Pause, onEvent?: OnEvent) {
  const indicatorTime = await source.indicators.time();
  const books = await source.accounts.books();
  const carryOver = new CarryOver(start ?? null);
  const progress = { sequence: 0, asOf: instant(0), currency: '' as Currency };
  for await (const entry of entriesUpTo(indicatorTime.sequence, source, pause)) {
    const { sequence, place } = entry;
    if (end && place.recordedAt >= end) {
      const lastMomentOfPeriod = later(end, -1);
      return { carryOver, ...progress, asOf: lastMomentOfPeriod };
    }
    if (!isShown(entry)) break;
    const isMissingFromBooks = sequence > books.sequence && postedLines(entry.event).length > 0;
    if (isMissingFromBooks) break;
    if (entry.event.type === 'AssociationFounded') progress.currency = entry.event.data['currency'] as Currency;
    const countedEvent = carryOver.take(entry);
    onEvent?.(sequence, countedEvent);
    progress.sequence = sequence;
    progress.asOf = latest(progress.asOf, place.recordedAt);
  }
  return { carryOver, ...progress };
}

/** The states of all streams are needed only in here, so their memory is free before the read models are asked. */
async function readOpening(source: PeriodSource, period: Period, pause?: Pause, onEvent?: OnEvent) {
  const { carryOver, sequence, asOf, currency } = await readLog(source, period, pause, onEvent);
  // If the association was closed at that moment, debts are judged as of the time when it closed.
  const judgedAt = findJudgingTime(asOf, await source.indicators.time());
  const closure = judgedAt < asOf && { closedAt: judgedAt };
  const times = { start: period.start ?? null, end: period.end ?? null, sequence, asOf, ...closure, currency };
  const { balances: balancesBeforePeriod } = carryOver;
  /** Groups balances as a statement does. The income and expenses from before the period become one sum. */
  const toStatement = (balances: ReadonlyMap<string, number>) =>
    groupBalances(balancesOfYear(balancesBeforePeriod, balances));
  const late = period.lateEvents && { lateEvents: [...period.lateEvents.values()] };
  const opening = { ...times, ...late, balances: toStatement(balancesBeforePeriod), ...carryOver.values(times) };
  return { opening, toStatement };
}

/** Builds the export's line with the opening values, from the log, and the server's figures, from its read models. */
async function readPeriodLine(source: PeriodSource, period: Period, pause?: Pause, onEvent?: OnEvent) {
  const { opening, toStatement } = await readOpening(source, period, pause, onEvent);
  const { sequence, asOf, currency } = opening;
  const books = await source.accounts.books({ upTo: sequence });
  const closingBalances = new Map(books.balances.map(({ account, balance }) => [account, balance.minor]));
  const allJointActions = {};
  const shownByServer = {
    balances: toStatement(closingBalances),
    lines: await source.results.lines(allJointActions, { asOf, upTo: sequence }),
    memberships: await source.indicators.memberships(sequence),
  };
  const figures = periodFigures(shownByServer, opening);
  const lines = shownByServer.lines.filter((line) => isInPeriod(line, opening));
  const backing = await source.results.backing({ lines, currency, mandates: await source.directory.mandates() }, asOf);
  return { sequence, line: periodLine(source.association, { opening, figures, backing }) };
}

/**
 * Returns the line for an export under a permit, in a list. The list is empty if the permit is limited to some joint
 * actions, or if its period ends before the association was founded.
 */
export async function shownPeriod(source: PeriodSource, scope: VisibleScope, pause?: Pause): Promise<ShownFigure[]> {
  if (scope.actions) return [];
  const { sequence, line } = await readPeriodLine(source, scope, pause);
  return sequence > 0 ? [line] : [];
}

/**
 * Gives on the server what `verify` gives for the export of a period. Undefined if it ends before the founding.
 * The opening values are known only after the period's last event, so the events' effects are kept until then.
 */
export async function recomputePeriod(source: PeriodSource, period: Period, pause?: Pause) {
  const effectsByTurn = new Map<number, Effects>();
  const keepEffects: OnEvent = (sequence, countedEvent) => {
    if (!isShownUnder(period, countedEvent.event)) return;
    const turn = Math.floor(sequence / eventsAtOnce);
    getOrAdd(effectsByTurn, turn, () => new Effects()).add(sequence, countedEvent);
  };
  const { sequence, line } = await readPeriodLine(source, period, pause, keepEffects);
  if (sequence === 0) return undefined;
  const check = new PeriodCheck();
  check.take(line);
  for (const [turn, effects] of effectsByTurn) {
    check.takeEffects(effects);
    effectsByTurn.delete(turn);
    await pause?.();
  }
  return check.result();
}
