import { shown, shownWithForms, visitBy } from '../../shown-pages.fixture';

const foundedAt = '2026-01-05T08:00:00Z';
const association = { roles: [], foundedAt, resultsStartAt: foundedAt };

it('The page of a member lets a coordinator end the mandate of somebody who no longer acts for it', async () => {
  const mandate = { id: 'mandate_1', endedAt: null, given: 'DELEGATE', person: { id: 'person_1', name: 'Sara' } };
  const enterprise = {
    id: 'enterprise_1',
    name: 'Mill',
    membership: 'MEMBER',
    plots: [],
    results: null,
  };
  const answer = () => ({ enterprise: { ...enterprise, mandates: [mandate] }, association });
  const shownTo = (...roles: string[]) => shownWithForms(visitBy(roles, answer), 'members', 'enterprise_1');
  expect(await shownTo('COORDINATOR')).toContain('name="mandateId" value="mandate_1"');
  expect(await shownTo('INSPECTOR')).not.toContain('mandate_1');
});

it('The page of a member leaves out people whose mandate has ended', async () => {
  const shownWith = (end: string) => {
    const mandate = {
      id: 'mandate_1',
      end,
      endedAt: null,
      given: 'DELEGATE',
      person: { id: 'person_1', name: 'Sara' },
    };
    const enterprise = { id: 'enterprise_1', name: 'Mill', plots: [], mandates: [mandate] };
    const answer = () => ({ enterprise, association });
    return shown(visitBy(['INSPECTOR'], answer), 'members', 'enterprise_1');
  };
  expect(await shownWith('2026-03-02T00:00:00Z')).toContain('Sara');
  expect(await shownWith('2026-02-28T00:00:00Z')).not.toContain('Sara');
});

it.each([
  ['kg', true],
  ['bags', true],
  ['chair', false],
])('The page of a member asks for plots only where harvests are sold: %s', async (unit, hasPlots) => {
  const enterprise = { id: 'enterprise_1', name: 'Mill', plots: [], mandates: [] };
  const answer = () => ({ enterprise, association, jointSales: { nodes: [{ item: { unit } }] } });
  const page = await shown(visitBy(['INSPECTOR'], answer), 'members', 'enterprise_1');
  expect(page.includes('Add a plot')).toBe(hasPlots);
});

it.each([
  ['SARA', true],
  ['Abebe', false],
])('The page of a member offers to join its contact persons Sara and %s: %s', async (secondName, isOffered) => {
  const mandates = ['Sara', secondName].map((name) => ({ id: name, endedAt: null, person: { id: name, name } }));
  const enterprise = { id: 'enterprise_1', name: 'Mill', plots: [], mandates };
  const answer = () => ({ enterprise, association });
  const page = await shown(visitBy(['COORDINATOR'], answer), 'members', 'enterprise_1');
  expect(page.includes('Join people')).toBe(isOffered);
});
