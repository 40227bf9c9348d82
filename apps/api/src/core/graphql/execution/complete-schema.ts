import type { GraphQLSchema } from 'graphql';
import { describeBareDates } from './bare-dates';
import { markDeprecated } from './mark-deprecated';
import { pagedLists } from './paged-lists';
import { partIds } from './part-ids';
import { queryInPayloads } from './query-in-payloads';

/**
 * Adds what no feature declares: an `id` for nested objects, `first` and `skip` for plain lists, `query` for the
 * payloads of mutations, what a date means in an input, and the deprecations. `partIds` runs before `pagedLists`, so
 * that an entry has the same id on every page.
 */
export const completeSchema = (schema: GraphQLSchema): GraphQLSchema =>
  markDeprecated(describeBareDates(queryInPayloads(pagedLists(partIds(schema)))));
