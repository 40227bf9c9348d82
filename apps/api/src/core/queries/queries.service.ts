// Answers queries with the rights of the person who asks.
//
// The read models follow the log with a short delay, so a query first waits for them. It must see everything up to
// `atLeast`, which is the position of the client's own last write. A page of the console also waits briefly for what
// other people have recorded, but is shown even if that wait times out.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { QueryBus, QueryHandler, type IQueryHandler } from '@nestjs/cqrs';
import { Inject, Injectable } from '@nestjs/common';
import { isDamage, type Position } from '@jointly/event-store';
import { getOrAdd, type AssociationId } from '@jointly/kernel';
import type { AcceptsGap } from '@jointly/projections';
import { directory } from '@jointly/read-models';
import type { Installation, AllReadModels } from '@jointly/installation';
import { associationUnknown, Viewers, type AssociationPerson } from '../auth/viewers.service';
import type { RequestContext } from '../graphql/context';
import { PerRequest } from '../graphql/per-request';
import { badInput, forbidden } from '../http/fault';
import { INSTALLATION, READ_MODELS } from '../installation/tokens';
import { limitedTo } from '../rights/limit';
import { modelsAt } from './past-models';
import { readModelNames, type QueryDefinition } from './query';
import { loadReader, type Reader } from '../rights/taking-part';
import type { Viewer } from '../rights/viewer';
import { modelsUntil } from './audited-models';
import { acceptingGaps } from './stopped-models';

/** A query on Nest's query bus, with the viewer and the position that the answer must include. */
class Question<Args = unknown> {
  constructor(
    readonly definition: QueryDefinition<Args, unknown>,
    readonly viewer: Viewer,
    readonly args: Args,
    readonly atLeast: Position | undefined,
    readonly recorded?: RecordedByOthers,
    readonly past?: RequestContext['past'],
    readonly readsUntil?: Reader['readsUntil'],
    readonly acceptsGap?: AcceptsGap,
  ) {}
}

const maxWaitMs = 2_000;
const maxWaitForOthersMs = 1_000;

/**
 * The end of the log when a page was opened, and the time until which the page waits for the read models to reach it.
 */
interface RecordedByOthers {
  readonly position: Position;
  readonly until: number;
}

/**
 * Waits briefly until the read models have what others recorded. A timeout is ignored: an older page is better than
 * none.
 */
async function waitForOthers(
  { status }: AllReadModels,
  projections: readonly string[],
  recorded: RecordedByOthers | undefined,
) {
  if (!recorded) return undefined;
  const remainingMs = recorded.until - Date.now();
  return status.waitFor(projections, recorded.position, remainingMs).catch(() => undefined);
}

/** Handles all queries: waits for the read models, then answers. */
@QueryHandler(Question)
export class QuestionHandler implements IQueryHandler<Question> {
  constructor(@Inject(READ_MODELS) private readonly models: AllReadModels) {}

  async execute(question: Question): Promise<unknown> {
    try {
      return await this.answer(question);
    } catch (error) {
      // The file of a read model is damaged and is being made again. The second attempt waits for it.
      if (isDamage(error)) return this.answer(question);
      throw error;
    }
  }

  private async answer(question: Question): Promise<unknown> {
    const { definition, viewer, args, atLeast, recorded, past, readsUntil, acceptsGap } = question;
    const projections = readModelNames(definition.waitsFor);
    await waitForOthers(this.models, projections, recorded);
    const position = definition.latest ? await this.models.head() : atLeast;
    await this.models.status.waitFor(projections, position ?? 0n, maxWaitMs);
    const models = this.models.of(viewer.association, definition.latest ? undefined : acceptsGap);
    if (past) return definition.answer(viewer, args, await modelsAt(past, models));
    const scope = readsUntil && viewer.permit?.scope;
    if (!scope) return definition.answer(viewer, args, models);
    return definition.answer(viewer, args, await viewer.once(modelsUntil, '', () => modelsUntil(scope, models)));
  }
}

/** The person who asks, and what the answer must include. */
interface RequestReader extends Reader {
  readonly atLeast: Position | undefined;
  readonly recorded: RecordedByOthers | undefined;
}

/**
 * What every query does: find the person, check that they take part in the association, wait until their own writes are
 * visible, and answer with their rights.
 */
