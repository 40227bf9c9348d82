// Finds the time at which an association must be searched for messages again, if it gets no event before.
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
  at: Instant;
  /** Whether a message has failed, and may still be delivered. */
  isRetrying = false;
  private readonly nextStep: Instant;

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

  /** If so, it is not worth looking ahead any further. */
  get isSoon(): boolean {
    return this.at <= this.nextStep;
  }

  comeSoon(): void {
    this.at = earliest(this.at, this.nextStep);
  }

  noteRetry(time = this.nextStep): void {
    this.isRetrying = true;
    this.at = earliest(this.at, time);
  }

  noteLastMessage({ last }: MessagesState): void {
    if (last && isStillToBeSent(last, this.now) && this.now < nextTry(last)) this.noteRetry(nextTry(last));
  }

  /** Notes the first time at which a person with these topics would get a message. */
  noteTopics(state: MessagesState, topics: readonly Task[]): void {
    const isUndelivered = state.last?.isDone === false;
    if (!isUndelivered && selectTasksToAnnounce(topics, state, this.inOneDay).length === 0) return;
    const first = this.listSteps().find(({ time, hour }) => time >= this.at || isMessageDue(state, topics, time, hour));
    if (first) this.at = earliest(this.at, first.time);
  }

  /** A task that can't be done yet may begin and end within the day, as the hand-over of a machine does. */
  readonly noteRefusedTask = ({ dueAt }: { readonly dueAt?: string | null }): void => {
    if (dueAt && dueAt > this.now && dueAt <= this.inOneDay) this.comeSoon();
  };
}
