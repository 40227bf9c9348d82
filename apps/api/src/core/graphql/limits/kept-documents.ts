import type { preValidationHookHandler } from 'mercurius';
import { textLength } from './cost';

/**
 * The most characters of documents that are kept parsed and compiled. Each character takes 60 to 600 bytes of memory. A
 * hundred pages of clients need half of it.
 */
const maxKeptCharacters = 400_000;

/** When the limit is exceeded, all documents are dropped and read again at their next use. */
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
