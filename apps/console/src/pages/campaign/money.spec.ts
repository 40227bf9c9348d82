import { translatorFor } from '@jointly/languages';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Formatter } from '../../texts/formatter';
import type { MemberVisit } from '../../visit';
import { Raised } from './money';
import type { Funding } from './query';

/** The total that is shown for a funding of 100 to which members pledged 70. */
function totalShown(outcome: string | null): string | undefined {
  const birr = (amount: string) => ({ amount, currency: 'ETB' });
  const visit = { t: translatorFor('en'), format: new Formatter('en', 'UTC', '2026-03-01T08:00:00Z') };
  const sums = { target: birr('100.00'), pledged: birr('70.00'), granted: birr('0.00') };
  const funding = { ...sums, outcome, pledges: [], grants: [] };
  const html = renderToString(
    h(Raised, { visit: visit as unknown as MemberVisit, funding: funding as unknown as Funding }),
  );
  return /<b>(.*?)<\/b>/.exec(html)?.[1];
}

it.each([
  [null, '70'],
  ['REACHED', '70'],
  ['FAILED', '0'],
])('The pledges of a funding with the outcome %s count as %s', (outcome, total) => {
  expect(totalShown(outcome)).toBe(total);
});
