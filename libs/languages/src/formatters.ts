// The library finds a message's formats by writing their options as JSON, each time that the message is used. A download
// uses a few messages thousands of times, so these formats are found faster.
import { memoize } from 'es-toolkit';
import type { Formatters } from 'intl-messageformat';

/** Choosing a plural form takes longer than the rest of a sentence, and most counts are small. */
class PluralRules extends Intl.PluralRules {
  private readonly selectSmall = memoize((count: number) => super.select(count));

  override select(count: number): Intl.LDMLPluralRule {
    return Number.isInteger(count) && Math.abs(count) < 1_000 ? this.selectSmall(count) : super.select(count);
  }
}

/** A message passes the same object of options each time. */
export function createFormatters(locale: string): Formatters {
  const numberFormat = memoize((options?: object) => new Intl.NumberFormat(locale, options));
  const dateFormat = memoize((options?: object) => new Intl.DateTimeFormat(locale, options));
  const pluralRules = memoize((type?: Intl.PluralRuleType) => new PluralRules(locale, { type }));
  return {
    getNumberFormat: (_locale, options) => numberFormat(options),
    getDateTimeFormat: (_locale, options) => dateFormat(options),
    getPluralRules: (_locale, options) => pluralRules(options?.type),
  };
}
