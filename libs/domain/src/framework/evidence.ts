// Documents as evidence.
import { Type, type Static } from '@sinclair/typebox';
import { named, personal } from '@jointly/kernel';
import { objectSchema, personalText } from './schemas';

/** Stands in for the address of a document that was erased while its command waited. */
export const erasedUri = 'erased:document';

const uri = Type.String({
  minLength: 1,
  maxLength: 2000,
  pattern: '^[a-z][a-z0-9+.-]*:\\S+$',
  must: 'be a URI of 2000 characters at most, such as https://example.org/quote.pdf',
  whenErased: erasedUri,
});
const sha256 = Type.String({
  pattern: '^[0-9a-f]{64}$',
  must: 'be a SHA-256 as 64 hexadecimal digits in lower case',
});

const title = 'Evidence';
const description = 'A document that serves as evidence.';

/**
 * A document that supports a claim, as commands contain it: its address and its SHA-256, which reveals any later
 * change.
 */
export const evidenceSchema = named(title, description, objectSchema({ uri: personalText(uri), sha256 }));

export type Evidence = Static<typeof evidenceSchema>;

/**
 * The document as events store it. Its address often names somebody ("file:almaz-tekle.pdf") and leads to the document,
 * so it is sealed with the key of the party that it is about. `subject` names the event's field with the party's id.
 * The hash is not sealed, since it proves the document without revealing anything.
 */
export const evidenceAbout = (subject: string) =>
  named(title, description, objectSchema({ uri: personal(uri, subject), sha256 }));
