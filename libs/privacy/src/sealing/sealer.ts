// Seals (encrypts) the personal fields of events, and opens them again. Each field has a subject: the person or
// enterprise whose data it is. Each subject has a key of its own, and destroying that key erases the subject's data.
import type { KeyObject } from 'node:crypto';
import { uniq } from 'es-toolkit';
import {
  isSealed,
  oncePerState,
  parseStreamId,
  type JsonObject,
  type JsonValue,
  type SealedField,
  type Sealer,
  type SealPlace,
} from '@jointly/kernel';
import { fieldKey, openWithSubjectKey, sealValue } from './envelope';
import { UnknownKey, type DataKey, type KeyStore } from '../keys/key-store';
import { sealPlan } from './seal-plan';
import { hmac, type Secrets } from '../keys/secrets';

/** Replaces a sealed value whose key was destroyed or lost. */
export const erased = Object.freeze({ erased: true });
type Erased = typeof erased;

/** The most decrypted texts that are cached for one subject. A member has some dozen payments a year. */
const maxCachedTexts = 50;

export interface Opener {
  /** The key that opens only this field; undefined once the subject is erased. */
  keyTo(field: SealedField, place: SealPlace): KeyObject | undefined;
  /** The plain value. @throws BrokenSeal */
  open(field: SealedField, place: SealPlace): JsonValue | Erased;
  /** Like `open`, for a field that holds text by its schema. @throws TypeError when the value is no text */
  openText(field: SealedField, place: SealPlace): string | Erased;
}

/** Returns a key by its id, or tells that it was destroyed or lost. */
type FindKey = (keyId: string) => DataKey | 'destroyed';

/**
 * Seals personal fields with the key that their subject has in the stream's association, and opens them again.
 * @param onLostKey called for a key that the log names and the store never had; its values read as erased
 */
export function createSealer(
  store: KeyStore,
  secrets: Pick<Secrets, 'hash' | 'fingerprint'>,
  onLostKey: (keyId: string) => void = () => undefined,
): Sealer & Opener {
  // A plan is a function that seals the personal fields of one type of event. `oncePerState` caches results by any
  // object, so each event definition gets its plan only once.
  const planOf = oncePerState(sealPlan);
  const findKey: FindKey = (keyId) => {
    try {
      return store.find(keyId);
    } catch (error) {
      if (!(error instanceof UnknownKey)) throw error;
      onLostKey(keyId);
      return 'destroyed';
    }
  };
  return {
    seal(definition, data, place): JsonObject {
      const plan = planOf(definition);
      if (!plan) return data;
      const { association } = parseStreamId(place.stream);
      return plan(data, (value, subject, path) => {
        const { secret } = store.keyFor(association, subject);
        return { ...sealValue(value, { secret, path, schemaVersion: definition.version, place }) };
      });
    },
    hash: secrets.hash,
    // A fingerprint is a keyed hash of a command's input. It shows whether a repeated command has the same input.
    // The input may contain personal data, so the hash also uses the key of each subject in the command's events.
    // Once one of these keys is destroyed, nobody can check a guess at the erased data against the fingerprint.
    fingerprint(input, recordedData) {
      const keys = uniq(recordedData.flatMap(collectKeyIds)).sort().map(findKey);
      let digest = secrets.fingerprint(input);
      for (const key of keys) {
        if (key === 'destroyed') return undefined;
        digest = hmac(key.secret, `jointly/1/fingerprint${digest}`);
      }
      return digest;
    },
    ...createOpener(findKey),
  };
}

interface OpenedText {
  readonly checked: readonly unknown[];
  readonly text: string;
}

const hasSameParts = (cached: readonly unknown[], asked: readonly unknown[]): boolean =>
  cached.length === asked.length && cached.every((part, index) => part === asked[index]);

function createOpener(findKey: FindKey): Opener {
  // Caches decrypted texts by their subject's key. Once a key is destroyed, `findKey` does not return it, so its cached
  // texts can't be reached.
  const openedTexts = new WeakMap<DataKey, Map<string, OpenedText>>();
  return {
    keyTo(field, place) {
      const key = findKey(field.keyId);
      return key === 'destroyed' ? undefined : fieldKey(field, key.secret, place);
    },
    open(field, place) {
      const key = findKey(field.keyId);
      return key === 'destroyed' ? erased : openWithSubjectKey(field, key.secret, place);
    },
    openText(field, place) {
      const key = findKey(field.keyId);
      if (key === 'destroyed') return erased;
      const texts = openedTexts.get(key) ?? new Map<string, OpenedText>();
      // All that decryption checks is compared, so that an altered or moved field is not found in the cache.
      const checked = [place.stream, place.eventId, ...Object.values(field)];
      const cached = texts.get(field.nonce);
      if (cached && hasSameParts(cached.checked, checked)) return cached.text;
      const text = openWithSubjectKey(field, key.secret, place);
      if (typeof text !== 'string')
        throw new TypeError(`The sealed value ${field.path} of event ${place.eventId} is not a text.`);
      if (texts.size < maxCachedTexts) {
        texts.set(field.nonce, { checked, text });
        openedTexts.set(key, texts);
      }
      return text;
    },
  };
}

/** The ids of all keys that parts of the value are sealed with. */
export function collectKeyIds(value: JsonValue): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return isSealed(value) ? [value.keyId] : Object.values(value).flatMap(collectKeyIds);
}