@Injectable()
export class Queries {
  /** The requests for one message share an entry, under their `reader`. */
  private readonly readersByRequest = new PerRequest<Promise<RequestReader>>();

  constructor(
    private readonly bus: QueryBus,
    private readonly viewers: Viewers,
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(READ_MODELS) private readonly models: AllReadModels,
  ) {}

  /**
   * Answers a query with the rights of the request's sender. Equal questions within one request are answered once.
   * @throws Fault: ASSOCIATION_UNKNOWN, BAD_USER_INPUT, and the errors of the query itself
   */
  async ask<Args, Answer>(
    context: RequestContext,
    definition: QueryDefinition<NoInfer<Args>, Answer>,
    args: Args,
  ): Promise<Answer> {
    const pendingReader = getOrAdd(this.readersByRequest, context.reader ?? context, () =>
      this.identifyReader(context),
    );
    const { viewer, takesPart, limit, atLeast, recorded, readsUntil } = await pendingReader;
    if (!takesPart && !definition.isAboutViewer?.(viewer, args)) throw associationUnknown();
    if (limit?.allows && !(await limit.allows(args as object))) throw forbidden(limit.message);
    const question = new Question(
      definition,
      viewer,
      args,
      context.written ?? atLeast,
      recorded,
      context.past,
      readsUntil,
      acceptingGaps(context, atLeast),
    );
    const cacheKey = JSON.stringify(args);
    const answer = viewer.once(definition, cacheKey, () => this.bus.execute<Question<Args>, Answer>(question));
    if (!limit) return answer;
    // Auditors and former members get only a part of the answer.
    const isByIds = Array.isArray(args);
    return limitedTo(limit, await answer, isByIds) as Promise<Answer>;
  }

  /**
   * Whether a person takes part in an association now. For example, the address of a download was made for one person,
   * who may have left since then.
   */
  async takesPart(person: Pick<AssociationPerson, 'association' | 'person'>): Promise<boolean> {
    return (await loadReader(person, this.models.lastGoodOf(person.association))).takesPart;
  }

  /**
   * Forgets the request's viewer and its cached answers. It is called after a mutation, which may have outdated them.
   */
  renew(context: RequestContext): void {
    this.readersByRequest.delete(context);
  }

  private async identifyReader(context: RequestContext): Promise<RequestReader> {
    // A page or a download sends its queries one after another within this process. Yielding to the event loop here
    // lets other requests be answered between these queries.
    if (context.isPage) await nextTurn();
    // `reader` is the receiver of a message that the server is writing. Everybody else is known by their token.
    const sender = context.reader ?? (await this.viewers.identify(context));
    // A subscription (`live`) ignores audit permits. Each read under a permit is recorded as an event, and that event
    // would make the subscription read again.
    const person = { ...sender, ignoresPermit: Boolean(context.live), isCounting: Boolean(context.isCounting) };
    const atLeast = this.decodePosition(person.association, context.atLeast);
    const recorded =
      context.isPage && person.asOf ? { position: person.asOf, until: Date.now() + maxWaitForOthersMs } : undefined;
    // The directory says for which enterprises the person acts.
    await waitForOthers(this.models, [directory.name], recorded);
    await this.models.status.waitFor([directory.name], atLeast ?? 0n, maxWaitMs);
    // The client's token may come from another server, and be ahead of the position at which the person was found here.
    // The person's rights are then loaded as of the token's position.
    const isBehind = atLeast !== undefined && person.asOf !== undefined && person.asOf < atLeast;
    const upToDatePerson = isBehind ? { ...person, asOf: atLeast } : person;
    const reader = await loadReader(upToDatePerson, this.models.lastGoodOf(person.association));
    context.permitted = reader.viewer.permit?.scope;
    const viewer = (context.past ?? reader.readsUntil) ? reader.viewer.inPast() : reader.viewer;
    return { ...reader, viewer, atLeast, recorded };
  }

  private decodePosition(association: AssociationId, token: string | undefined): Position | undefined {
    if (!token) return undefined;
    const decoded = this.installation.tokens.decode(association, token);
    if ('position' in decoded) return decoded.position;
    const { code, message } = decoded.refusal;
    throw badInput(`Jointly-At-Least: ${message}`, { reason: code });
  }
}
