// Signs and verifies notes in the format of https://c2sp.org/signed-note. A note is a text, an empty line, and one line
// for each signature. A log publishes its checkpoints as such notes.
import { createHash, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import { NamedError, orThrow } from '@jointly/kernel';

/** A trusted signer: a name and the public half of an Ed25519 key. */
export interface NoteKey {
  readonly name: string;
  readonly publicKey: KeyObject;
}

/** The trusted key did not sign the note, or the note was changed afterwards. */
export class UntrustedNote extends NamedError {
  /** @param advice further sentences */
  constructor({ name }: NoteKey, ...advice: readonly string[]) {
    super([`This was not signed by the key of ${name}, or was changed since.`, ...advice].join(' '));
  }
}

/** The text is no key. */
export class InvalidNoteKey extends NamedError {
  constructor(text: string) {
    super(
      `"${text.slice(0, 120)}" is not the public key of a log. It looks like jointly/<log>+<8 digits>+<44 characters>.`,
    );
  }
}

/** The signature type of Ed25519 in https://c2sp.org/signed-note. */
const ed25519TypeByte = Buffer.of(0x01);

const rawKey = (key: KeyObject): Buffer =>
  Buffer.from(orThrow(key.export({ format: 'jwk' }).x, 'the public key'), 'base64url');

/** A signature begins with the id of its key, which has this many bytes. */
const keyIdBytes = 4;

const keyId = ({ name, publicKey }: NoteKey): Buffer =>
  createHash('sha256')
    .update(`${name}\n`)
    .update(ed25519TypeByte)
    .update(rawKey(publicKey))
    .digest()
    .subarray(0, keyIdBytes);

/** Makes a signed note of C2SP: the text, which ends with a line end, followed by the signature. */
export function signNote(text: string, name: string, privateKey: KeyObject): string {
  const id = keyId({ name, publicKey: createPublicKey(privateKey) });
  const signature = Buffer.concat([id, sign(null, Buffer.from(text), privateKey)]);
  return `${text}\n— ${name} ${signature.toString('base64')}\n`;
}

/** The text of a note without its signatures, for readers who have no key. They can't rely on it. */
export const textOfNote = (note: string): string => note.slice(0, note.lastIndexOf('\n\n') + 1);

/** Whether the key signed a note. There may be other signatures. */
export function isSignedBy(note: string, key: NoteKey): boolean {
  const text = textOfNote(note);
  // Each signature is a line "— <name of the key> <base64>".
  for (const [, name, base64] of note.slice(text.length).matchAll(/^— (\S+) (\S+)$/gm)) {
    if (name !== key.name || base64 === undefined) continue;
    const signature = Buffer.from(base64, 'base64');
    // Several base64 texts can decode to the same bytes. Only the standard one is accepted.
    const isStandardBase64 = signature.toString('base64') === base64;
    if (!isStandardBase64) continue;
    const namesThisKey = signature.subarray(0, keyIdBytes).equals(keyId(key));
    if (!namesThisKey) continue;
    if (verify(null, Buffer.from(text), key.publicKey, signature.subarray(keyIdBytes))) return true;
  }
  return false;
}

/** The text of a note that the key signed. @throws UntrustedNote */
export function openNote(note: string, key: NoteKey): string {
  if (!isSignedBy(note, key)) throw new UntrustedNote(key);
  return textOfNote(note);
}

/** Whether two keys differ in their names at most. */
export const isSameKey = (first: NoteKey, second: NoteKey): boolean =>
  rawKey(first.publicKey).equals(rawKey(second.publicKey));

/** A key as one word, in the form that verifiers of C2SP accept: `<name>+<id>+<key>`. */
export function formatNoteKey(key: NoteKey): string {
  const typeAndKey = Buffer.concat([ed25519TypeByte, rawKey(key.publicKey)]);
  return `${key.name}+${keyId(key).toString('hex')}+${typeAndKey.toString('base64')}`;
}

/** @throws InvalidNoteKey */
export function parseNoteKey(text: string): NoteKey {
  const [, name, keyInBase64] = /^([^\s+]+)\+[0-9a-f]{8}\+([A-Za-z0-9+/]{44})$/.exec(text.trim()) ?? [];
  if (!name || !keyInBase64) throw new InvalidNoteKey(text);
  // The first byte is the signature type. The key's bytes follow, and the JWK format calls them `x`.
  const x = Buffer.from(keyInBase64, 'base64').subarray(ed25519TypeByte.length).toString('base64url');
  const key = { name, publicKey: createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' }) };
  if (formatNoteKey(key) !== text.trim()) throw new InvalidNoteKey(text);
  return key;
}
