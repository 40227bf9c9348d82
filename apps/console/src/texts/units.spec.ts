import { formatterFor } from './formatter.fixture';

const formatIn = (language: string) => formatterFor(language, 'UTC', '2026-03-01T08:00:00Z');

it.each([
  ['en', '120', 'bag', '120 bags'],
  ['en', '1', 'bags', '1 bag'],
  ['en', '2', 'kg', '2 kg'],
  ['en', '10', '500g', '10 × 500 g'],
  ['en', '2', '25 kg bag', '2 × 25 kg bag'],
  ['fr', '1.5', '0,75L', '1,5 × 0,75 L'],
  ['es', '3', '½ kg', '3 × ½ kg'],
  ['fr', '3', 'sac', '3 sacs'],
  ['fr', '3', 'box', '3 boxes'],
  ['es', '2', 'quintal', '2 quintales'],
  ['en', '40', 'Chair', '40 Chairs'],
  ['en', '40', 'dining chair', '40 dining chairs'],
  ['en', '4', 'bag of 25 kg', '4 bags of 25 kg'],
  ['en', '4', 'shelf', '4 shelves'],
  ['en', '40', 'lectern', '40 × lectern'],
  ['en', '1', 'lectern', '1 lectern'],
  ['en', '40', 'lecterns', '40 lecterns'],
  ['en', '40', 'kWh', '40 kWh'],
  ['en', '40', 'm³', '40 m³'],
])('In %s, a quantity of %s in the unit "%s" is written "%s"', (language, value, unit, text) => {
  expect(formatIn(language).quantity({ value, unit })).toBe(text);
});

it('A refusal’s message shows quantities and times in readable form, such as "40 chairs" and "March 2"', () => {
  const values = [{ name: 'most', text: '40 chair' }];
  const refusal = { code: 'NEW', message: 'Offer at most 40 chair before 2026-03-02T09:30:00.000Z.', values };
  expect(formatIn('en').refusal(refusal)).toMatch(/^Offer at most 40 chairs before March 2, 9:30\sAM\.$/);
});

it.each([
  ['en', 'NOT_APPROVED_BY_OWNER', '11000.00 EUR', ' 11,000.00 EUR'],
  ['fr', 'NOT_APPROVED_BY_OWNER', '11000.00 EUR', ' 11\u202f000,00 EUR'],
  ['en', 'NOT_APPROVED_BY_OWNER', '2026 harvest', ' 2026 harvest'],
  ['es', 'FIGURE_FAR_OFF', '19.000 XOF', ' 19.000 XOF'],
])('In %s, the refusal %s writes "%s" as people do', (language, code, text, written) => {
  const values = ['approved', 'label', 'figure', 'expected'].map((name) => ({ name, text }));
  expect(formatIn(language).refusal({ code, message: `At most ${text}.`, values })).toContain(written);
});

it('A date such as "18 February" in a refusal’s message is not reformatted as a quantity', () => {
  const refusal = { code: 'NEW', message: 'Pay by 18 February.', values: [{ name: 'day', text: '18 February' }] };
  expect(formatIn('en').refusal(refusal)).toBe('Pay by 18 February.');
});

it.each([
  ['en', '50%', '0.5'],
  ['en', '50', '0.5'],
  ['en', '0.5%', '0.005'],
  ['fr', '12,5\u202f%', '0.125'],
  ['es', '% 7', '0.07'],
])('In %s, a percentage typed as "%s" is the share %s', (language, typed, share) => {
  expect(formatIn(language).read(typed, { isPercent: true })).toBe(share);
});
