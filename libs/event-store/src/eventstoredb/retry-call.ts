import { setTimeout as sleep } from 'node:timers/promises';
import { CallDenied, CallFailed, missingRights } from './errors';
import type { EventStoreDbOptions } from './options';

const firstWait = 20;
const longestWait = 1_000;

export type Patience = Required<Pick<EventStoreDbOptions, 'patience'>> & Pick<EventStoreDbOptions, 'onDenied'>;

/** Repeats a call that gets no answer, for `patience` milliseconds. @throws CallFailed, the last one, when they are over */
export async function retryCall<Answer>({ patience, onDenied }: Patience, ask: () => Promise<Answer>): Promise<Answer> {
  const until = Date.now() + patience;
  for (let wait = firstWait; ; wait = Math.min(wait * 2, longestWait)) {
    try {
      return await ask();
    } catch (fault) {
      if (!(fault instanceof CallFailed)) throw fault;
      if (Date.now() + wait > until) {
        if (fault instanceof CallDenied) onDenied?.(missingRights);
        throw fault;
      }
      await sleep(wait);
    }
  }
}

/** Repeats a call while the server denies it, for the given milliseconds. @throws CallDenied when they are over */
export async function whenAllowed<Answer>(milliseconds: number, ask: () => Promise<Answer>): Promise<Answer> {
  const until = Date.now() + milliseconds;
  for (;;) {
    try {
      return await ask();
    } catch (fault) {
      if (!(fault instanceof CallDenied) || Date.now() > until) throw fault;
    }
  }
}
