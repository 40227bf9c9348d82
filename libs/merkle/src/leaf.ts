import { sha256 } from './sha256';

const leafPrefix = Uint8Array.of(0x00);

/**
 * The text between an event's place in the log and the rest of the event, whose first key is `data`. The place has no
 * nested object, and inside JSON strings the quotes would be escaped. So the first occurrence is the right one.
 */
const separator = '},{"data":';

/** Splits an event's text, the canonical JSON of `[place, rest]`, into the two texts that are hashed separately. */
export function leafParts(body: string): readonly [place: string, rest: string] {
  const end = body.indexOf(separator) + 1;
  return [body.slice(1, end), body.slice(end + 1, -1)];
}

/** SHA-256(0x00 ‖ SHA-256(place) ‖ SHA-256(rest)): the hash of a leaf in the RFC 6962 tree. */
export function hashLeaf(body: string): Buffer {
  const [place, rest] = leafParts(body);
  return hashHidden(place, sha256(rest));
}

/** Computes the leaf hash of an event whose content is hidden. It needs only the place and the hash of the rest. */
export const hashHidden = (place: string, hashOfRest: Uint8Array): Buffer =>
  sha256(Buffer.concat([leafPrefix, sha256(place), hashOfRest]));
