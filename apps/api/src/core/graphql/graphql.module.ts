import { Global, Module, type DynamicModule } from '@nestjs/common';
import { GraphQLModule } from '@nestjs/graphql';
import { associationStream, type AssociationState } from '@jointly/domain';
import type { AllReadModels } from '@jointly/installation';
import { getOrAdd } from '@jointly/kernel';
import { Viewers } from '../auth/viewers.service';
import { GraphiqlController } from '../http/graphiql.controller';
import { READ_MODELS, SETTINGS } from '../installation/tokens';
import { EntityLoader } from '../entities/entity-loader.service';
import type { Settings } from '../settings/settings';
import type { RequestContext, ServerCalendar } from './context';
import { listDerivedFields } from './derived-fields';
import { SchemaDriver } from './execution/driver';
import { graphqlOptions } from './execution/options';
import { WorkBudget } from './limits/work-budget';
import { PerRequest } from './per-request';

function createCalendar(models: AllReadModels, viewers: Viewers): ServerCalendar {
  async function loadTimeZone(context: RequestContext): Promise<string> {
    const { association } = context.reader ?? (await viewers.identify(context));
    const { state } = await models.of(association).load<AssociationState>(associationStream(association));
    // Operators belong to no association.
    return state.status === 'ABSENT' ? 'UTC' : state.timeZone;
  }
  const timeZones = new PerRequest<Promise<string>>();
  return {
    now: () => models.clock.now(),
    timeZone: (context) => getOrAdd(timeZones, context, () => loadTimeZone(context)),
  };
}

/** Serves the fields of all features at /graphql, within each person's work budget. */
@Global()
@Module({
  imports: [
    GraphQLModule.forRootAsync({
      driver: SchemaDriver,
      inject: [READ_MODELS, EntityLoader, WorkBudget, Viewers, SETTINGS],
      useFactory: (
        models: AllReadModels,
        loader: EntityLoader,
        budget: WorkBudget,
        viewers: Viewers,
        settings: Settings,
      ) =>
        // `name` returns the plain text of any sealed value, not only of names.
        graphqlOptions(
          { open: models.name, linked: (context, type, id) => loader.load(context, type, id) },
          budget,
          createCalendar(models, viewers),
          settings.absentFields,
        ),
    }),
  ],
})
export class GraphqlModule {
  static forRoot({ workPerPerson, graphiql }: Settings): DynamicModule {
    return {
      module: GraphqlModule,
      controllers: graphiql === 'on' ? [GraphiqlController] : [],
      providers: [{ provide: WorkBudget, useValue: new WorkBudget(workPerPerson) }, ...listDerivedFields()],
      exports: [WorkBudget],
    };
  }
}
