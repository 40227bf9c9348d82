import { countryOf, readPhoneNumbers } from '.';

describe('readPhoneNumbers: a typed telephone number', () => {
  it.each([
    ['ET', '0911 00 01 01', '+251911000101'],
    ['ET', '911000104', '+251911000104'],
    ['ET', '00251911000103', '+251911000103'],
    ['ET', '+251 (0)911 000 203', '+251911000203'],
    ['KZ', '8 (701) 000-01-01', '+77010000101'],
    ['CO', '57 300 000 0102', '+573000000102'],
    ['TN', '٢٠ ٠٠٠ ١٠١', '+21620000101'],
    ['SN', '+33 6 12 34 56 78', '+33612345678'],
    ['KE', '0700 000 105 ext 2', '+254700000105'],
    ['ET', 'Tel. 2: 0911 000 203 (Abeba)', '+251911000203'],
    ['SN', '77.000.01.03 / 76 000 01 04', '+221770000103', '+221760000104'],
    ['EC', '0990000104 o 062 000 105', '+593990000104', '+59362000105'],
    ['KE', '0700 000 101\n0110 000 102', '+254700000101', '+254110000102'],
    ['ET', '0911000203,0922000204', '+251911000203', '+251922000204'],
    ['ET', '0911 000 203-0922 000 204', '+251911000203', '+251922000204'],
    ['ET', ' '],
  ] as const)('is converted to international format (%s, %j)', (country, text, ...phones) => {
    expect(readPhoneNumbers(text, country)).toEqual({ phones });
  });

  it.each([
    ['CO', 'pendiente', 'NO_PHONE'],
    ['SN', '77 000 01', 'PHONE_TOO_SHORT'],
    ['DE', '0151 2345601', 'PHONE_UNKNOWN'],
    ['DE', '0151/2345601', 'PHONE_UNKNOWN'],
    ['DE', '(0151) 2345601', 'PHONE_UNKNOWN'],
    ['DE', '0151-2345601', 'PHONE_UNKNOWN'],
    ['DE', '+49 151 2345601', 'PHONE_UNKNOWN'],
    ['DE', '015 2345601', 'PHONE_UNKNOWN'],
    ['ET', '0911 000 203 000', 'PHONE_TOO_LONG'],
    ['ET', '2.51911E+11', 'PHONE_LOST_DIGITS'],
    ['ET', '2,51911E+11', 'PHONE_LOST_DIGITS'],
  ] as const)('is reported as invalid (%s, %j): %s', (country, text, fault) => {
    expect(readPhoneNumbers(text, country)).toEqual({ phones: [], fault });
  });

  it('is kept if the text also has an unreadable number, and the unreadable one is reported', () => {
    expect(readPhoneNumbers('77 000 01 01 / 76 000 01', 'SN')).toEqual({
      phones: ['+221770000101'],
      fault: 'PHONE_TOO_SHORT',
    });
  });

  it('needs a country code if the country is unknown', () => {
    expect(readPhoneNumbers('+251911000101').phones).toEqual(['+251911000101']);
    expect(readPhoneNumbers('0911000101').fault).toBe('PHONE_UNKNOWN');
  });
});

it('countryOf takes an association’s country from its locale, or else from its time zone', () => {
  expect(countryOf({ timeZone: 'Africa/Addis_Ababa' })).toBe('ET');
  expect(countryOf({ timeZone: 'Africa/Abidjan', locale: 'fr-SN' })).toBe('SN');
  expect(countryOf({ timeZone: 'Africa/Abidjan', locale: 'fr' })).toBe('CI');
  expect(countryOf({ timeZone: 'UTC', locale: null })).toBeUndefined();
});

it('readPhoneNumbers reads a Mexican number with the obsolete 1, and an Ivorian one without its leading zero', () => {
  expect(readPhoneNumbers('+52 1 55 1234 5678')).toEqual({ phones: ['+525512345678'] });
  expect(readPhoneNumbers('707123456', 'CI')).toEqual({ phones: ['+2250707123456'] });
});
