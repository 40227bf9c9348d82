import { Global, Module, type DynamicModule } from '@nestjs/common';
import { GraphQLModule } from '@nestjs/graphql';
import type { AllReadModels } from '@jointly/installation';
import { GraphiqlController } from '../http/graphiql.controller';
import { READ_MODELS } from '../installation/tokens';
import { EntityLoader } from '../entities/entity-loader.service';
import type { Settings } from '../settings/settings';
import { listDerivedFields } from './derived-fields';
import { SchemaDriver } from './execution/driver';
import { graphqlOptions } from './execution/options';
import { WorkBudget } from './limits/work-budget';

/** Serves the fields of all features at /graphql, within each person's work budget. */
@Global()
@Module({
  imports: [
    GraphQLModule.forRootAsync({
      driver: SchemaDriver,
      inject: [READ_MODELS, EntityLoader, WorkBudget],
      useFactory: (models: AllReadModels, loader: EntityLoader, budget: WorkBudget) =>
        // `name` returns the plain text of any sealed value, not only of names.
        graphqlOptions({ open: models.name, linked: (context, type, id) => loader.load(context, type, id) }, budget),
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
