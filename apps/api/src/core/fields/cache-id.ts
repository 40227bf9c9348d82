import { ID } from '@nestjs/graphql';
import type { TObject } from '@sinclair/typebox';
import { partId } from '@jointly/kernel';
import { cacheIdText } from '../graphql/execution/part-ids';
import { defineField } from './define-field';

/** Declares the id of a thing that has none in the log, and that clients reach in several ways. */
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
