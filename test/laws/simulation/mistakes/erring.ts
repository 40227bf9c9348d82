// Makes a mistake in a play, and mends it.
import { isUndefined, omitBy } from 'es-toolkit';
import type { Proposal } from '@jointly/domain';
import type { Answer } from '@jointly/domain/testing';
import { later, systemActor } from '@jointly/kernel';
import { listPostings } from '../books';
import { Dice } from '../dice';
import { created, type Play, type Send } from '../play';
import type { Mistakes, Slip } from './mistake';

type Mistake = Mistakes[string];

/** "Late" is days after the whole episode, with its approvals and its bills. */
export type Variant =
  | 'mended at once'
  | 'mended late'
  | 'withdrawn while it waits'
  | 'sent again while it waits'
  | 'entered twice';

export function listVariants({ isReliedOn, isOnePerMember, withdraw, correction, correct }: Mistake): Variant[] {
  const applies: Record<Variant, boolean> = {
    'mended late': !isReliedOn,
    'mended at once': true,
    'withdrawn while it waits': true,
    'sent again while it waits': !withdraw && !correction && !correct,
    // A correction replaces an entry, so it can't remove a second one.
    'entered twice': !correction && !correct && !isOnePerMember,
  };
  return (Object.keys(applies) as Variant[]).filter((variant) => applies[variant]);
}

/** A mistake and its mending never happen at the same instant. */
const pause = ({ world }: Play): void => world.passTime(later(world.now, 1));

/** The play without the mistake keeps the same time. */
export function pauseAt(play: Play, { command }: Mistake, variant: Variant): void {
  const pausesAfter = variant === 'entered twice' || variant === 'mended late';
  const instead = (right: unknown, send: Send): Answer => {
    if (!pausesAfter) pause(play);
    const answer = send(right);
    if (pausesAfter) pause(play);
    return answer;
  };
  play.interception = { type: command.type, instead };
}

/** A wrong command, with what it left waiting. */
type Made = Slip<never> & { readonly waiting: readonly Proposal[] };

export class Erring {
  /** Whether the wrong command was accepted. */
  isMade = false;
  /** Whether a bill was paid, in money or from credit, while the wrong figure stood. */
  wasPaidOn = false;
  /** The play around the mending of a wrong command that had taken effect. */
  mending: { readonly before: Play; readonly after: Play } | undefined;
  private mendLate: (() => unknown) | undefined;

  constructor(
    private readonly play: Play,
    readonly mistake: Mistake,
    readonly variant: Variant,
    private readonly factor: number,
  ) {
    play.interception = { type: mistake.command.type, instead: (right, send) => this.err(right as object, send) };
  }

  /** Mends what is only found after the episode. */
  finish(): void {
    this.play.interception = undefined;
    this.mendLate?.();
  }

  private err(right: object, send: Send): Answer {
    if (this.variant === 'entered twice') return this.enterTwice(right, send);
    const spoiled = this.mistake.spoil(right as never, this.factor) as object;
    const made = this.make(omitBy({ ...right, ...spoiled }, isUndefined), send);
    if (!this.isMade) return send(right);
    if (made.waiting.length > 0) return this.replaceWaiting(made, right, send);
    if (this.variant !== 'mended late') return this.mend(made, right, send);
    const { origin } = this.play.world;
    const postingCount = listPostings(this.play.world).length;
    this.mendLate = () => {
      this.wasPaidOn = listPostings(this.play.world)
        .slice(postingCount)
        .some(({ matches }) => matches.length > 0);
      this.aside(origin, () => this.mend(made, right, send));
    };
    return made.answer;
  }

  private enterTwice(right: object, send: Send): Answer {
    const first = send(right);
    const made = this.make(right, send);
    if (made.waiting.length > 0) this.withdrawWaiting(made);
    else if (this.isMade) this.aside('mending', () => this.mistake.withdraw?.(made));
    return first;
  }

  private make(wrong: object, send: Send): Made {
    const { play } = this;
    const eventCount = play.world.log.length;
    const waitingCount = play.waiting.length;
    const manner = this.variant.endsWith('while it waits') ? 'without approval' : 'plainly';
    // An entry that stays and is corrected has the same ids as without the mistake.
    const origin = this.mistake.correct ? play.world.origin : 'mistake';
    const { isForgotten = false } = this.mistake;
    const answer = isForgotten ? { refusal: undefined, events: [] } : this.aside(origin, () => send(wrong, manner));
    pause(play);
    const events = play.world.log.slice(eventCount).filter(({ metadata }) => metadata.actor !== systemActor);
    this.isMade = isForgotten || (!answer.refusal && events.length > 0);
    const recorded = (field: string) => created({ refusal: undefined, events }, field);
    return { play, wrong: wrong as never, recorded, answer, waiting: play.waiting.splice(waitingCount) };
  }

  /** If the wrong entry still waits beside the right one, somebody approves it too. */
  private replaceWaiting(made: Made, right: object, send: Send): Answer {
    const sentAgain = this.variant === 'sent again while it waits' ? send(right) : undefined;
    if (sentAgain && !sentAgain.refusal) {
      this.aside('mending', () => made.waiting.map((proposal) => this.play.decide(proposal, 'approve')));
      return sentAgain;
    }
    this.withdrawWaiting(made);
    return send(right);
  }

  private withdrawWaiting({ waiting }: Made): void {
    this.aside('mending', () => waiting.map((proposal) => this.play.withdraw(proposal)));
  }

  private mend(slip: Slip<never>, right: object, send: Send): Answer {
    const { withdraw, correction, correct } = this.mistake;
    const before = this.play.fork();
    this.play.refusals.clear();
    this.aside('mending', () => (correct ? correct(slip, right as never) : withdraw?.(slip)));
    const answer = correct ? slip.answer : send({ ...right, ...(correction?.(slip) as object | undefined) });
    this.mending = { before, after: this.play.fork() };
    return answer;
  }

  /** Leaves the ids and the choices of the episode as they are without the mistake. */
  private aside<Result>(origin: string, act: () => Result): Result {
    const { world, dice } = this.play;
    const usualOrigin = world.origin;
    world.origin = origin;
    this.play.dice = new Dice(0);
    try {
      return act();
    } finally {
      world.origin = usualOrigin;
      this.play.dice = dice;
    }
  }
}
