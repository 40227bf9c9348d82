// Bounds the work of recomputing periods, which reads the log from its first event.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Mutex } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { recomputePeriod, type VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { oncePerState } from '@jointly/kernel';
import { badInput } from '../../core/http/fault';
import { findLastBefore } from './period-states';

const maxEvents = 200_000;

const cacheMilliseconds = 5 * 60_000;

/** The result is wrapped, because it can be undefined, which the cache does not store. */
type Answer = { readonly recomputed: Awaited<ReturnType<typeof recomputePeriod>> };

/**
 * Returns the lock and the cache, which `oncePerState` creates once for each log. The lock lets a server recompute only
 * one period at a time. The cache keeps an answer for some minutes, while a reader pages through it.
 */
const getWorkspace = oncePerState((_log: ReadModels['log']) => ({
  lock: new Mutex(),
  answers: new LRUCache<string, Answer>({ max: 20, ttl: cacheMilliseconds }),
}));

/**
 * Recomputes the figures of a period, once other recomputations are done.
 * @throws Fault BAD_USER_INPUT if the log is too long
 */
export async function recomputeInTurn(period: Pick<VisibleScope, 'start' | 'end'>, models: ReadModels) {
  const lastSequence = await findLastBefore(period.end, { models });
  if (lastSequence > maxEvents) {
    const advice = 'An auditor can download the log and verify it, which compares the figures of any number of events.';
    throw badInput(`More than ${maxEvents} events lead to the end of this period. ${advice}`, { field: 'end' });
  }
  const { lock, answers } = getWorkspace(models.log);
  const key = [models.association, period.start, period.end, lastSequence].join(' ');
  await lock.acquire();
  try {
    const answer = answers.get(key) ?? { recomputed: await recomputePeriod(models, period, nextTurn) };
    if (!answers.has(key)) answers.set(key, answer);
    return answer.recomputed;
  } finally {
    lock.release();
  }
}
