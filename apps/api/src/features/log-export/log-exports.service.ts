import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { orThrow } from '@jointly/kernel';
import { Inject, Injectable } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import {
  asExported,
  countTreeEvents,
  evidenceInTree,
  exportedTrees,
  exportLine,
  readExportFigures,
  type ShownFigure,
  type VisibleScope,
} from '@jointly/audit';
import type { LogTree } from '@jointly/event-store';
import type { AllReadModels } from '@jointly/installation';
import { accounts, directory, facts, readSignedStatements } from '@jointly/read-models';
import { withLateEvents } from '../../core/rights/late-entries';
import type { RequestContext } from '../../core/graphql/context';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault, forbidden } from '../../core/http/fault';
import { READ_MODELS } from '../../core/installation/tokens';
import { Queries } from '../../core/queries/queries.service';
import { defineQuery } from '../../core/queries/query';
import { inspect } from '../../core/rights/inspect';

/** Other requests are answered after this many characters were written. */
const stepLength = 200_000;

/**
 * Returns what an export costs of a person's work budget, which limits the load that the person can cause. An event
 * takes about 30 µs. The cost is capped at half of the budget that a person can save up.
 */
const exportCost = (eventCount: number): number => Math.min(2_000 + 3 * eventCount, 250_000);

interface Contents {
  readonly trees: readonly LogTree[];
  readonly scope: VisibleScope;
  readonly figures: readonly ShownFigure[];
}

/**
 * Checks and records the auditor's access. It returns the number of events and a function that reads the contents, so
 * that the caller can charge the work budget first.
 * @throws Fault FORBIDDEN
 */
const contentsOfExport = defineQuery({
  waitsFor: [facts, accounts, directory],
  async answer(viewer, _args: object, models) {
    const { association } = viewer;
    if (viewer.isCoordinatorOrTreasurer)
      throw forbidden(
        'An export shows how each member voted, so coordinators and treasurers don’t get it. Invite an auditor.',
      );
    const permitted = await inspect(viewer, { at: 'HISTORY', view: 'EXPORT' }, models);
    // The figures are read before the trees, so that the export has all events that they follow from.
    const readContents = async (): Promise<Contents> => {
      const statements = await readSignedStatements(permitted, models);
      // A year may have been closed since the look was recorded.
      const scope = await withLateEvents(permitted, models);
      const figures = await readExportFigures(models, { scope, statements, pause: nextTurn });
      return { scope, figures, trees: exportedTrees(models.log.trees(), association) };
    };
    return { events: countTreeEvents(exportedTrees(models.log.trees(), association)), readContents };
  },
});

/** Throws the error again. The fault FORBIDDEN has the HTTP status 200 for GraphQL, and gets 403 for this download. */
function rethrowWithHttpStatus(error: unknown): never {
  throw error instanceof Fault && error.code === 'FORBIDDEN' ? new Fault(error.code, error.message, 403) : error;
}

/** Sends the log in the format of `jointly audit export`. The keys that decrypt names are not included. */
@Injectable()
export class LogExports {
  constructor(
    private readonly queries: Queries,
    private readonly budget: WorkBudget,
    @Inject(READ_MODELS) private readonly models: AllReadModels,
  ) {}

  /**
   * Streams the export as a download. The header `jointly-events` has the number of events, for a progress bar.
   * @throws Fault FORBIDDEN, RATE_LIMITED
   */
  async send(context: RequestContext, reply: FastifyReply): Promise<FastifyReply> {
    // The cost of an empty export is charged first, so that a refused request costs something too.
    this.budget.spend(context.holder, exportCost(0));
    const { events: eventCount, readContents } = await this.queries
      .ask(context, contentsOfExport, {})
      .catch(rethrowWithHttpStatus);
    this.budget.spend(context.holder, exportCost(eventCount));
    const contents = await readContents();
    const { association, size } = orThrow(contents.trees.at(-1), 'the tree of the exported association');
    return reply
      .headers({
        // As plain text it is compressed on its way.
        'content-type': 'text/plain; charset=utf-8',
        'content-disposition': `attachment; filename="${association}-${size}.ndjson"`,
        'cache-control': 'private, no-store',
        'x-content-type-options': 'nosniff',
        'jointly-events': String(countTreeEvents(contents.trees)),
      })
      .send(Readable.from(inSteps(generateLines(contents, this.models)), { objectMode: false }));
  }
}

/** Yields the lines of the export. Each figure follows the event at which it was calculated. */
function* generateLines({ trees, scope, figures }: Contents, { log, signingKey }: AllReadModels): Generator<string> {
  const origin = { logId: log.identity.logId, epoch: log.identity.restoreEpoch };
  const ignoreProgress = () => {};
  for (const tree of trees) {
    for (const record of evidenceInTree(log, tree, ignoreProgress, { signingKey })) {
      // `record.is` names the kind of a record, such as an event or a signed checkpoint.
      // An unreadable event breaks the download off. The log of the server says why.
      if (record.is === 'unreadable')
        throw new Error(`Event ${record.sequence} of ${record.association}: ${record.says}.`);
      if (record.is !== 'event') {
        yield exportLine(origin, record);
        continue;
      }
      yield exportLine(origin, { ...record, entry: asExported(record.entry, scope) });
      for (const figure of figures) {
        const followsEvent = figure.association === tree.association && figure.sequence === record.entry.sequence;
        if (followsEvent) yield exportLine(origin, figure);
      }
    }
  }
}

/** Joins lines into chunks. They are made only as fast as the client takes them. */
async function* inSteps(lines: Iterable<string>): AsyncGenerator<string> {
  let text = '';
  for (const line of lines) {
    text += `${line}\n`;
    if (text.length < stepLength) continue;
    yield text;
    text = '';
    await nextTurn();
  }
  yield text;
}
