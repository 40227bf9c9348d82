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

/** Says when and how a mistake is mended. "Late" is days after the whole episode, with its approvals and its bills. */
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

/** Makes the play without the mistake pause at the same command, so that the clocks of both plays agree. */
export function pauseAt(play: Play, { command }: Mistake, variant: Variant): { isAccepted: boolean } {
  const outcome = { isAccepted: false };
  const pausesAfter = variant === 'entered twice' || variant === 'mended late';
  const instead = (right: unknown, send: Send): Answer => {
    if (!pausesAfter) pause(play);
    const answer = send(right);
    outcome.isAccepted = !answer.refusal;
    if (pausesAfter) pause(play);
    return answer;
  };
  play.interception = { type: command.type, instead };
  return outcome;
}

/** A wrong command, with what it left waiting. */
type WrongAttempt = Slip<never> & { readonly waiting: readonly Proposal[] };

/** Intercepts the next command of the mistake's type, sends a wrong one in its place, and mends that. */
export class Erring {
  /** Whether the wrong command was accepted. */
  isMade = false;
  /** Whether money was paid while the wrong figure stood. */
  wasPaidOn = false;
  /** Copies of the play just before and after the mending. Absent unless a wrong command took effect and was mended. */
  mending: { readonly before: Play; readonly after: Play } | undefined;
  private mendLate: (() => unknown) | undefined;

  constructor(
    private readonly play: Play,
    readonly mistake: Mistake,
    readonly variant: Variant,
    private readonly factor: number,
    /** The episode without the mistake. If its command was refused, there is no right entry to get wrong. */
    private readonly plain: { readonly story: Play['story']; readonly isAccepted: boolean },
  ) {
    play.interception = { type: mistake.command.type, instead: (right, send) => this.err(right as object, send) };
  }

  /** Mends what is only found after the episode. */
  finish(): void {
    this.play.interception = undefined;
    this.mendLate?.();
  }

  private err(right: object, send: Send): Answer {
    if (!this.plain.isAccepted) return send(right);
    if (this.variant === 'entered twice') return this.enterTwice(right, send);
    const spoiled = this.mistake.spoil(right as never, this.factor) as object;
    const attempt = this.make(omitBy({ ...right, ...spoiled }, isUndefined), send);
    if (!this.isMade) return send(right);
    if (attempt.waiting.length > 0) return this.replaceWaiting(attempt, right, send);
    if (this.variant !== 'mended late') return this.mend(attempt, right, send);
    const { origin } = this.play.world;
    const postingCount = listPostings(this.play.world).length;
    this.mendLate = () => {
      this.wasPaidOn = listPostings(this.play.world)
        .slice(postingCount)
        .some(({ kind }) => kind === 'PAYMENT');
      this.aside(origin, () => this.mend(attempt, right, send));
    };
    return attempt.answer;
  }

  private enterTwice(right: object, send: Send): Answer {
    const first = send(right);
    const attempt = this.make(right, send);
    if (attempt.waiting.length > 0) this.withdrawWaiting(attempt);
    else if (this.isMade) this.aside('mending', () => this.mistake.withdraw?.(attempt));
    return first;
  }

  private make(wrong: object, send: Send): WrongAttempt {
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
  private replaceWaiting(attempt: WrongAttempt, right: object, send: Send): Answer {
    const sentAgain = this.variant === 'sent again while it waits' ? send(right) : undefined;
    if (sentAgain && !sentAgain.refusal) {
      this.aside('mending', () => attempt.waiting.map((proposal) => this.play.decide(proposal, 'approve')));
      return sentAgain;
    }
    this.withdrawWaiting(attempt);
    if (this.mistake.outlastsWithdrawal) return this.mend(attempt, right, send);
    const answer = send(right);
    // Only a part of some entries waits, such as the cost of a completed run. The rest stands, and is corrected.
    return answer.refusal && this.mistake.correct ? this.mend(attempt, right, send) : answer;
  }

  private withdrawWaiting({ waiting }: WrongAttempt): void {
    this.aside('mending', () => waiting.map((proposal) => this.play.withdraw(proposal)));
  }

  private mend(slip: Slip<never>, right: object, send: Send): Answer {
    const { withdraw, correction, correct } = this.mistake;
    const before = this.play.fork();
    this.play.refusals.clear();
    this.aside('mending', () => (correct ? correct(slip, right as never) : withdraw?.(slip)));
    const answer = correct ? slip.answer : send({ ...right, ...(correction?.(slip) as object | undefined) });
    if (this.variant === 'mended late') this.aside('mending', () => this.mendCopy());
    this.mending = { before, after: this.play.fork() };
    return answer;
  }

  private mendCopy(): void {
    const { copiedTo } = this.mistake;
    const deeds = this.plain.story.filter((deed) => typeof deed !== 'string');
    const rightEntry = deeds.findLast(({ type }) => type === copiedTo?.type);
    if (rightEntry) copiedTo?.mend(this.play, rightEntry.data as never);
  }

  /** Acts with its own origin and dice, so that the episode's ids and choices stay as they are without the mistake. */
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
