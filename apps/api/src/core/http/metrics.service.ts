import { Injectable } from '@nestjs/common';
import { once } from 'es-toolkit';
import type { FastifyInstance } from 'fastify';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import { partsOf, Health } from '@jointly/installation';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** Set for a route whose use is a secret. */
    unmeasured?: boolean;
    /** Set for a route of the console, whose error handler answers with a page. */
    isPage?: true;
  }
}

/** These collectors can't be stopped, so all servers of a process share them. Otherwise they would keep each server in memory. */
const getProcessMetrics = once(() => {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });
  return registry.getMetricsAsArray().flatMap(({ name }) => registry.getSingleMetric(name) ?? []);
});

/** The content of /metrics: the process, HTTP, commands by outcome, and the health of each part. */
@Injectable()
export class Metrics {
  readonly registry = new Registry();
  private readonly requests = new Histogram({
    name: 'jointly_http_request_duration_seconds',
    help: 'Time to answer, by route and status.',
    labelNames: ['route', 'status'],
    buckets: [0.001, 0.005, 0.02, 0.1, 0.5, 2],
    registers: [this.registry],
  });
  private readonly commands = new Counter({
    name: 'jointly_commands_total',
    help: 'Commands decided, by type and outcome: accepted, or the code of the refusal.',
    labelNames: ['command', 'outcome'],
    registers: [this.registry],
  });

  private readonly lag = this.gauge(
    'jointly_projection_lag_events',
    'Events of the log that a projection has not processed yet.',
    'projection',
  );
  private readonly impaired = this.gauge(
    'jointly_part_impaired',
    'Whether a part has an error at /health/ready: 1 or 0.',
    'part',
  );
  private readonly heap = this.gauge('jointly_heap_bytes', 'Bytes in use on the heap of each thread.', 'thread');

  constructor(private readonly health: Health) {
    for (const metric of getProcessMetrics()) this.registry.registerMetric(metric);
  }

  /** All metrics as text for Prometheus, with the current health of each part. */
  async read(): Promise<string> {
    const report = await this.health.report();
    for (const { name, lag } of report.projections) this.lag.set({ projection: name }, lag);
    for (const { name, error } of partsOf(report)) this.impaired.set({ part: name }, error === undefined ? 0 : 1);
    for (const [thread, bytes] of Object.entries(report.heaps)) this.heap.set({ thread }, bytes);
    return this.registry.metrics();
  }

  countCommand(command: string, outcome: string): void {
    this.commands.inc({ command, outcome });
  }

  /** Measures the time of every request to `server`. */
  observe(server: FastifyInstance): void {
    server.addHook('onResponse', (request, reply, done) => {
      const { url: route = 'none', config } = request.routeOptions;
      if (!config.unmeasured) this.requests.observe({ route, status: reply.statusCode }, reply.elapsedTime / 1_000);
      done();
    });
  }

  private gauge<Label extends string>(name: string, help: string, label: Label): Gauge<Label> {
    return new Gauge({ name, help, labelNames: [label], registers: [this.registry] });
  }
}
