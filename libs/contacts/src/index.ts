export { countryOf, type CountryCode } from './country';
export { phonesIn, type PhoneFault } from './phones';
