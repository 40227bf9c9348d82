import type { Type } from '@nestjs/common';
import type { TObject } from '@sinclair/typebox';
import { describeProperty } from '../graphql/types/output';
import type { Identified } from '../entities/entity-registry';
import { defineField } from './define-field';
import type { QueryDefinition } from '../queries/query';

/**
 * Declares a field of `parent` for each property of `shape`, such as the details that lists do not need. `query` reads
 * all of them together, once for each thing in a request, and only if a client asks for one of them.
 */
export function defineFields<Answer extends object>(
  parent: TObject,
  shape: TObject,
  query: QueryDefinition<Identified, Answer>,
): Type[] & QueryDefinition<Identified, Answer> {
  const fields = Object.keys(shape.properties).map((name) =>
    defineField(parent, name, {
      ...describeProperty(shape, name),
      async resolve({ id }: Identified, { ask }) {
        const answer = await ask(query, { id });
        return answer[name as keyof Answer];
      },
    }),
  );
  return Object.assign(fields, query);
}
