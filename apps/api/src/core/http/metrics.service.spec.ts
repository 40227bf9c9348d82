import { PerformanceObserver } from 'node:perf_hooks';
import { Metrics } from './metrics.service';

test('A second server in a process reports the process’s metrics without starting another observer', () => {
  const first = new Metrics({} as never);
  const observe = jest.spyOn(PerformanceObserver.prototype, 'observe');
  const second = new Metrics({} as never);
  const started = observe.mock.calls.length;
  observe.mockRestore();
  expect(started).toBe(0);
  for (const { registry } of [first, second])
    expect(registry.getSingleMetric('nodejs_gc_duration_seconds')).toBeDefined();
});

test('The server’s own metrics come before those of the process, as in all releases', () => {
  const [first] = new Metrics({} as never).registry.getMetricsAsArray();
  expect(first?.name).toBe('jointly_http_request_duration_seconds');
});
