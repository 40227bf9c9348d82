import { listDoubtfulNames, readNames } from './read-names';

it.each([
  '\r\n Alder \r\n\r\nCedar,  Ltd\r\n',
  '- Alder\n* Cedar, Ltd\n---',
  '•Alder,\n\uf0b7\tCedar, Ltd;',
  '1. Alder\n2)Cedar, Ltd\n3.',
  '(9) Alder\n10 - Cedar, Ltd',
  '1\tAlder\n2\tCedar, Ltd',
  '\ufeffAlder\nCedar, Ltd\nÁLDER\ncedar ltd.',
])('%j has two names, and needs no question', (text) => {
  expect([readNames(text), listDoubtfulNames(text)]).toEqual([['Alder', 'Cedar, Ltd'], []]);
});

it('keeps numbers that belong to a name, and names that differ only by a vowel sign', () => {
  const names = ['3 Brothers', '7-Eleven', '3.5 Acres', '1. FC Bakery', 'ዓለም ዘይት', 'राम', 'रीमा'];
  expect(readNames(names.join('\n'))).toEqual(names);
});

it.each([
  ['Alder, Cedar', 'Alder, Cedar'],
  ['Members:\nAlder', 'Members:'],
  ['Alder\nCedar 0911 223 344', 'Cedar 0911 223 344'],
  ['Alder\nCedar c@example.org', 'Cedar c@example.org'],
  ['Alder\tAmbo', 'Alder Ambo'],
  ['1. Alder', '1. Alder'],
  ['Business name\nAlder Mill', 'Business name'],
  ['Our members in 2025\nAlder', 'Our members in 2025'],
  ['Alder\nTotal 1', 'Total 1'],
  ['Alder\nN/A', 'N/A'],
  ['Alder\nCedar, Elm', 'Cedar, Elm'],
  ['Alder\n"Cedar"', '"Cedar"'],
  ['1. Alder\n2. Cedar (old)\tAmbo', 'Cedar (old) Ambo'],
  ['Alder\nCedar 06.12.34.56.78', 'Cedar 06.12.34.56.78'],
])('%j needs a question', (text, name) => {
  expect(listDoubtfulNames(text)).toEqual([name]);
});

it('asks about numbers that do not count up from 1', () => {
  expect(listDoubtfulNames('17\tAlder\n23\tCedar')).toEqual(['17 Alder', '23 Cedar']);
});
