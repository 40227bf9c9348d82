import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { visitBy } from '../../../shown-pages.fixture';
import { formatterFor } from '../../../texts/formatter.fixture';
import { VisitContext, type Visit } from '../../../visit';
import { chooseDay, Totals } from './totals';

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

describe('The savings of several associations', () => {
  function render(...amounts: (string | null)[]): string {
    const member = visitBy([], () => ({}));
    const groups = amounts.map((amount) => ({
      member,
      totals: { participants: { k: 3, n: 4 }, achieved: null, saved: amount ? { amount, currency: 'ETB' } : null },
    }));
    return renderToString(h(VisitContext.Provider, { value: member }, h(Totals, { groups, day: '2026-02-15' })));
  }

  it('are added up, and say why they can differ from the officers’ figures', () => {
    expect(render('600.00', '45.00')).toMatch(/As recorded in the quarter.*645/);
  });

  it('have no total while one of them is withheld', () => {
    expect(render('600.00', '45.00', null)).not.toContain('645');
  });
});
