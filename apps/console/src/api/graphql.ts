// Gives GraphQL documents types from the API's schema.
import { orThrow } from '@jointly/kernel';
import type { graphql as typed, ResultOf } from 'gql.tada';
import { uniq } from 'es-toolkit';

declare module 'gql.tada' {
  interface setupSchema {
    // A query's result also has the fields of its fragments, so that pages can read them directly.
    readonly disableMasking: true;
    readonly scalars: { readonly [Name in 'ConsistencyToken' | 'Date' | 'DateTime' | 'Decimal' | 'LocalTime']: string };
  }
}

/** Every GraphQL document of the console, for the test that checks them against the schema. */
export const documents: string[] = [];

/** The parts of each document: its own text, and the texts of all fragments that it uses. */
const partsByDocument = new Map<string, readonly string[]>();

const requireParts = (fragment: string) => orThrow(partsByDocument.get(fragment), 'the parts of a GraphQL fragment');

/** A GraphQL document with types from the schema. At run time it is its text, with the text of its fragments. */
export const graphql = ((text: string, fragments: readonly string[] = []) => {
  // Two fragments may both contain a third one.
  const parts = uniq([text, ...fragments.flatMap(requireParts)]);
  const document = parts.join('\n');
  partsByDocument.set(document, parts);
  documents.push(document);
  return document;
}) as unknown as typeof typed;

/** The type of a field of a query's result, where it is not null. */
export type ResultField<Document, Name extends keyof ResultOf<Document>> = NonNullable<ResultOf<Document>[Name]>;

/** The type of a row of a list in a query's result, whether the list has pages or not. */
export type ResultRow<Document, Name extends keyof ResultOf<Document>> =
  ResultField<Document, Name> extends { readonly nodes: readonly (infer Row)[] } | readonly (infer Row)[] ? Row : never;
