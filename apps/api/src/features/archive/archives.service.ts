import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { attempt } from 'es-toolkit';
import type { FastifyReply } from 'fastify';
import { formatPassphrase, writeWithPassphrase, type Bytes } from '@jointly/backup';
import { TakeArchive } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import type { RequestContext } from '../../core/graphql/context';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault } from '../../core/http/fault';
import { INSTALLATION } from '../../core/installation/tokens';
import { Queries } from '../../core/queries/queries.service';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';
import { loadLeaving } from '../../core/queries/states';
import { inspect } from '../../core/rights/inspect';
import type { Viewer } from '../../core/rights/viewer';
import { downloadHeaders, exportCost, exportModels, readExportContents } from '../log-export/export-lines';
import { generateFiles } from './files';
import { archiveListModels, readArchiveLists } from './lists';

/**
 * How many bytes cost one unit of the sender's work budget. Compressing and encrypting a megabyte takes about 40 ms.
 */
const bytesForUnitOfCost = 250;

const accessToArchive = defineQuery({
  waitsFor: [],
  async answer(viewer, _args: object, models) {
    const { archiveAllowedAt: allowedAt } = await loadLeaving(models);
    return { viewer, allowedAt, refusal: await refusalNow(TakeArchive, {}, viewer, models) };
  },
});

/**
 * Reads the lists first and then the log, so that the log has every event behind the lists. If the viewer is an
 * auditor, `inspect` records the access.
 */
const contentsOfArchive = defineQuery({
  waitsFor: [...exportModels, ...archiveListModels],
  latest: true,
  async answer(viewer, _args: object, models) {
    const scope = await inspect(viewer, { at: 'HISTORY', view: 'EXPORT' }, models);
    const lists = await readArchiveLists(viewer, models);
    return { lists, log: await readExportContents(scope, models) };
  },
});

/** Sends an association its archive: one encrypted file with its log, papers and lists. */
@Injectable()
export class Archives {
  constructor(
    private readonly queries: Queries,
    private readonly budget: WorkBudget,
    @Inject(INSTALLATION) private readonly installation: Installation,
  ) {}

  /**
   * Finds whether the viewer may download the archive, and its passphrase. That is derived from the server's secret,
   * and stored nowhere. Officers get another passphrase than auditors, since an auditor's file shows members' votes.
   */
  async findAccess(context: RequestContext) {
    const { viewer, allowedAt, refusal } = await this.queries.ask(context, accessToArchive, {});
    const { association, isCoordinatorOrTreasurer: hidesVotes } = viewer;
    const secret = this.installation.keys.secrets.fingerprint(`archive of ${association} ${allowedAt} ${hidesVotes}`);
    const passphrase = formatPassphrase(Buffer.from(secret, 'base64url').toString('hex', 0, 14));
    return { viewer, refusal, passphrase, hidesVotes };
  }

  /** @throws Fault FORBIDDEN, RATE_LIMITED */
  async send(context: RequestContext, reply: FastifyReply): Promise<FastifyReply> {
    const { installation, budget } = this;
    budget.spend(context.holder, exportCost(0));
    const { viewer, refusal, passphrase, hidesVotes } = await this.findAccess(context);
    if (refusal) throw new Fault('FORBIDDEN', refusal.message, 403);
    const { association } = viewer;
    const eventCount = installation.models.log.sizeOf(association);
    // The log is read twice, and the lists cost about as much as a third reading.
    budget.spend(context.holder, exportCost(3 * eventCount));
    const contents = await this.queries.ask(context, contentsOfArchive, {});
    const files = generateFiles({ ...contents, association, hidesVotes }, installation);
    const bytes = this.deliver(writeWithPassphrase(files, passphrase), context, viewer, reply);
    return reply
      .headers(downloadHeaders('application/vnd.age', `${association}-${eventCount}.tar.gz.age`))
      .send(Readable.from(bytes, { objectMode: false }));
  }

  /** Passes the bytes on as fast as the work budget allows. A download that is cut off is not recorded. */
  private async *deliver(bytes: Bytes, { holder }: RequestContext, viewer: Viewer, reply: FastifyReply): Bytes {
    for await (const chunk of bytes) {
      const spend = () => this.budget.spend(holder, chunk.length / bytesForUnitOfCost);
      // `spend` throws while the budget is used up.
      while (attempt(spend)[0]) await sleep(100);
      yield chunk;
    }
    // The answer to HEAD has no body, though these bytes may be read.
    if (reply.request.method === 'HEAD') return;
    const { association, person: actor, signInBy } = viewer;
    const command = { type: TakeArchive.type, association, actor, ...ifSet({ signInBy }), data: {} };
    finished(reply.raw)
      .then(() => this.installation.executor.execute({ ...command, idempotencyKey: randomUUID() }))
      .catch((err: unknown) => reply.log.warn({ err }, 'the download of an archive was not recorded'));
  }
}
