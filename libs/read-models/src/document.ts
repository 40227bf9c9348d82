// The common parts of all documents that read models store and the API shows.
import { Type, type Static, type TProperties, type TSchema } from '@sinclair/typebox';
import { bookOf, idSchema, nameSchema, associationBook } from '@jointly/domain';
import { instantSchema, named, nullable, described, type SealedField } from '@jointly/kernel';
import type { Listed, WithSealPlaces } from './documents';

/** Declares a document and the API type of the same name. The description of each field serves both. */
export const defineDocument = <Fields extends TProperties>(title: string, description: string, fields: Fields) =>
  named(title, description, Type.Object(fields));

export const id = described(idSchema, 'An opaque id that never changes.');

export const openedAt = described(instantSchema, 'The time of its first event.');

export const currency = described(nameSchema, 'The currency of all its amounts, ISO 4217.');

export const bookId = nullable(idSchema, 'The consortium in whose book it is. Null for the association’s own.');

/** Returns the consortium's id with which a joint action's id ends, or null for an action of the association itself. */
export function bookIdOf(actionId: string): string | null {
  const book = bookOf(actionId);
  return book === associationBook ? null : book;
}

/** The type of a stored document of this shape. Sealed fields stay sealed until somebody may read them. */
export type DocumentOf<Shape extends TSchema> = WithSealPlaces<Static<Shape>>;

/** Like `DocumentOf`, with the field `since`, by which lists show documents in the order in which they appeared. */
export type ListedDocumentOf<Shape extends TSchema> = DocumentOf<Shape> & Listed;

/**
 * Text about a party, which is stored encrypted with the party's key. The API shows it as plain text, or as null after
 * it was erased.
 */
export const sealedText = Type.Unsafe<SealedField>(Type.String({ sealed: 'personal' }));

export const evidence = defineDocument('Evidence', 'A document that serves as evidence.', {
  uri: described(
    sealedText,
    'Where it is stored, such as "https://..." or "file:ledger-12.pdf". Null if that was erased.',
  ),
  sha256: described(Type.String(), 'The SHA-256 of its bytes, as 64 hexadecimal digits in lower case.'),
});
