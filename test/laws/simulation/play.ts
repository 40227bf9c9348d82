import { clone, mapValues, uniq } from 'es-toolkit';
import { allProposals, lookUp, type Proposal } from '@jointly/domain';
import { decidingCommand, delegateOf, paper, type Answer } from '@jointly/domain/testing';
import { days, later, type ActionKind } from '@jointly/kernel';
import type { AnyCommandDefinition, CommandDefinition, DomainEvent, EnterpriseId } from '@jointly/kernel';
import type { Instant, PersonId, RecordedEvent, Refusal, StreamState } from '@jointly/kernel';
import { Dice, NothingToDo } from './dice';
import { found, officers } from './founding';
import type { SimulatedWorld } from './simulated-world';

/**
 * How people go about the commands of a step:
 * - plainly: the command is sent, and a second person approves it if that is needed.
 * - on paper: an officer records a member's command from a signed paper.
 * - after a rejection: as on paper, but a proposal is first rejected and then sent again.
 * - without approval: a proposal is left waiting.
 * - twice: the command is sent a second time.
 */
export type Manner = 'plainly' | 'on paper' | 'after a rejection' | 'without approval' | 'twice';

/** An accepted command, for the printed story. */
export interface Deed {
  readonly at: Instant;
  readonly actor: PersonId;
  readonly type: string;
  readonly data: unknown;
  /** The first event that the command recorded, if it recorded any. */
  readonly firstEvent: RecordedEvent | undefined;
}

/** Sends a command from the people for whom it was meant, with this input. */
export type Send = (data: unknown, manner?: Manner) => Answer;

/** Takes the place of the next command of a type. */
export interface Interception {
  readonly type: string;
  readonly instead: (data: unknown, send: Send) => Answer;
}

type Lookups = Record<string, StreamState>;

/** An association while a history is played. Any command may be refused, which is a part of the play. */
export class Play {
  readonly world: SimulatedWorld;
  /** The titles of the steps, each followed by its deeds. */
  readonly story: (string | Deed)[] = [];
  /** How many stages of its course each joint action has passed, by its id. */
  readonly progress = new Map<string, { readonly kind: ActionKind; readonly stages: number }>();
  /** The proposals on which nobody has decided yet. */
  readonly waiting: Proposal[] = [];
  /** Why each type of command was refused since it was last accepted. */
  readonly refusals = new Map<string, Refusal>();
  dice = new Dice(0);
  /** The law of the mended mistake sets this to replace a command by a wrong one. */
  interception: Interception | undefined;
  /** If set, this person sends all commands. The law that nobody helps themselves uses it. */
  onlyActor: PersonId | undefined;
  /** These people are asked first to decide on a proposal. */
  firstApprovers: readonly PersonId[] = [];
  /** The consortium in whose book the present move acts. Absent if it may act in any book. */
  book: string | undefined;
  /** If set, members pledge so much that no single pledge or grant decides whether a target is reached. */
  isWellFunded = false;
  /** Whether the last step ended early, because its move found nothing to act on. */
  hasFoundNothing = false;
  private manner: Manner = 'plainly';

  constructor(
    { seed = 0, timeZone }: { readonly seed?: number; readonly timeZone?: string } = {},
    private readonly hasAsides = true,
  ) {
    this.world = found(new Dice(seed), timeZone);
  }

  get now(): Instant {
    return this.world.now;
  }

  inDays(count: number): Instant {
    return later(this.now, Math.round(days(1) * count));
  }

  wait(dayCount: number): void {
    this.world.passTime(this.inDays(dayCount));
  }

  /** Returns a copy that goes on by itself. States and events never change, so both share them. */
  fork(): Play {
    return Object.assign(copyFields(this), { world: copyFields(this.world) });
  }

  /** Plays one move, with new dice from this seed. */
  step(title: string, move: (play: Play) => unknown, seed = 0, manner: Manner = 'plainly'): this {
    this.story.push(manner === 'plainly' ? title : `${title}, ${manner}`);
    this.world.origin = `${title} ${seed}`;
    this.dice = new Dice(seed);
    this.manner = manner;
    this.hasFoundNothing = !attempt(() => move(this));
    return this;
  }

  /** Does something that must move no figure. Law 3 plays the history again without it. It has no random choices. */
  aside(title: string, move: () => unknown): void {
    const { dice, manner } = this;
    const { origin } = this.world;
    if (this.hasAsides) this.step(`aside: ${title}`, move);
    Object.assign(this, { dice, manner });
    this.world.origin = origin;
  }

  /** The first officer who may do so sends the command. */
  officer<Data, State, Known extends Lookups, E extends DomainEvent>(
    definition: CommandDefinition<Data, State, Known, E>,
    data: NoInfer<Data>,
    occurredAt?: Instant,
  ): Answer {
    return this.intercept(definition, data, (sent) => this.send(definition, sent, officers, occurredAt));
  }

  /** The member's delegate sends the command, or an officer records it from a paper. */
  member<Data, State, Known extends Lookups, E extends DomainEvent>(
    definition: CommandDefinition<Data, State, Known, E>,
    data: NoInfer<Data> & { readonly enterpriseId: EnterpriseId },
  ): Answer {
    if (this.manner === 'on paper' || this.manner === 'after a rejection') {
      const recorded = this.officer(definition, { ...data, evidence: paper });
      if (!recorded.refusal) return recorded;
    }
    return this.intercept(definition, data, (sent) => this.send(definition, sent, [delegateOf(sent.enterpriseId)]));
  }

