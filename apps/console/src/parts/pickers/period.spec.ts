import { visitBy } from '../../shown-pages.fixture';
import { readPeriod } from './period';

const limits = { start: '2026-01-01T00:00:00Z', end: '2027-01-01T00:00:00Z' };
const who = { me: { roles: ['AUDITOR'], enterprises: [{ id: 'enterprise_own' }] } };

function readUnderPermit(path: string) {
  const visit = visitBy([], () => ({}), { who });
  const address = new URL(`http://localhost/village/${path}`);
  return readPeriod({ ...visit, address, format: visit.format.inZone('UTC'), sections: [{ limits } as never] });
}

describe('readPeriod, under an audit permit for a year,', () => {
  it.each(['money/journal', 'print/statement/enterprise_other?from=2025-03-01&until=2028-01-31'])(
    'limits the period of the page %s to the days of the permit',
    (path) => expect(readUnderPermit(path)).toEqual(limits),
  );

  it.each(['rounds', 'print/statement/enterprise_own'])('does not limit the period of the page %s', (path) =>
    expect(readUnderPermit(path)).toEqual({ start: null, end: null }),
  );
});
