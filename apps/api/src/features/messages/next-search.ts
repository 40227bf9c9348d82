// A "search" looks through an association's people for tasks and news ("topics") that are worth a message. It runs
// after each event. Messages also fall due by time alone, so each search works out when the next one is needed. If a
// reminder falls due at 14:03 and nothing else happens, that is at 14:10.
import { once, range } from 'es-toolkit';
import {
  isMessageDue,
  isStillToBeSent,
  localTime,
  nextTry,
  selectTasksToAnnounce,
  type MessagesState,
  type Task,
} from '@jointly/domain';
import { days, daysAfter, earliest, later, type Instant } from '@jointly/kernel';

/** What falls due without an event is sent at the next full ten minutes. */
const step = 10 * 60_000;

/** One search of an association collects here what it learns about the coming day. */
export class NextSearch {
  /** No search comes later, even if nothing seems to fall due. That is the safety net. */
  readonly inOneDay: Instant;
  /** The time of the next search. It begins at `inOneDay`, and each method can only move it earlier. */
  at: Instant;
  /** Whether a message has failed, and may still be delivered. */
  isRetrying = false;
  private readonly nextStep: Instant;

  /** Lists each full ten minutes of the coming day, with its local hour. */
  private readonly listSteps = once(() =>
    range(days(1) / step).map((index) => {
      const time = later(this.nextStep, index * step);
      return { time, hour: localTime(time, this.timeZone).hour };
    }),
  );

  constructor(
    private readonly now: Instant,
    private readonly timeZone: string,
  ) {
    this.nextStep = later(now, step - (Date.parse(now) % step));
    this.inOneDay = daysAfter(now, 1);
    this.at = this.inOneDay;
  }

  /** Whether the next search comes within ten minutes anyway. It is then not worth looking further ahead. */
  get isSoon(): boolean {
    return this.at <= this.nextStep;
  }

  /** Asks for a search at the next full ten minutes. */
  comeSoon(): void {
    this.comeAt(this.nextStep);
  }

  comeAt(time: Instant): void {
    this.at = earliest(this.at, time);
  }

  /** Asks for a search at the first full ten minutes at which something is due. `hour` is the local hour. */
  comeWhen(isDue: (time: Instant, hour: number) => boolean): void {
    const first = this.listSteps().find(({ time, hour }) => time >= this.at || isDue(time, hour));
    if (first) this.comeAt(first.time);
  }

  noteRetry(time = this.nextStep): void {
    this.isRetrying = true;
    this.comeAt(time);
  }

  /** Notes the next try of a person's last message, if that is still to be sent. */
  noteLastMessage({ last }: MessagesState): void {
    if (last && isStillToBeSent(last, this.now) && this.now < nextTry(last)) this.noteRetry(nextTry(last));
  }

  /** Notes the first time at which a person with these topics would get a message. */
  noteTopics(state: MessagesState, topics: readonly Task[]): void {
    const isUndelivered = state.last?.isDone === false;
    if (!isUndelivered && selectTasksToAnnounce(topics, state, this.inOneDay).length === 0) return;
    this.comeWhen((time, hour) => isMessageDue(state, topics, time, hour));
  }

  /** A task that can't be done yet may begin and end within the day, as the hand-over of a machine does. */
  readonly noteRefusedTask = ({ dueAt }: { readonly dueAt?: string | null }): void => {
    if (dueAt && dueAt > this.now && dueAt <= this.inOneDay) this.comeSoon();
  };
}
