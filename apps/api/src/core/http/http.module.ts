import { Global, Module, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { HealthController } from './health.controller';
import { Metrics } from './metrics.service';

/** Health and metrics. */
@Global()
@Module({ controllers: [HealthController], providers: [Metrics], exports: [Metrics] })
export class HttpModule implements OnModuleInit {
  constructor(
    private readonly host: HttpAdapterHost,
    private readonly metrics: Metrics,
  ) {}

  onModuleInit(): void {
    this.metrics.observe(this.host.httpAdapter.getInstance());
  }
}
