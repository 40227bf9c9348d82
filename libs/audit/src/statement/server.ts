// What a server does with its whole log: it recomputes a statement for a page, and prepares statements for an export.
// A statement is that of a closed financial year. `scope` is what an auditor's permit shows. The auditor can't
// recompute what hidden events contribute, and has to take those sums as `given`.
import { earliest, later } from '@jointly/kernel';
import { isInScope, type VisibleScope } from '../exports/scope';
import type { ShownFigure } from '../figures/figures';
import { readPeriod } from '../period/line';
import type { Opening } from '../period/opening';
import { entriesUpTo, shownPeriod, type LogSource, type Pause, type PeriodSource } from '../period/server';
import { shownFigures, type ServerQueries } from '../stored-log';
import { statementsLine, type ShownStatement } from './export-line';
import { compareStatement } from './lines';
import { StatementReplay } from './replay';
import { selectLines, type SignedStatement } from './signed';
import { subtractSums } from './sums';
import { StatementTitles } from './titles';

/** Recomputes a statement from all events until its closing. Nothing is taken as given. */
export async function recomputeStatement(source: LogSource, statement: SignedStatement, pause?: Pause) {
  const replay = new StatementReplay([statement]);
  for await (const entry of entriesUpTo(statement.sequence, source, pause)) replay.take(entry);
  return compareStatement(statement, replay.sum(statement));
}

interface ExportRequest {
  readonly scope: VisibleScope;
  /** The statements that the permit reaches, in the order of their closings. */
  readonly statements: readonly SignedStatement[];
  readonly pause?: Pause;
}

/** Adds to each statement what the hidden events contribute. That follows from the log, and not from signed amounts. */
async function addGivenSums(source: LogSource, { scope, statements, pause }: ExportRequest, opening: Opening) {
  const ofAllEvents = new StatementReplay(statements);
  const ofShownEvents = new StatementReplay(statements, opening);
  const titles = new StatementTitles();
  const completed: ShownStatement[] = [];
  for await (const entry of entriesUpTo(statements.at(-1)?.sequence ?? 0, source, pause)) {
    titles.take({ is: 'event', entry });
    ofAllEvents.take(entry);
    if (entry.event && isInScope(entry.event, scope)) ofShownEvents.take(entry);
    const statement = statements.find(({ sequence }) => sequence === entry.sequence);
    if (!statement) continue;
    completed.push({
      ...statement,
      titles: titles.listFor(statement),
      given: subtractSums(ofAllEvents.sum(statement), ofShownEvents.sum(statement)),
    });
  }
  return completed;
}

/**
 * Adds the backing, which splits the year's saving by its evidence at the closing, such as payments in the books.
 * Payments that the permit hides don't count. Statements of early releases lack `showsResults`, and get no backing.
 */
async function addBacking({ results, directory }: PeriodSource, statement: ShownStatement, scope: VisibleScope) {
  const { book, year, currency, closedAt, sequence: upTo, resultsVersion: version } = statement;
  if (!statement.showsResults) return statement;
  const lines = selectLines(await results.lines({}, { upTo, version }), book, year);
  const request = { lines, currency, version, mandates: await directory.mandates() };
  const asOf = scope.end ? earliest(closedAt, later(scope.end, -1)) : closedAt;
  // A permit can also show late entries, which were made after its period. Those before the closing count too.
  const lateSequences = [...(scope.lateEvents?.values() ?? [])].flatMap(({ sequence }) =>
    sequence < upTo ? sequence : [],
  );
  return { ...statement, backing: await results.backing(request, asOf, lateSequences) };
}

/** Returns the lines with the server's figures for an export: of all times or of a period, and of closed statements. */
export async function readExportFigures(
  source: PeriodSource & ServerQueries,
  request: ExportRequest,
): Promise<ShownFigure[]> {
  const { scope, statements, pause } = request;
  const isLimited = Boolean(scope.actions ?? scope.start ?? scope.end);
  const figures = await (isLimited ? shownPeriod(source, scope, pause) : shownFigures(source));
  const [firstFigure] = figures;
  if (!firstFigure || statements.length === 0) return figures;
  const period = readPeriod(firstFigure);
  const shownStatements = period ? await addGivenSums(source, request, period.opening) : statements;
  const backed = [];
  for (const statement of shownStatements) backed.push(await addBacking(source, statement, scope));
  return [...figures, statementsLine(source.association, backed)];
}
