import { Readable } from 'node:stream';
import { orThrow } from '@jointly/kernel';
import { Inject, Injectable } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { countTreeEvents, exportedTrees } from '@jointly/audit';
import type { AllReadModels } from '@jointly/installation';
import type { RequestContext } from '../../core/graphql/context';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault, forbidden } from '../../core/http/fault';
import { READ_MODELS } from '../../core/installation/tokens';
import { Queries } from '../../core/queries/queries.service';
import { defineQuery } from '../../core/queries/query';
import { inspect } from '../../core/rights/inspect';
import { downloadHeaders, exportCost, exportModels, readExportContents, streamExport } from './export-lines';

/**
 * Checks and records the auditor's access. It returns the number of events and a function that reads the contents, so
 * that the caller can charge the work budget first.
 * @throws Fault FORBIDDEN
 */
const contentsOfExport = defineQuery({
  waitsFor: exportModels,
  async answer(viewer, _args: object, models) {
    const { association } = viewer;
    if (viewer.isCoordinatorOrTreasurer)
      throw forbidden(
        'An export shows how each member voted, so coordinators and treasurers don’t get it. Invite an auditor.',
      );
    const permitted = await inspect(viewer, { at: 'HISTORY', view: 'EXPORT' }, models);
    const readContents = () => readExportContents(permitted, models);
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
        ...downloadHeaders('text/plain; charset=utf-8', `${association}-${size}.ndjson`),
        'jointly-events': String(countTreeEvents(contents.trees)),
      })
      .send(Readable.from(streamExport(contents, this.models), { objectMode: false }));
  }
}
