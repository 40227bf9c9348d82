import type { GraphQLSchema } from 'graphql';
import { pagedLists } from './paged-lists';
import { partIds } from './part-ids';
import { queryInPayloads } from './query-in-payloads';

/**
 * Adds what no feature declares: an `id` for nested objects, `first` and `skip` for plain lists, and `query` for the
 * payloads of mutations. `partIds` runs before `pagedLists`, so that an entry has the same id on every page.
 */
export const completeSchema = (schema: GraphQLSchema): GraphQLSchema => queryInPayloads(pagedLists(partIds(schema)));
