import type { preValidationHookHandler } from 'mercurius';
import { textLength } from './cost';

/**
 * The limit for the total length of the GraphQL documents that Mercurius keeps parsed and compiled. Each character
 * takes 60 to 600 bytes of memory. The queries of a hundred pages of a client need half of this limit.
 */
const maxKeptCharacters = 400_000;

/** Returns the hook that empties Mercurius's cache of documents whenever they exceed `maxCharacters` together. */
export function limitKeptDocuments(maxCharacters = maxKeptCharacters): preValidationHookHandler {
  let keptCharacters = 0;
  // This runs once for each document that is not kept yet, whether it is valid or not.
  return async (schema, document, { app }) => {
    const length = textLength(document);
    keptCharacters += length;
    if (keptCharacters <= maxCharacters) return;
    // Mercurius drops its documents whenever the schema is set, even to the same one.
    app.graphql.replaceSchema(schema);
    keptCharacters = length;
  };
}
