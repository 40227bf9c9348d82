import { translatorFor } from '@jointly/languages';
import { Formatter } from './formatter';

/** A formatter for any locale, also one that no file of texts names. */
export function formatterFor(locale: string, timeZone: string, now: string): Formatter {
  const t = translatorFor(locale);
  return new Formatter(Object.assign(t.bind(undefined), t, { locale }), timeZone, now);
}
