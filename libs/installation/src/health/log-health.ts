import type { EventStore, LogStatus, Position } from '@jointly/event-store';
import { ifSet } from '@jointly/kernel';
import type { PartHealth } from './health-report';

/** The milliseconds within which the log must return its last position. */
const headPatience = 2_000;
/** After this many failed attempts in a row, the log counts as not ready. */
const maxFailedAttempts = 5;

/** Asks the log for its health, within the time that a health check allows. */
export class LogProbe {
  /** The end of the log at the last question. */
  head: Position = 0n;
  private pendingQuestion: Promise<string | undefined> | undefined;

  constructor(
    private readonly log: Pick<EventStore, 'head' | 'status'>,
    private readonly patience = headPatience,
  ) {}

  async check(): Promise<PartHealth & { readonly ready: boolean }> {
    const probeError = await this.askForHead();
    const { state, failedAttempts, error, ...status } = this.log.status();
    const lag = calculateLagSeconds({ state, ...status });
    const isUnreachable = probeError !== undefined && state !== 'stopped';
    if (isUnreachable) {
      const messages = [probeError, error].filter((message) => Boolean(message));
      return { ready: false, state: 'retrying', lag, error: messages.join(' ') };
    }
    const ready = state !== 'stopped' && failedAttempts < maxFailedAttempts;
    return { ready, state, lag, ...ifSet({ error }) };
  }

  /**
   * Asks the log for its end, and keeps it in `head`. Only one question is pending at a time, however often health is
   * checked while the log does not answer.
   * @returns why there is no answer, or undefined if there is one
   */
  private async askForHead(): Promise<string | undefined> {
    this.pendingQuestion ??= this.log
      .head()
      .then(
        (head) => {
          this.head = head;
          return undefined;
        },
        ({ message }: Error) => message,
      )
      .finally(() => {
        this.pendingQuestion = undefined;
      });
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<string>((resolve) => {
      timer = setTimeout(resolve, this.patience, `The event log has given no answer for ${this.patience / 1_000} s.`);
    });
    return Promise.race([this.pendingQuestion, timeout]).finally(() => clearTimeout(timer));
  }
}

const calculateLagSeconds = ({ state, progressAt }: Pick<LogStatus, 'state' | 'progressAt'>): number =>
  state === 'running' ? 0 : Math.max(0, Math.round((Date.now() - progressAt) / 1_000));
