import { Global, Module } from '@nestjs/common';
import { nodeQuery, nodeEntity } from './entities';
import { EntityLoader } from './entity-loader';
import { Queries, QuestionHandler } from './queries';
import { RegisterEntities } from './register-entities';

/** Answers the queries that features declare with `defineQuery()`, and finds any entity by its id. */
@Global()
@Module({ providers: [Queries, QuestionHandler, EntityLoader, nodeQuery], exports: [Queries, EntityLoader] })
@RegisterEntities(nodeEntity)
export class QueriesModule {}
