// What is too large for a page stays in the server's memory, and the page has only its key, in a field such as
// `kept.file`. These are the list of a preview with what it will import, and the attachments of a refused form.
import { createHmac, randomBytes, randomUUID } from 'node:crypto';
import { sumBy } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { fieldsAfter } from './requests';

const longestInPage = 20_000;
const cache = new LRUCache<string, string | readonly File[]>({
  maxSize: 100_000_000,
  sizeCalculation: (value) => (typeof value === 'string' ? value.length : sumBy(value, ({ size }) => size)),
  ttl: 4 * 3_600_000,
  ttlAutopurge: true,
});

/** With it, nobody can work out the key of another person's list. */
const secret = randomBytes(32);

/**
 * Moves long texts into the server's memory, and returns the fields with keys in their place. This happens only if the
 * server `isAlone`. Otherwise another server may get the next request, so the page has to carry everything.
 */
export function keepLongValues<Value>(isAlone: boolean | undefined, values: Readonly<Record<string, Value>> = {}) {
  const fields: Record<string, Value | string> = {};
  for (const [name, value] of Object.entries(values)) {
    if (isAlone && typeof value === 'string' && value.length > longestInPage) {
      const key = createHmac('sha256', secret).update(value).digest('hex');
      cache.set(key, value);
      fields[`kept.${name}`] = key;
    } else {
      fields[name] = value;
    }
  }
  return fields;
}

/** A browser sends an empty file for a field in which none was chosen. */
export const listAttached = (form: FormData, name: string): File[] =>
  form.getAll(name).filter((value): value is File => typeof value !== 'string' && value.size > 0);

/** Keeps the files of a field, and gives the key for the field `keptFiles.<name>`. */
export function keepAttached(form: FormData, name: string): string {
  const key = randomUUID();
  cache.set(key, listAttached(form, name));
  return key;
}

/**
 * Puts the values back. If one is gone, as after a restart, the form gets the field `isExpired`. If files are gone, it
 * gets `lostFiles` with the name of their field.
 */
export function withKeptValues(form: FormData): FormData {
  for (const [name, key] of fieldsAfter('kept.', form)) {
    const value = cache.get(key as string);
    if (typeof value === 'string') form.set(name, value);
    else form.set('isExpired', 'true');
  }
  for (const [name, key] of fieldsAfter('keptFiles.', form)) restoreFiles(form, name, key as string);
  return form;
}

/** A file that was chosen anew replaces the kept ones. */
function restoreFiles(form: FormData, name: string, key: string): void {
  if (listAttached(form, name).length > 0) return;
  const files = cache.get(key);
  if (typeof files !== 'object') return form.set('lostFiles', name);
  form.delete(name);
  for (const file of files) form.append(name, file);
}
