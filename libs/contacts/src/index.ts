export { countryOf, type CountryCode } from './country';
export { phonesIn } from './phones';
