// A preview carries its list, and what it will import, in hidden fields. Long values stay in the server's memory, and
// the page has only their keys, in fields such as `kept.file`.
import { createHmac, randomBytes } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { fieldsAfter } from './requests';

const longestInPage = 20_000;
const kept = new LRUCache<string, string>({
  maxSize: 100_000_000,
  sizeCalculation: ({ length }) => length,
  ttl: 4 * 3_600_000,
  ttlAutopurge: true,
});

/** With it, nobody can work out the key of another person's list. */
const secret = randomBytes(32);

/** Of several servers, another one may get the next request. The page then has to carry everything. */
export const keepLongValues = <Value>(isAlone: boolean | undefined, values: Readonly<Record<string, Value>> = {}) =>
  Object.fromEntries<Value | string>(
    Object.entries(values).map(([name, value]) => {
      if (!isAlone || typeof value !== 'string' || value.length <= longestInPage) return [name, value];
      const key = createHmac('sha256', secret).update(value).digest('hex');
      kept.set(key, value);
      return [`kept.${name}`, key];
    }),
  );

/** Puts the values back. If one is gone, as after a restart, the form gets the field `isExpired`. */
export function withKeptValues(form: FormData): FormData {
  for (const [name, key] of fieldsAfter('kept.', form)) {
    const value = kept.get(key as string);
    form.set(value ? name : 'isExpired', value ?? 'true');
  }
  return form;
}
