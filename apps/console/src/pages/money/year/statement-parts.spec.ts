import { visitBy } from '../../../shown-pages.fixture';
import { buildParts } from './statement-parts';

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const yearly = (amount: string) => ({ amount: birr(amount), previous: birr('0.00') });
const sections = ['income', 'expenses', 'assets', 'liabilities', 'funds'].map((name) => [name, { rows: [] }]);
const statement = {
  ...Object.fromEntries(sections),
  surplus: birr('0.00'),
  membersSaved: [],
  borneByAssociation: yearly('70.00'),
  uncounted: yearly('20.00'),
  saved: yearly('-70.00'),
};

it.each([
  ['page', ['Association’s gain or loss -50.00', 'Not counted as a saving -20.00']],
  ['download', ['Cost to the association -70.00']],
] as const)('An annual statement’s %s has the lines %j', (medium, expected) => {
  const { saved } = buildParts(visitBy([]), statement, medium);
  const lines = saved.lines.filter(({ isSubtotal }) => !isSubtotal);
  expect(lines.map(({ label, amount }) => `${label} ${amount.amount}`)).toEqual(expected);
});
