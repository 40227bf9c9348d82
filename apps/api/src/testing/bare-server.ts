import 'reflect-metadata';
import { Module, type Provider, type Type } from '@nestjs/common';
import { GraphQLModule } from '@nestjs/graphql';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { Health } from '@jointly/installation';
// The options expect the type UserError, which loading this file declares.
import '../core/graphql/types/mutation-payload';
import { wallClock } from '@jointly/kernel';
import { graphqlOptions } from '../core/graphql/execution/options';
import type { WorkBudget } from '../core/graphql/limits/work-budget';
import { HttpModule } from '../core/http/http.module';
import { createServer, type ServerParts } from '../server';

interface BareParts extends ServerParts {
  readonly budget: WorkBudget;
  readonly health: Health;
  readonly providers: Provider[];
  readonly controllers?: Type[];
}

@Module({ imports: [HttpModule] })
class BareModule {}

/** A server without an installation and without features, with a spec's own resolvers and controllers. */
export function bareServer({
  budget,
  health,
  providers,
  controllers = [],
  ...parts
}: BareParts): Promise<NestFastifyApplication> {
  const calendar = { now: () => wallClock.now(), timeZone: async () => 'UTC' };
  const graphql = GraphQLModule.forRoot(
    graphqlOptions({ open: () => null, linked: async () => null }, budget, calendar, 'keep'),
  );
  const all = [{ provide: Health, useValue: health }, ...providers];
  const app = { module: BareModule, global: true, imports: [graphql], providers: all, controllers, exports: [Health] };
  return createServer(app, parts);
}
