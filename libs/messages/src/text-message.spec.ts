import { inGsm, countSmsSegments, textMessage } from './text-message';

it.each([
  ['a'.repeat(160), 1],
  ['a'.repeat(161), 2],
  ['a'.repeat(306), 2],
  ['a'.repeat(307), 3],
  ['€'.repeat(80), 1],
  [`${'a'.repeat(152)}€${'a'.repeat(152)}`, 3],
  ['ሀ'.repeat(70), 1],
  [`ê${'a'.repeat(134)}`, 3],
])('countSmsSegments gives the number of SMS segments that sample text %# needs', (text, segments) => {
  expect(countSmsSegments(text)).toBe(segments);
});

it('inGsm keeps the French and Spanish accents that GSM-7 has, and replaces the others', () => {
  expect(inGsm('Reçu\u00a0: 1\u202f200 – l’œuf « prêt » à côté… ¿Mañana? Está')).toBe(
    'Recu : 1 200 - l\'oeuf "pret" à coté... ¿Mañana? Esta',
  );
});

it('inGsm replaces no accents in a text that also has Ethiopic letters', () => {
  expect(inGsm('ሰላም, Inés Núñez’s')).toBe('ሰላም, Inés Núñez’s');
});

it('textMessage takes a wording that fits, or else the cheapest, and cuts nothing', () => {
  const link = '\nhttps://jointly.example.org/-/reop/0c7a11ff22aa';
  expect(textMessage(['a'.repeat(300), 'Short', 'Shorter'], link)).toBe(`Short${link}`);
  expect(textMessage(['ሀ'.repeat(300), 'a'.repeat(400), 'a'.repeat(300)], link)).toBe('a'.repeat(400) + link);
});
