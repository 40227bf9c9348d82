// Bounds the work of recomputing periods, which reads the log from its first event.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Mutex } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { recomputePeriod, type VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { oncePerState } from '@jointly/kernel';
import { badInput } from '../../core/http/fault';
import { findLastBefore } from './period-states';

const mostEvents = 200_000;

type Answer = { readonly recomputed: Awaited<ReturnType<typeof recomputePeriod>> };

/** A server recomputes one period at a time. It keeps an answer for some minutes, while a reader pages through it. */
const workOn = oncePerState((_log: ReadModels['log']) => ({
  turn: new Mutex(),
  answers: new LRUCache<string, Answer>({ max: 20, ttl: 300_000 }),
}));

/** @throws Fault BAD_USER_INPUT if the log is too long */
export async function recomputeInTurn(period: Pick<VisibleScope, 'start' | 'end'>, models: ReadModels) {
  const last = await findLastBefore(period.end, { models });
  if (last > mostEvents) {
    const advice = 'An auditor can download the log and verify it, which compares the figures of any number of events.';
    throw badInput(`More than ${mostEvents} events lead to the end of this period. ${advice}`, { field: 'end' });
  }
  const { turn, answers } = workOn(models.log);
  const key = [models.association, period.start, period.end, last].join(' ');
  await turn.acquire();
  try {
    const answer = answers.get(key) ?? { recomputed: await recomputePeriod(models, period, nextTurn) };
    if (!answers.has(key)) answers.set(key, answer);
    return answer.recomputed;
  } finally {
    turn.release();
  }
}
