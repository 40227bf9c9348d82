import { getOrAdd, oncePerState } from '@jointly/kernel';
import { Injectable } from '@nestjs/common';
import DataLoader from 'dataloader';
import type { RequestContext } from '../graphql/context';
import { getEntityQuery } from './entity-registry';
import { Queries } from '../queries/queries.service';

/** Loads the entities that documents refer to by id: together, once for each request, with the viewer's rights. */
@Injectable()
export class EntityLoader {
  /** Returns a request's loaders, by the name of the type. `oncePerState` keeps one map for each request context. */
  private readonly loadersOf = oncePerState(
    (_context: RequestContext) => new Map<string, DataLoader<string, object | null>>(),
  );

  constructor(private readonly queries: Queries) {}

  load(context: RequestContext, type: string, id: string): Promise<object | null> {
    const create = () =>
      new DataLoader((ids: readonly string[]) => this.queries.ask(context, getEntityQuery(type), ids));
    return getOrAdd(this.loadersOf(context), type, create).load(id);
  }
}
