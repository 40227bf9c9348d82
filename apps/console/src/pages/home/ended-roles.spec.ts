import { loadFirstSteps } from './first-steps';
import { shown, visitBy } from '../../shown-pages.fixture';
import { loadToPay } from '../../parts/money/to-pay.query';
import { loadSignInState } from '../../parts/members/not-signed-in';

const grant = (role: string, name: string, end: string | null) => ({
  role,
  awaits: false,
  end,
  person: { id: name, name },
});

/** The visit is on 1 March 2026. */
const visitWithTreasurerUntil = (end: string) =>
  visitBy(['COORDINATOR'], () => ({
    association: { roles: [grant('COORDINATOR', 'Ada', null), grant('TREASURER', 'Bea', end)] },
    enterprise: { amountsToPay: [{ book: null, entered: { amount: '0' } }] },
    myMessages: { offered: ['PHONE'] },
  }));

describe.each([
  ['2026-02-01T00:00:00Z', false],
  ['2026-04-01T00:00:00Z', true],
])('A treasurer whose role lasts until %s is in office: %s', (end, isInOffice) => {
  const visit = visitWithTreasurerUntil(end);

  it('Members are told to pay in cash to somebody in office', async () => {
    const [payment] = await loadToPay(visit, 'enterprise_1');
    expect(payment?.advice).toContain(`Pay in cash to ${isInOffice ? 'Bea' : 'Ada'},`);
  });

  it('The first steps count and name only the people in office', async () => {
    const titles = (await loadFirstSteps(visit)).map(({ title }) => title);
    expect(titles.join().includes('Bea')).toBe(isInOffice);
    expect(titles.includes(visit.t('firstSteps.officers'))).toBe(!isInOffice);
  });

  it('A new machine is offered only people in office as its custodians', async () => {
    expect((await shown(visit, 'equipment', 'new')).includes('Bea')).toBe(isInOffice);
  });

  it('Only the people in office are expected to sign in', async () => {
    expect((await loadSignInState(visit)).missingOfficers).toHaveLength(isInOffice ? 2 : 1);
  });
});
