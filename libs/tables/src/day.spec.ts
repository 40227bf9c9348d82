import { withDayForNumber, writtenDay } from './day';

describe('writtenDay: a typed date', () => {
  it.each([
    '2027-03-09',
    '2027/3/9',
    '20270309',
    '9.3.27',
    '2027. 03. 09.',
    '2027. 3. 9. 14:05',
    '9. 3. 2027',
    '09.03.2027.05:50',
    '2027-03-09_05:50:10',
    '09.\u00a003.\u00a02027.',
    '9 March 2027',
    'Mar 9th, 2027',
    'Tue 9 Mar 2027 14:05',
    '9-mar-27',
    'mar. 09.03.27',
    'Mar 9 27 14.05',
    'mardi 9 mars 2027',
    '9 de marzo del 2027',
    '9. März 2027',
    '2027-03-09T23:59:59.000+14:00',
  ])('is read with its month as a number or a word: %s', (text) => {
    expect(writtenDay(text)).toEqual({ day: '2027-03-09' });
  });

  it.each(['18.01.27', '18.01.2027', '18. 1. 2027', '18.01.27 14.05', '18/01/27', '2027-01-18'])(
    'is the same after a weekday: %s',
    (text) => {
      for (const weekday of ['Mon', 'Mo.,', 'lundi']) expect(writtenDay(`${weekday} ${text}`)?.day).toBe('2027-01-18');
    },
  );

  it('gives the date order if it is clear, and both readings if it is not', () => {
    expect(writtenDay('29/03/2027')).toEqual({ day: '2027-03-29', order: 'DAY_FIRST' });
    expect(writtenDay('3/29/27 6:15 PM')).toEqual({ monthFirst: '2027-03-29', order: 'MONTH_FIRST' });
    expect(writtenDay('09/03/2027')).toEqual({ day: '2027-03-09', monthFirst: '2027-09-03' });
    expect(writtenDay('03/03/2027')).toEqual({ day: '2027-03-03' });
    expect(writtenDay('26-01-18')).toEqual({ day: '2018-01-26', yearFirst: '2026-01-18', order: 'DAY_FIRST' });
  });

  it.each([
    '30/02/2027',
    '2027',
    '202712',
    'mars 2027',
    'invoice 18.01.27',
    'invoice of 9 March 2027',
    '9 March to 12 March 2027',
    '45127788',
    '',
  ])('is refused if it is no valid date: %j', (text) => expect(writtenDay(text)).toBeUndefined());
});

it('withDayForNumber converts a spreadsheet’s serial number to a date, and leaves other cells as they are', () => {
  expect([46090, '46090', '46090,75', 460, '9.3.27'].map(withDayForNumber)).toEqual([
    ...['2026-03-09', '2026-03-09', '2026-03-09'],
    ...[460, '9.3.27'],
  ]);
});
