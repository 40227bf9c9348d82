import { statusOf, healthy as running, type HealthReport } from './health-report';

const well: HealthReport = {
  ready: true,
  log: running,
  clock: running,
  keys: running,
  identityProvider: running,
  projections: [{ name: 'purchases', ...running }],
  processes: [{ name: 'timers', ...running }],
  heaps: {},
};

describe('the overall health of a server', () => {
  it('is "ready" once the server reports that it is ready, even while a process manager catches up', () => {
    expect(statusOf(well)).toBe('ready');
    expect(statusOf({ ...well, ready: false })).toBe('not ready');
    expect(statusOf({ ...well, processes: [{ name: 'timers', state: 'catching-up', lag: 7 }] })).toBe('ready');
  });

  it('is impaired if a part reports a problem', () => {
    const error = 'The disk is full.';
    expect(statusOf({ ...well, processes: [{ name: 'timers', state: 'retrying', lag: 0, error }] })).toBe('impaired');
    expect(statusOf({ ...well, projections: [{ name: 'purchases', state: 'stopped', lag: 3, error }] })).toBe(
      'impaired',
    );
    expect(statusOf({ ...well, keys: { ...running, error } })).toBe('impaired');
  });
});
