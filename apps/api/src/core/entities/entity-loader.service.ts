import { getOrAdd } from '@jointly/kernel';
import { Injectable } from '@nestjs/common';
import DataLoader from 'dataloader';
import type { RequestContext } from '../graphql/context';
import { PerRequest } from '../graphql/per-request';
import { getEntityQuery } from './entity-registry';
import { Queries } from '../queries/queries.service';

/** Loads the entities that documents refer to by id: together, once for each request, with the viewer's rights. */
@Injectable()
export class EntityLoader {
  /** A request's loaders, by the name of the type. */
  private readonly loadersByRequest = new PerRequest<Map<string, DataLoader<string, object | null>>>();

  constructor(private readonly queries: Queries) {}

  load(context: RequestContext, type: string, id: string): Promise<object | null> {
    const create = () =>
      new DataLoader((ids: readonly string[]) => this.queries.ask(context, getEntityQuery(type), ids));
    const loaders = getOrAdd(this.loadersByRequest, context, () => new Map());
    return getOrAdd(loaders, type, create).load(id);
  }
}
