// The names of people, enterprises and suppliers are encrypted ("sealed") in the log. This file decrypts ("opens")
// them.
import { createSecretKey, type KeyObject } from 'node:crypto';
import { isSealed, type StoredEvent } from '@jointly/kernel';
import { openField, type Opener } from '@jointly/privacy';

/** A name in plain text, with the event that contains it and the key that proves it. */
export interface OpenedName {
  readonly is: 'opened';
  readonly event: StoredEvent;
  /** The key of this field, which opens nothing else; base64url. */
  readonly key: string;
  readonly name: string;
}

/** Decrypts the field `name` of an event. @throws BrokenSeal for a wrong key, and TypeError if it has no sealed name */
export function openName(event: StoredEvent | undefined, key: KeyObject): OpenedName {
  const field = event?.data['name'];
  if (!event || !isSealed(field)) throw new TypeError('No name is sealed there.');
  const name = openField(field, key, event) as string;
  return { is: 'opened', event, key: key.export().toString('base64url'), name };
}

/** Decrypts the name in an event with the installation's keys. Undefined if there is none, or if it was erased. */
export function findName(event: StoredEvent | undefined, { keyTo }: Opener): OpenedName | undefined {
  const name = event?.data['name'];
  const key = event && isSealed(name) ? keyTo(name, event) : undefined;
  return key && openName(event, key);
}

export const keyFrom = (text: string): KeyObject => createSecretKey(Buffer.from(text, 'base64url'));
