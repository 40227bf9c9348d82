import { setTimeout as sleep } from 'node:timers/promises';
import { CallDenied, CallFailed, missingRights, NodeStarting } from './errors';
import type { EventStoreDbOptions } from './options';

const firstPauseMs = 20;
const longestPauseMs = 1_000;

export type Patience = Required<Pick<EventStoreDbOptions, 'patience'>> & Pick<EventStoreDbOptions, 'onDenied'>;

/**
 * Repeats a call to EventStoreDB that gets no answer, with growing pauses, for up to `patience` milliseconds.
 * @throws CallFailed of the last attempt, when the time is over
 */
export async function retryCall<Answer>({ patience, onDenied }: Patience, ask: () => Promise<Answer>): Promise<Answer> {
  const deadline = Date.now() + patience;
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(pauseMs * 2, longestPauseMs)) {
    try {
      return await ask();
    } catch (fault) {
      if (!(fault instanceof CallFailed)) throw fault;
      if (Date.now() + pauseMs > deadline) {
        if (fault instanceof CallDenied) onDenied?.(missingRights);
        throw fault;
      }
      await sleep(pauseMs);
    }
  }
}

/** Repeats a call while the server denies it, for the given milliseconds. @throws the last denial */
export async function whenAllowed<Answer>(milliseconds: number, ask: () => Promise<Answer>): Promise<Answer> {
  const deadline = Date.now() + milliseconds;
  for (;;) {
    try {
      return await ask();
    } catch (fault) {
      const isDenied = fault instanceof CallDenied || fault instanceof NodeStarting;
      if (!isDenied || Date.now() > deadline) throw fault;
    }
  }
}
