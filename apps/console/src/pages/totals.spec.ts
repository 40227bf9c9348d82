import { translatorFor } from '@jointly/languages';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Formatter } from '../texts/formatter';
import { VisitContext, type MemberVisit } from '../visit';
import { Totals } from './totals';

const group = (name: string, amount: string, currency: string) => ({
  member: { who: { association: { name } } } as MemberVisit,
  totals: { members: 10, takingPart: 4, saved: { amount, currency } },
});
const groups = [group('Addis', '1000.00', 'ETB'), group('Dakar', '500', 'XOF')];

function shownAt(query: string): string {
  const address = new URL(`https://example.org/my-day${query}`);
  const visit = { address, t: translatorFor('en'), format: new Formatter('en-GB', 'UTC', '2026-04-02T00:00:00.000Z') };
  const page = h(VisitContext.Provider, { value: visit, children: h(Totals, { visit, groups }) });
  return renderToString(page)
    .replace(/<[^>]+>/g, ' ')
    .replace(/\s+/g, ' ');
}

describe('Totals of several associations', () => {
  it('are added up in one currency at the rate that the person states', () => {
    expect(shownAt('?rate-XOF=0.2')).toContain('Total 20 8 1,100 ETB');
  });

  it('are not added up while a rate is missing or can’t be read', () => {
    for (const query of ['', '?rate-XOF=', '?rate-XOF=much']) expect(shownAt(query)).toContain('Total 20 8 –');
  });
});
