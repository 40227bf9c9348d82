import { ID } from '@nestjs/graphql';
import type { TObject } from '@sinclair/typebox';
import { partId } from '@jointly/kernel';
import { cacheIdText } from '../graphql/execution/part-ids';
import { defineField } from './define-field';

/**
 * Declares the field `id` for a type that has no id in the log. Clients can reach the same object in several ways, and
 * their caches need an id to recognise it.
 * @param keyOf returns the two values from which the id is derived: that of the whole, and that of the part within it
 */
export const defineCacheId = <Document>(
  shape: TObject,
  prefix: string,
  keyOf: (document: Document) => [whole: string, part: string],
) =>
  defineField(shape, 'id', {
    description: cacheIdText,
    type: ID,
    resolve: (document: Document) => partId(prefix, ...keyOf(document)),
  });
