import type { preValidationHookHandler } from 'mercurius';
import { textOf } from './cost';

/**
 * The limit for the total length of the GraphQL documents that Mercurius keeps parsed and compiled. Each character
 * takes 60 to 600 bytes of memory. The queries of a hundred pages of a client need half of this limit.
 */
const maxKeptCharacters = 400_000;

/** Returns the hook that empties Mercurius's cache of documents whenever they exceed `maxCharacters` together. */
export function limitKeptDocuments(maxCharacters = maxKeptCharacters): preValidationHookHandler {
  const keptTexts = new Set<string>();
  let keptCharacters = 0;
  // This runs for each document that is not kept yet, whether it is valid or not.
  return async (schema, document, { app }) => {
    const text = textOf(document);
    // Requests that start together can bring the same new document.
    if (keptTexts.has(text)) return;
    if (keptCharacters + text.length > maxCharacters) {
      // Mercurius drops its documents whenever the schema is set, even to the same one.
      app.graphql.replaceSchema(schema);
      keptTexts.clear();
      keptCharacters = 0;
    }
    keptTexts.add(text);
    keptCharacters += text.length;
  };
}
