// Some values of a form have to last until the next request, but can't travel well in the page. They stay in the
// server's memory for up to four hours, and the page has only their key. There are two kinds:
// - Long texts, such as a list that is previewed before it is imported. The key is in the field `kept.<name>`.
// - The attachments of a refused form. The key is in the field `keptFiles.<name>`.
import { createHmac, randomBytes, randomUUID } from 'node:crypto';
import { sumBy } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { fieldsAfter } from './requests';

const longestTextInPage = 20_000;
const cache = new LRUCache<string, string | readonly File[]>({
  maxSize: 100_000_000,
  sizeCalculation: (value) => (typeof value === 'string' ? value.length : sumBy(value, ({ size }) => size)),
  ttl: 4 * 3_600_000,
  ttlAutopurge: true,
});

/** The key of a text is a hash of the text and this secret, so nobody can work out the key of another person's list. */
const secret = randomBytes(32);

/** Keeps a text, and returns its key. */
export function keepText(text: string): string {
  const key = createHmac('sha256', secret).update(text).digest('hex');
  cache.set(key, text);
  return key;
}

/** Returns a kept text, or undefined if it is gone. */
export function findKeptText(key: string): string | undefined {
  const text = cache.get(key);
  return typeof text === 'string' ? text : undefined;
}

/**
 * Moves long texts into the server's memory, and returns the fields with keys in their place. This happens only on a
 * server that `isAlone`. Otherwise another server may get the next request, so the page has to carry everything.
 */
export function keepLongValues<Value>(isAlone: boolean | undefined, values: Readonly<Record<string, Value>> = {}) {
  const fields: Record<string, Value | string> = {};
  for (const [name, value] of Object.entries(values)) {
    if (isAlone && typeof value === 'string' && value.length > longestTextInPage) {
      fields[`kept.${name}`] = keepText(value);
    } else {
      fields[name] = value;
    }
  }
  return fields;
}

/** Lists the files in a field. Empty files are left out, because a browser sends one if no file was chosen. */
export const listAttached = (form: FormData, name: string): File[] =>
  form.getAll(name).filter((value): value is File => typeof value !== 'string' && value.size > 0);

/** Keeps the files of a field, and gives the key for the field `keptFiles.<name>`. */
export function keepAttached(form: FormData, name: string): string {
  const key = randomUUID();
  cache.set(key, listAttached(form, name));
  return key;
}

/**
 * Puts the kept texts and files back into the form. If a text is gone, as after a restart, the form gets the field
 * `isExpired`. If files are gone, the form gets the field `lostFiles`, whose value is the name of their field.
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

/** Puts the kept files back into their field, unless the person has chosen new files. */
function restoreFiles(form: FormData, name: string, key: string): void {
  if (listAttached(form, name).length > 0) return;
  const files = cache.get(key);
  if (typeof files !== 'object') return form.set('lostFiles', name);
  form.delete(name);
  for (const file of files) form.append(name, file);
}
