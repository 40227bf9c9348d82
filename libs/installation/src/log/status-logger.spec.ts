import type { LogStatus } from '@jointly/event-store';
import { pino } from 'pino';
import { statusLogger } from './status-logger';

it.each<[LogStatus['state'][], number]>([
  [['catching-up', 'running'], 0],
  [['retrying', 'running', 'running'], 1],
  [['retrying', 'catching-up', 'running', 'catching-up', 'running'], 1],
  [['stopped', 'catching-up', 'running', 'retrying', 'running'], 2],
])('the states %j report %i times that the log is available again', (states, count) => {
  const lines: string[] = [];
  const report = statusLogger(pino({}, { write: (line) => void lines.push(line) }));
  for (const state of states) report({ state, progressAt: 0, failedAttempts: 0 });
  expect(lines.filter((line) => line.includes('available again'))).toHaveLength(count);
});
