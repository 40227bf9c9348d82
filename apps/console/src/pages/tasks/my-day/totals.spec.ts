import { formatterFor } from '../../../texts/formatter.fixture';
import type { Visit } from '../../../visit';
import { chooseDay } from './totals';

const visitOf = (day: string, timeZone: string, now = '2026-08-20T08:00:00.000Z') =>
  ({
    address: new URL(`http://localhost/my-day?day=${day}`),
    format: formatterFor('en-GB', timeZone, now),
  }) as Visit;

describe('chooseDay, which picks the day whose quarter a page of totals shows,', () => {
  it.each(['America/Managua', 'Pacific/Fiji'])(
    'returns the day given in the URL, also in the time zone %s',
    (timeZone) => {
      expect(chooseDay(visitOf('2026-04-01', timeZone))).toBe('2026-04-01');
    },
  );

  it.each([
    ['America/Managua', '2027-01-01T02:00:00.000Z', '2026-09-15'],
    ['Pacific/Fiji', '2026-12-31T20:00:00.000Z', '2026-10-15'],
  ])('knows which quarter is over in %s at %s', (timeZone, now, day) => {
    expect(chooseDay(visitOf('', timeZone, now))).toBe(day);
  });

  it('returns a day of the last quarter if the URL has no day', () => {
    expect(chooseDay(visitOf('', 'UTC'))).toBe('2026-05-15');
  });
});