  /** These people try in turn, until the command is accepted. */
  send(definition: AnyCommandDefinition, data: unknown, people: readonly PersonId[], occurredAt?: Instant): Answer {
    const { type } = definition;
    let answer: Answer = { refusal: undefined, events: [] };
    for (const actor of this.onlyActor ? [this.onlyActor] : people) {
      answer = this.world.ask(definition, data, actor, occurredAt);
      if (!answer.refusal) {
        this.refusals.delete(type);
        const firstEvent = answer.events.find(({ metadata }) => metadata.commandId);
        this.story.push({ at: this.now, actor, type, firstEvent, data: occurredAt ? [data, { occurredAt }] : data });
        return answer;
      }
      // That this person may not send the command says little, so it does not replace another refusal.
      const isWrongPerson = ['NOT_PERMITTED', 'CDA_IS_IMPARTIAL'].includes(answer.refusal.code);
      if (!isWrongPerson || !this.refusals.has(type)) this.refusals.set(type, answer.refusal);
    }
    return answer;
  }

  /**
   * Approves or rejects a proposal, and also the proposals that this decision opens.
   * @returns whether somebody could decide so
   */
  decide(proposal: Proposal, verdict: 'approve' | 'reject'): boolean {
    const delegates = proposal.enterpriseId ? [delegateOf(proposal.enterpriseId)] : [];
    const people = [...this.firstApprovers, ...officers, ...delegates];
    const eventCount = this.world.log.length;
    const { refusal, events } = this.sendStep(proposal[verdict], proposal, people);
    if (events.some(({ type }) => type.endsWith('PartlyApproved'))) return this.decide(proposal, verdict);
    for (const next of this.proposalsSince(eventCount)) this.decide(next, verdict);
    return !refusal;
  }

  /**
   * The person who made a proposal takes it back.
   * @returns whether that was accepted
   */
  withdraw(proposal: Proposal): boolean {
    const opening = this.world.log.findLast((event) => lookUp(allProposals.opened, event)?.id === proposal.id);
    const proposer = proposal.proposedById ?? opening?.metadata.actor;
    if (proposer === undefined) return false;
    const { refusal } = this.sendStep(proposal.withdraw ?? proposal.reject, proposal, [proposer]);
    return !refusal;
  }

  /** Lists the values of a field in the events of a joint action, the latest first. */
  ids<Id extends string = string>(actionId: string, field: string): Id[] {
    const events = this.world.log.filter(({ stream, data }) => field in data && stream.endsWith(`.${actionId}`));
    return uniq(events.map(({ data }) => data[field] as Id)).reverse();
  }

  /** Picks one of the values that `ids` lists. @throws NothingToDo if there is none */
  anyId<Id extends string = string>(actionId: string, field: string): Id {
    return this.dice.pick(this.ids<Id>(actionId, field));
  }

  /** Sends the command that approves, rejects or withdraws a proposal. */
  private sendStep(type: string, proposal: Proposal, people: readonly PersonId[]): Answer {
    const { definition, input } = decidingCommand(type, proposal);
    const needsReason = 'reason' in definition.input.properties && !('said' in input);
    const reason = needsReason && { reason: 'I have checked it.' };
    // The API opens the personal fields of a waiting change for its approval.
    const proposed = this.world.log.findLast(({ data }) => data['changeId'] === proposal.id && 'command' in data);
    const opened = proposed && 'opened' in definition.input.properties && { opened: proposed.data };
    return this.send(definition, { ...reason, ...input, ...opened }, people);
  }

  /** Sends a command in the step's manner, unless an interception waits for its type and takes its place. */
  intercept<Data>({ type }: AnyCommandDefinition, data: Data, sendOnce: (data: Data) => Answer): Answer {
    const send: Send = (sent, manner) => this.inManner(() => sendOnce(sent as Data), manner);
    const { interception } = this;
    if (interception?.type !== type) return send(data);
    this.interception = undefined;
    return interception.instead(data, send);
  }

  private inManner(send: () => Answer, manner = this.manner): Answer {
    const eventCount = this.world.log.length;
    const answer = send();
    const proposals = this.proposalsSince(eventCount);
    if (manner === 'after a rejection') {
      const wasRejected = proposals.some((proposal) => this.decide(proposal, 'reject'));
      if (wasRejected) return this.inManner(send, 'plainly');
    }
    for (const proposal of proposals) {
      const wasApproved = manner !== 'without approval' && this.decide(proposal, 'approve');
      if (!wasApproved) this.waiting.push(proposal);
    }
    if (manner === 'twice') this.inManner(send, 'plainly');
    return answer;
  }

  private proposalsSince(eventCount: number): Proposal[] {
    return this.world.log.slice(eventCount).flatMap((event) => lookUp(allProposals.opened, event) ?? []);
  }
}

/** Copies an object and each of its fields, but nothing deeper. */
const copyFields = <Original extends object>(original: Original): Original =>
  Object.assign(clone(original), mapValues(original, clone));

/** Plays a move as far as it finds something to act on. @returns whether it came to its end */
export function attempt(move: () => unknown): boolean {
  try {
    move();
    return true;
  } catch (error) {
    if (!(error instanceof NothingToDo)) throw error;
    return false;
  }
}

/** The id of what a command created. @throws NothingToDo if it was refused */
export function created({ events }: Answer, field: string): string {
  const id = events.findLast(({ data }) => field in data)?.data[field];
  if (typeof id !== 'string') throw new NothingToDo();
  return id;
}
