import { Global, Module } from '@nestjs/common';
import { EntityLoader } from '../entities/entity-loader.service';
import { node, nodeEntity } from '../entities/node.fields';
import { Queries, QuestionHandler } from './queries.service';
import { RegisterEntities } from '../entities/register-entities';

/** Answers the queries of all features, and finds any entity by its id. */
@Global()
@Module({ providers: [Queries, QuestionHandler, EntityLoader, node], exports: [Queries, EntityLoader] })
@RegisterEntities(nodeEntity)
export class QueriesModule {}
