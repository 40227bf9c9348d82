import { Global, Module } from '@nestjs/common';
import { nodeQuery, nodeEntity } from './entities';
import { LinkedThings } from './linked-things';
import { Queries, QuestionHandler } from './queries';
import { RegisterEntities } from './register-entities';

/** Answers the queries that features declare with `defineQuery()`, and finds any entity by its id. */
@Global()
@Module({ providers: [Queries, QuestionHandler, LinkedThings, nodeQuery], exports: [Queries, LinkedThings] })
@RegisterEntities(nodeEntity)
export class QueriesModule {}
