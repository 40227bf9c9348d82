import { translatorFor } from '@jointly/languages';
import type { Formatter } from './formatter';
import { formatterFor } from './formatter.fixture';

const english = formatterFor('en-GB', 'Africa/Addis_Ababa', '2026-01-28T08:00:00.000Z');
const french = formatterFor('fr-FR', 'Africa/Addis_Ababa', '2026-01-28T08:00:00.000Z');

describe('The formatter', () => {
  it.each([
    ['2026-03-22T22:30:00.000Z', '2026-03-29T23:30'],
    ['2026-10-18T22:30:00.000Z', '2026-10-26T00:30'],
  ])('adds seven local days to %s without shifting the time of day when the clocks change', (now, weekLater) => {
    const berlin = formatterFor('en-GB', 'Europe/Berlin', now);
    expect(berlin.timeField(berlin.daysAfter(now, 7))).toBe(weekLater);
    expect(berlin.fieldInDays(7)).toBe(weekLater.slice(0, 10));
  });

  it('writes amounts exactly, or rounds them up or down as asked', () => {
    const money = { amount: '20838.87', currency: 'ETB' };
    expect(english.exact(money)).toBe('20,838.87');
    expect([english.whole(money, 'ceil'), english.whole(money, 'floor')]).toEqual(['20,839', '20,838']);
    expect(english.price({ amount: '57.8858', currency: 'ETB' })).toBe('57.89');
    expect(english.price({ amount: '0.415', currency: 'USD' })).toBe('0.415');
    expect(['12.415', '95'].map((amount) => english.quoted({ amount, currency: 'USD' }))).toEqual(['12.415', '95.00']);
    expect(english.number('123456789012345678')).toBe('123,456,789,012,345,678');
  });

  it('reads a typed figure by the reader’s language, and refuses an ambiguous one', () => {
    const kg = { unit: 'kg' };
    expect([english, french].map((writer) => writer.read('1,250', kg))).toEqual(['1250', '1.25']);
    expect(french.read('1.250', kg)).toMatchObject({
      code: 'FIGURE_IN_TWO_WAYS',
      message: '“1.250” can mean 1\u202f250 or 1,25. Type the number again in one of these ways, or correct it.',
    });
    expect(english.read('12.5', { isWhole: true })).toMatchObject({ code: 'FIGURE_TOO_FINE' });
    expect(english.read('-1', kg)).toMatchObject({ code: 'FIGURE_BELOW_ZERO' });
    expect(english.read('5 bags', kg)).toMatchObject({ code: 'NOT_A_FIGURE' });
  });

  it('uses the decimal mark, the digits and the month names of any language', () => {
    const writer = (locale: string) => formatterFor(locale, 'UTC', english.now);
    expect(writer('am-ET').read('1.250', { currency: 'ETB' })).toMatchObject({ code: 'FIGURE_IN_TWO_WAYS' });
    expect(writer('ar-EG').typed('1250.5')).toBe('1,250.5');
    expect(writer('ar-EG').typed('-5.00')).toBe('-5');
    expect(writer('tr').moment('9 Şubat 2026', 'start')).toBe('2026-02-09T00:00:00Z');
    expect(writer('am-ET').moment('9 ሜይ 2026', 'start')).toBe('2026-05-09T00:00:00Z');
    expect(writer('pl').moment('9 lutego 2026', 'start')).toBe('2026-02-09T00:00:00Z');
  });

  it.each(['Pacific/Kiritimati', 'Pacific/Fiji', 'Pacific/Pago_Pago'])(
    'keeps a day unchanged in the time zone %s',
    (timeZone) => {
      const format = formatterFor('en-GB', timeZone, english.now);
      expect(format.day(format.noonOf('2026-03-31'))).toBe('31 March');
      const question = JSON.stringify(format.moment('03/04/2026', 'start'));
      expect(question).toContain('3 April');
      expect(question).toContain('4 March');
    },
  );

  it('writes a timestamp in a refusal’s message in the reader’s language and local time', () => {
    const spanish = formatterFor('es-US', 'Africa/Addis_Ababa', '2026-01-28T08:00:00.000Z');
    const said = (writer: Formatter) => writer.withMoments('Until 2026-01-29T11:00:00.000Z. Wait.');
    expect(said(english)).toBe('Until 29 January, 14:00. Wait.');
    expect(said(spanish).replace(/\s/g, ' ')).toBe('Until 29 de enero, 2:00 p.m. Wait.');
  });

  it('writes the first day of a month as an ordinal number in French', () => {
    const at = (day: string): string => `2026-03-${day}T09:00:00Z`;
    expect([french.day(at('01')), french.day(at('21'))]).toEqual(['1er mars', '21 mars']);
    expect([french.weekday(at('01')), french.time(at('01'))]).toEqual(['dimanche 1er mars', '12:00']);
    expect(english.day(at('01'))).toBe('1 March');
  });

  it('accepts more decimals than the currency has only for a price', () => {
    const money = { currency: 'ETB' };
    expect(english.read('57.8858', money)).toMatchObject({ code: 'FIGURE_TOO_FINE' });
    expect(english.read('57.8858', { ...money, isPrice: true })).toBe('57.8858');
  });

  it('writes a figure into a field so that it is read back unchanged', () => {
    for (const writer of [english, french, formatterFor('es-419', 'UTC', '2026-01-28T08:00:00.000Z')])
      for (const value of [
        '0',
        '1250',
        '12500',
        '1250.5',
        '12.125',
        '0.125',
        '1250.125',
        '1250000',
        '1250.00',
        '12.750',
        '12.50',
      ])
        for (const asked of [{ unit: 'kg' }, { currency: 'ETB', isPrice: true }, { currency: 'TND', isPrice: true }])
          expect(Number(writer.read(writer.typed(value), asked))).toBe(Number(value));
  });

  it('reads a typed day, for browsers without a date picker', () => {
    expect(french.moment('9 févr. 2026', 'start')).toBe('2026-02-08T21:00:00Z');
    expect(english.moment('02/03/2026', 'start')).toMatchObject({
      code: 'DAY_IN_TWO_WAYS',
      message: expect.stringContaining('can be 2 March or 3 February') as string,
    });
    expect(english.moment('soon', 'end')).toMatchObject({ code: 'NOT_A_DAY' });
  });

  it('shows a deadline at midnight as the day before, in the association’s time zone', () => {
    const end = '2026-02-09T21:00:00.000Z';
    expect([english.lastDay(end), english.daysLeft(end)]).toEqual(['9 February', 12]);
    expect(english.daysLeft('2026-01-28T21:00:00.000Z')).toBe(0);
    expect([english.moment('2026-02-09', 'end'), english.moment('2026-02-09', 'start')]).toEqual([
      '2026-02-09T21:00:00Z',
      '2026-02-08T21:00:00Z',
    ]);
    expect(english.moment('2026-02-09T09:30', 'at')).toBe('2026-02-09T06:30:00Z');
  });
});

it('A deadline is shown as "last day" before it passes, and as "deadline passed" afterwards', () => {
  const ends = ['2026-01-28T08:00:00.001Z', english.now, '2025-03-24T21:00:00.000Z'];
  const said = ends.map((end) => translatorFor('en')('common.daysLeft', { days: english.daysLeft(end) }));
  expect(said).toEqual(['last day', 'deadline passed', 'deadline passed']);
});

it('The formatter’s name() writes "(name erased)" in the reader’s language', () => {
  expect([{ name: 'Hawi' }, 'Hawi', { name: null }].map(english.name)).toEqual(['Hawi', 'Hawi', '(name erased)']);
  expect(french.inZone('UTC').name(null)).toBe('(nom effacé)');
});

it('The formatter’s deadline() writes midnight as the day before, and other moments with their time', () => {
  expect(english.deadline('2026-02-09T21:00:00.000Z')).toBe('9 February');
  expect(english.deadline('2026-02-09T14:00:00.000Z')).toBe('9 February, 17:00');
});
