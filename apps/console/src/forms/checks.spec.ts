import { declaredForms } from '../pages';
import { noMore, visitBy } from '../shown-pages.fixture';
import { runChecks } from './checks';
import { askQuestions } from './questions';
import { splitIntoRequests, toForm } from './requests';
import type { Mutation } from '../api/mutations';

const check = async (mutation: Mutation, fields: Readonly<Record<string, string>>) =>
  runChecks(declaredForms.get(mutation) as never, toForm(Object.entries(fields)), visitBy([]));

const requestsAfter = async (...form: Parameters<typeof check>) =>
  splitIntoRequests((await check(...form)) as FormData);

it('typedParties assigns a bank statement row to the member or supplier whose exact name was typed', async () => {
  const [sent] = await requestsAfter('enterPayments', {
    parties: JSON.stringify({ 'Gera Press': 'party.kind=MEMBER&party.id=gera' }),
    'each.payments.0.': 'party.id=abay&obligationId=item_1',
    'each.payments.0.who': 'Gera Press',
    'each.payments.1.who': 'Gera Pres',
    'each.payments.2.reference': 'THREE',
    'each.payments.2.who': '',
  });
  expect(Object.fromEntries(sent!)).toMatchObject({ 'payments.0.party.id': 'gera', 'payments.1.party.id': 'unknown' });
  expect([...sent!.keys()].filter((name) => /obligationId|payments.2/.test(name))).toEqual([]);
});

it.each([
  [' café  union. ', ['REPEATED_NAME']],
  ['Cafe Union 2', []],
])('Registering a supplier asks for confirmation if one with that name already exists: %s', async (name, codes) => {
  const nodes = [null, 'Cafe Union'].map((known) => ({ id: 'supplier_1', name: known, status: 'ACTIVE' }));
  const visit = visitBy(['TREASURER'], () => ({ suppliers: { nodes, pageInfo: noMore } }));
  const asked = await askQuestions(declaredForms.get('registerSupplier') as never, toForm([['name', name]]), visit);
  expect(asked.map(({ code }) => code)).toEqual(codes);
});

it.each([
  ['almaz tekle', ['OFFICERS_NAME']],
  ['Almaz Bedada', []],
])('Entering a new contact person asks for confirmation if an officer has that name: %s', async (name, codes) => {
  const roles = [{ person: null }, { person: { id: 'person_1', name: 'Almaz Tekle' } }];
  const visit = visitBy(['COORDINATOR'], () => ({ association: { roles } }));
  const form = toForm([['members.0.person', name]]);
  const asked = await askQuestions(declaredForms.get('registerEnterprises') as never, form, visit);
  expect(asked.map(({ code }) => code)).toEqual(codes);
});

it('The form that calls a meeting sends 60 agenda items in one request, so that it never calls two meetings', async () => {
  const fields: Record<string, string> = { isOneRequest: 'true' };
  for (let row = 0; row < 61; row++) {
    fields[`each.agenda.${row}.ifFilled`] = 'subject=RESOLUTION';
    fields[`each.agenda.${row}.text`] = row === 0 ? ' ' : `Question ${row}`;
  }
  const requests = await requestsAfter('callMeeting', fields);
  const sent = ['0.subject', '0.text', '59.text', '60.subject'].map((name) => requests[0]!.get(`agenda.${name}`));
  expect([requests.length, ...sent]).toEqual([1, 'RESOLUTION', 'Question 1', 'Question 60', null]);
});

it('An order is refused if the quantity typed in the form differs from the quantity on its submit button', async () => {
  const order = (typed: string) =>
    check('makeCommitment', { 'said.quantity.value': '1,250', 'quantity.value': typed, 'quantity.unit': 'bag' });
  expect(await order('1250')).toBeInstanceOf(FormData);
  expect(await order('1300')).toMatchObject({ code: 'CHANGED_SINCE' });
});
