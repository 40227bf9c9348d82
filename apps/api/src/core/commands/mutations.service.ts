// Carries out the commands of a mutation, and builds its answer. Every mutation of the API passes through here.
import { CommandBus } from '@nestjs/cqrs';
import { Inject, Injectable } from '@nestjs/common';
import {
  ifSet,
  inputRefusals,
  orThrow,
  parseStreamId,
  platform,
  type AssociationId,
  type CommandId,
  type JsonObject,
  type Refusal,
} from '@jointly/kernel';
import { MalformedCommand, type CommandRequest, type Outcome, type Position } from '@jointly/event-store';
import { isOnlyUnconfirmed, refusal } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { Viewers, type AssociationPerson } from '../auth/viewers.service';
import { domainData } from '../graphql/types/input';
import { earlyTimeRefusals, envelope, userError, type Envelope } from '../graphql/types/mutation-payload';
import type { RequestContext } from '../graphql/context';
import { Metrics } from '../http/metrics.service';
import { Queries } from '../queries/queries.service';
import { hasHadPaper, mayCite } from '../rights/citing.queries';
import { INSTALLATION } from '../installation/tokens';
import { DomainCommand } from './command';
import {
  CommandRefused,
  type Answer,
  type CreatedId,
  type MutationContext,
  type MutationHandler,
  type RunOptions,
  type SendCommand,
} from './handler';

