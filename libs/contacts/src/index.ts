export { countryOf, type CountryCode } from './country';
export { readPhoneNumbers } from './phones';
