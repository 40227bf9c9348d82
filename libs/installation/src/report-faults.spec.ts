import { ProjectionStatus } from '@jointly/projections';
import { pino } from 'pino';
import { reportFaults } from './report-faults';

test('The end of the folding thread is logged once', () => {
  const lines: unknown[] = [];
  const status = new ProjectionStatus([{ name: 'accounts', foldVersion: 1 }]);
  reportFaults(status, pino({}, { write: (line) => void lines.push(JSON.parse(line)) }));
  status.stopped('Out of memory.');
  status.stopped('The thread has ended.');
  expect(lines).toMatchObject([{ level: 50, readModel: 'accounts', error: 'Out of memory.' }]);
});
