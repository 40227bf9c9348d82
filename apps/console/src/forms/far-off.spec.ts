import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Input, MutationForm, type InputProps } from '../components';
import type { Mutation } from '../api/mutations';
import { visitBy } from '../shown-pages.fixture';
import { VisitContext, type Visit } from '../visit';
import { defineForm } from './define-form';
import { askQuestions } from './questions';
import { toForm } from './requests';

const visit = visitBy(['COORDINATOR']);

/** Shows a form with one field, types into it, ticks what can be ticked, and sends it. */
async function send(mutation: Mutation, input: InputProps, typed: Record<string, string>, refused?: Visit['refused']) {
  const children = h(MutationForm, { mutation }, h(Input, { label: 'Carrots', ...input }));
  const html = renderToString(h(VisitContext.Provider, { value: { ...visit, refused }, children }));
  const fields = [...html.matchAll(/<input[^>]*? name="([^"]+)"[^>]*? value="([^"]*)"/g)];
  const form = toForm(fields.map(([, name, value]) => [name!, value!.replaceAll('&quot;', '"')]));
  for (const [name, text] of Object.entries(typed)) form.set(name, text);
  return { form, reasons: await askQuestions(defineForm(mutation), form, visit) };
}

const weigh = (typed: string, refused?: Visit['refused']) =>
  send('recordDelivery', { name: 'quantity', unit: 'kg', value: '1.4' }, { 'quantity.value': typed }, refused);

it('A form asks for confirmation beside a field whose typed figure is far from the prefilled one', async () => {
  expect((await weigh('1,372')).reasons).toMatchObject([
    { path: 'quantity.value', message: expect.stringMatching(/^Carrots: .* 1372 kg.* 1\.4 kg/) as string },
  ]);
});

it.each([
  ['13.72', 1],
  ['0.14', 1],
  ['1.37', 0],
  ['7', 0],
  ['0', 0],
  ['', 0],
  ['many', 0],
])('In a field that expects about 1.4 kg, typing "%s" raises %i question(s) for confirmation', async (typed, count) => {
  expect((await weigh(typed)).reasons).toHaveLength(count);
});

it('Confirming an unusual figure accepts only that figure, so another unusual one is questioned again', async () => {
  expect((await weigh('1372', await weigh('1,372'))).reasons).toEqual([]);
  expect((await weigh('137', await weigh('1,372'))).reasons).toHaveLength(1);
});

it('A campaign cost is questioned if its amount is far from the budget of the line chosen in the form', async () => {
  const input = { name: 'amount', currency: 'ETB', expected: { by: 'line', of: { Stand: '900', Flyers: '40' } } };
  const ask = async (line: string) =>
    (await send('recordCampaignCost', input, { line, 'amount.amount': '880' })).reasons.length;
  expect(await Promise.all(['Stand', 'Flyers', 'Other'].map(ask))).toEqual([0, 1, 0]);
});
