import { getCountryForTimezone } from 'countries-and-timezones';
import { isSupportedCountry, type CountryCode } from 'libphonenumber-js/max';

export type { CountryCode };

interface Place {
  /** The IANA name of the time zone. */
  readonly timeZone: string;
  /** A BCP 47 tag. If it has a region, the region counts, since several countries may share a time zone. */
  readonly locale?: string | null;
}

/** The country of a place, for telephone numbers; undefined if the place does not tell, as with UTC. */
export function countryOf({ timeZone, locale }: Place): CountryCode | undefined {
  const region = locale ? new Intl.Locale(locale).region : undefined;
  return [region, getCountryForTimezone(timeZone)?.id].find(
    (code): code is CountryCode => code !== undefined && isSupportedCountry(code),
  );
}
