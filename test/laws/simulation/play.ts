import { clone, mapValues, uniq } from 'es-toolkit';
import { allProposals, lookUp, type Proposal } from '@jointly/domain';
import { decidingCommand, delegateOf, paper, type Answer } from '@jointly/domain/testing';
import { days, later } from '@jointly/kernel';
import type { AnyCommandDefinition, CommandDefinition, DomainEvent, EnterpriseId } from '@jointly/kernel';
import type { Instant, PersonId, Refusal, StreamState } from '@jointly/kernel';
import { Dice, NothingToDo } from './dice';
import { found, officers } from './founding';
import type { SimulatedWorld } from './simulated-world';

/** How people go about the commands of a step. */
export type Manner = 'plainly' | 'on paper' | 'after a rejection' | 'without approval' | 'twice';

/** An accepted command, for the printed story. */
export interface Deed {
  readonly at: Instant;
  readonly actor: PersonId;
  readonly type: string;
  readonly data: unknown;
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
  readonly progress = new Map<string, { readonly kind: string; readonly stages: number }>();
  /** What nobody has decided on yet. */
  readonly waiting: Proposal[] = [];
  /** Why each type of command was refused since it was last accepted. */
  readonly refusals = new Map<string, Refusal>();
  dice = new Dice(0);
  /** Law 4 makes its mistake through this. */
  interception: Interception | undefined;
  /** Law 6 lets nobody else send a command. */
  onlyActor: PersonId | undefined;
  /** The consortium in whose book the present move acts. Absent if it may act in any book. */
  book: string | undefined;
  private manner: Manner = 'plainly';

  constructor(
    foundingSeed = 0,
    private readonly hasAsides = true,
  ) {
    this.world = found(new Dice(foundingSeed));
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

  /** A copy that goes on by itself. States and events never change, so both share them. */
  fork(): Play {
    return Object.assign(copyFields(this), { world: copyFields(this.world) });
  }

  step(title: string, move: (play: Play) => unknown, seed = 0, manner: Manner = 'plainly'): this {
    this.story.push(manner === 'plainly' ? title : `${title}, ${manner}`);
    this.world.origin = `${title} ${seed}`;
    this.dice = new Dice(seed);
    this.manner = manner;
    attempt(() => move(this));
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
        this.story.push({ at: this.now, actor, type, data: occurredAt ? [data, { occurredAt }] : data });
        return answer;
      }
      if (!['NOT_PERMITTED', 'CDA_IS_IMPARTIAL'].includes(answer.refusal.code) || !this.refusals.has(type))
        this.refusals.set(type, answer.refusal);
    }
    return answer;
  }

  /** @returns whether somebody could decide so */
  decide(proposal: Proposal, verdict: 'approve' | 'reject'): boolean {
    const delegates = proposal.enterpriseId ? [delegateOf(proposal.enterpriseId)] : [];
    const sinceEvent = this.world.log.length;
    const { refusal } = this.sendStep(proposal[verdict], proposal, [...officers, ...delegates]);
    for (const next of this.proposalsSince(sinceEvent)) this.decide(next, verdict);
    return !refusal;
  }

  /** The person who entered what waits takes it back. @returns whether that was accepted */
  withdraw(proposal: Proposal): boolean {
    const opening = this.world.log.findLast((event) => lookUp(allProposals.opened, event)?.id === proposal.id);
    const proposer = proposal.proposedById ?? opening?.metadata.actor;
    return proposer !== undefined && !this.sendStep(proposal.withdraw ?? proposal.reject, proposal, [proposer]).refusal;
  }

  /** The values of a field in the events of a joint action, the latest first. */
  ids<Id extends string = string>(actionId: string, field: string): Id[] {
    const events = this.world.log.filter(({ stream, data }) => field in data && stream.endsWith(`.${actionId}`));
    return uniq(events.map(({ data }) => data[field] as Id)).reverse();
  }

  /** One of these values. @throws NothingToDo */
  anyId<Id extends string = string>(actionId: string, field: string): Id {
    return this.dice.pick(this.ids<Id>(actionId, field));
  }

  private sendStep(type: string, proposal: Proposal, people: readonly PersonId[]): Answer {
    const { definition, input } = decidingCommand(type, proposal);
    const reason = 'reason' in definition.input.properties && !('said' in input) && { reason: 'I have checked it.' };
    // The API opens the personal fields of a waiting change for its approval.
    const proposed = this.world.log.findLast(({ data }) => data['changeId'] === proposal.id && 'grantor' in data);
    const opened = proposed && 'opened' in definition.input.properties && { opened: proposed.data };
    return this.send(definition, { ...reason, ...input, ...opened }, people);
  }

  private intercept<Data>({ type }: AnyCommandDefinition, data: Data, sendOnce: (data: Data) => Answer): Answer {
    const send: Send = (sent, manner) => this.inManner(() => sendOnce(sent as Data), manner);
    const { interception } = this;
    if (interception?.type !== type) return send(data);
    this.interception = undefined;
    return interception.instead(data, send);
  }

  private inManner(send: () => Answer, manner = this.manner): Answer {
    const sinceEvent = this.world.log.length;
    const answer = send();
    const proposals = this.proposalsSince(sinceEvent);
    if (manner === 'after a rejection' && proposals.some((proposal) => this.decide(proposal, 'reject')))
      return this.inManner(send, 'plainly');
    for (const proposal of proposals)
      if (manner === 'without approval' || !this.decide(proposal, 'approve')) this.waiting.push(proposal);
    if (manner === 'twice') this.inManner(send, 'plainly');
    return answer;
  }

  private proposalsSince(eventCount: number): Proposal[] {
    return this.world.log.slice(eventCount).flatMap((event) => lookUp(allProposals.opened, event) ?? []);
  }
}

const copyFields = <Original extends object>(original: Original): Original =>
  Object.assign(clone(original), mapValues(original, clone));

/** Plays a move as far as it finds something to act on. */
export function attempt(move: () => unknown): void {
  try {
    move();
  } catch (error) {
    if (!(error instanceof NothingToDo)) throw error;
  }
}

/** The id of what a command created. @throws NothingToDo if it was refused */
export function created({ events }: Answer, field: string): string {
  const id = events.findLast(({ data }) => field in data)?.data[field];
  if (typeof id !== 'string') throw new NothingToDo();
  return id;
}