/** Matches the hash in a reference to an uploaded photo or PDF (a "paper"), as in `"uri":"evidence:<hash>"`. */
const paperHashPattern = /(?<="uri":"evidence(?:-list)?:)[\da-f]{64}/g;

const paperOfOthersRefusal = refusal('NOT_PERMITTED', { who: 'somebody who has uploaded or opened the document' });

/** What every mutation does: check the input, find the person, send the commands, and return the result. */
@Injectable()
export class Mutations {
  constructor(
    private readonly bus: CommandBus,
    private readonly viewers: Viewers,
    private readonly metrics: Metrics,
    private readonly queries: Queries,
    @Inject(INSTALLATION) private readonly installation: Installation,
  ) {}

  /**
   * Runs the commands of a mutation until one is refused. A command that is repeated has no further effect, so a client
   * completes an interrupted request by sending it again.
   */
  async run(
    context: RequestContext,
    input: Envelope,
    data: JsonObject,
    handle: MutationHandler,
    { created: toCreatedId, founds: foundedIdField, within, keptFields = [] }: RunOptions = {},
  ): Promise<Answer> {
    const envelopeRefusals = [...inputRefusals(envelope, domainData(envelope, input)), ...earlyTimeRefusals(input)];
    if (envelopeRefusals.length > 0) return toUndecidedAnswer(envelopeRefusals);

    // An association is founded by an operator. Operators belong to `platform`, which stands for the installation.
    const sender = await this.viewers.identify(foundedIdField ? { ...context, association: platform } : context);
    const association = foundedIdField ? (data[foundedIdField] as AssociationId) : sender.association;
    if (await this.citesPaperOfOthers(context, sender, data)) return toUndecidedAnswer([paperOfOthersRefusal], within);

    const commands: CommandId[] = [];
    try {
      const mutationContext = this.createContext(context, input, { ...sender, association }, commands, keptFields);
      const outcome = await handle(mutationContext, data);
      // Without an outcome there was nothing to do. The answer is then empty, and has no errors.
      const answer = outcome
        ? this.toAnswer(context, association, outcome, data, { toCreatedId })
        : toUndecidedAnswer([]);
      // The operator who founds an association can't see its proposals, and there are none yet.
      return { ...answer, commands: foundedIdField ? [] : commands };
    } catch (error) {
      if (error instanceof CommandRefused) return this.toAnswer(context, association, error.outcome, data, { within });
      if (error instanceof MalformedCommand) return toUndecidedAnswer(error.refusals, within);
      throw error;
    }
  }

  /** Whether the input refers to a paper that the sender has no right to. Knowing its hash gives no such right. */
  private async citesPaperOfOthers(context: RequestContext, sender: AssociationPerson, data: JsonObject) {
    const { association, person } = sender;
    const citedHashes = new Set(JSON.stringify(data).match(paperHashPattern));
    for (const sha256 of citedHashes) {
      // People mostly cite what they have just uploaded. That is known without waiting for a read model.
      if (await hasHadPaper(person, sha256, this.installation.models.of(association))) continue;
      if (!(await this.queries.ask(context, mayCite, { person, sha256 }))) return true;
    }
    return false;
  }

  /**
   * Creates the context for a mutation's handler. The ids of the commands that it sends are added to `commands`.
   * `keptFields` are absent fields that keep their earlier value. `rehearsed` gives a context that records nothing.
   */
  private createContext(
    context: RequestContext,
    input: Envelope,
    sender: AssociationPerson,
    commands: CommandId[],
    keptFields: readonly string[],
  ): MutationContext {
    const createSend = (execute: Execute): SendCommand => {
      return async ({ type }, data, keySuffix) => {
        const idempotencyKey = keySuffix === undefined ? input.idempotencyKey : `${input.idempotencyKey} ${keySuffix}`;
        const request = toCommandRequest(context, { ...input, idempotencyKey }, sender, type, data);
        const outcome = await execute(keptFields.length > 0 ? { ...request, keptFields } : request);
        if (outcome.refusal) throw new CommandRefused(outcome);
        return outcome;
      };
    };
    const executeAndTrack: Execute = async (request) => {
      const outcome = await this.carryOut(request);
      commands.push(outcome.commandId);
      noteWrite(context, outcome);
      // If the request fails later, its error contains this token, so that the client knows that something was
      // recorded.
      if (!outcome.refusal) context.tokenOfRecorded ??= () => this.encodeWritten(context, sender.association);
      return outcome;
    };
    const mutationContext: MutationContext = {
      ask: (question, args) => this.queries.ask(context, question, args),
      association: sender.association,
      actor: sender.person,
      holder: context.holder,
      idempotencyKey: input.idempotencyKey,
      keys: this.installation.keys,
      send: createSend(executeAndTrack),
      rehearsed: () => ({ ...mutationContext, send: createSend(this.installation.executor.rehearsal().execute) }),
    };
    return mutationContext;
  }

  /** Returns the consistency token for everything that the request has written so far. */
  private encodeWritten({ written }: RequestContext, association: AssociationId): string {
    return this.installation.tokens.encode(association, orThrow(written, 'the position of the last write'));
  }

  private async carryOut(request: CommandRequest): Promise<Outcome> {
    const outcome = await this.bus.execute<DomainCommand, Outcome>(new DomainCommand(request));
    this.metrics.countCommand(request.type, outcome.refusal?.code ?? 'accepted');
    return outcome;
  }

  /** Builds the mutation's answer from a command's outcome. `within` is the path of the entry in a list input. */
  private toAnswer(
    context: RequestContext,
    association: AssociationId,
    outcome: Outcome,
    data: JsonObject,
    { toCreatedId, within }: { toCreatedId?: CreatedId | undefined; within?: string | undefined },
  ): Answer {
    const { commandId: command, stream, refusal, state } = outcome;
    // The outcome need not be that of the last command, and the token has to cover all of them.
    const position = noteWrite(context, outcome);
    // The answers that this request has cached may be outdated by the command, so they are dropped.
    this.queries.renew(context);
    // A command that waits for another person's confirmation has created nothing yet.
    const hasCreated = !refusal && toCreatedId !== undefined && !isOnlyUnconfirmed(state, command);
    const created = hasCreated ? toCreatedId(command, stream, { data, state }) : null;
    return {
      createdId: created,
      position,
      consistencyToken: this.installation.tokens.encode(association, position),
      userErrors: refusal ? [userError(refusal, within)] : [],
      subject: { id: parseStreamId(stream).id, command, data, created, refusal, state },
    };
  }
}

/**
 * Notes in the context how far the request has written, and returns that position. The highest position counts, since
 * the commands of a request may run at the same time and end in any order.
 */
function noteWrite(context: RequestContext, { position }: Outcome): Position {
  if (context.written === undefined || position > context.written) context.written = position;
  return context.written;
}

type Execute = (request: CommandRequest) => Promise<Outcome>;

const toCommandRequest = (
  { correlationId, written = 0n }: RequestContext,
  { idempotencyKey, occurredAt }: Envelope,
  { association, person: actor, signInBy, asOf }: AssociationPerson,
  type: string,
  data: JsonObject,
): CommandRequest => ({
  type,
  association,
  actor,
  signInBy,
  idempotencyKey,
  data,
  correlationId,
  // The command is decided on a state that includes what this request wrote before.
  asOf: asOf && (asOf > written ? asOf : written),
  ...ifSet({ occurredAt }),
});

/** The answer to a mutation for which no command was decided. */
export const toUndecidedAnswer = (refusals: readonly Refusal[], within?: string): Answer => ({
  consistencyToken: null,
  createdId: null,
  userErrors: refusals.map((refusal) => userError(refusal, within)),
});
