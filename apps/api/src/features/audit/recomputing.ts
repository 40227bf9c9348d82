// Bounds the work of recomputing periods, which reads the log from its first event.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Mutex } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { recomputePeriod, recomputeStatement, type VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { oncePerState } from '@jointly/kernel';
import { badInput } from '../../core/http/fault';
import { findLastBefore } from './period-states';

const maxEvents = 200_000;

const cacheMilliseconds = 5 * 60_000;

/** The result is wrapped, because it can be undefined, which the cache does not store. */
type Answer = { readonly recomputed: unknown };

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
  const task = { key: `${period.start} ${period.end}`, lastSequence, field: 'end' };
  return runInTurn(task, () => recomputePeriod(models, period, nextTurn), models);
}

/** Like `recomputeInTurn`, for a closed statement. @throws Fault BAD_USER_INPUT */
export function recomputeStatementInTurn(statement: Parameters<typeof recomputeStatement>[1], models: ReadModels) {
  const task = { key: JSON.stringify(statement), lastSequence: statement.sequence, field: 'yearEndsAt' };
  return runInTurn(task, () => recomputeStatement(models, statement, nextTurn), models);
}

interface Task {
  readonly key: string;
  readonly lastSequence: number;
  /** The argument that is refused if the log is too long. */
  readonly field: string;
}

async function runInTurn<Result>(task: Task, recompute: () => Promise<Result>, models: ReadModels): Promise<Result> {
  const { lastSequence, field } = task;
  if (lastSequence > maxEvents) {
    const advice = 'An auditor can download the log and verify it, which compares the figures of any number of events.';
    throw badInput(`More than ${maxEvents} events lead to the end of this period. ${advice}`, { field });
  }
  const { lock, answers } = getWorkspace(models.log);
  const key = [models.association, task.key, lastSequence].join(' ');
  await lock.acquire();
  try {
    const answer = answers.get(key) ?? { recomputed: await recompute() };
    if (!answers.has(key)) answers.set(key, answer);
    return answer.recomputed as Result;
  } finally {
    lock.release();
  }
}
