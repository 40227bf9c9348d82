import type { GraphQLSchema } from 'graphql';
import { pagedLists } from './paged-lists';
import { partIds } from './part-ids';
import { queryInPayloads } from './query-in-payloads';

/** Adds the fields and arguments that no feature declares. The ids of a list are made before it is cut into pages. */
export const completeSchema = (schema: GraphQLSchema): GraphQLSchema => queryInPayloads(pagedLists(partIds(schema)));
