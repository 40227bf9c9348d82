import { typedFigure } from './typed-figure';

const read = (text: string, currency: string) => typedFigure(text, { of: { currency }, decimals: 2, language: 'en' });

it.each([
  ['UZS', '28 000 сум'],
  ['UZS', '28 000 сўм'],
  ['UZS', '28 000 soʻm'],
  ['UZS', "28 000 so'm"],
  ['KZT', '28 000 тенге'],
  ['RUB', '28 000 руб.'],
  ['RUB', '28 000 рублей'],
  ['UAH', '28 000 грн'],
  ['PLN', '28 000 złotych'],
  ['EGP', '28 000 جنيه'],
  ['ETB', '28 000 ብር'],
  ['CNY', '28 000元'],
  ['EUR', "'€ 28 000"],
])(
  'An amount in %s is read when written as "%s", and that spelling is refused for another currency',
  (currency, text) => {
    expect([read(text, currency), read(text, 'KES')]).toEqual([{ value: '28000' }, { wrong: 'NOT_A_FIGURE' }]);
  },
);
