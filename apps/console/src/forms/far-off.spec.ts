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

it('A figure far from the one that the field began with is asked about, beside its field', async () => {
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
])('Where 1.4 kg are expected, "%s" gives %i question(s)', async (typed, count) => {
  expect((await weigh(typed)).reasons).toHaveLength(count);
});

it('A tick confirms the figure that was asked about, and no other', async () => {
  expect((await weigh('1372', await weigh('1,372'))).reasons).toEqual([]);
  expect((await weigh('137', await weigh('1,372'))).reasons).toHaveLength(1);
});

it('An amount is compared with the figure of the choice in another field', async () => {
  const input = { name: 'amount', currency: 'ETB', expected: { by: 'line', of: { Stand: '900', Flyers: '40' } } };
  const ask = async (line: string) =>
    (await send('recordCampaignCost', input, { line, 'amount.amount': '880' })).reasons.length;
  expect(await Promise.all(['Stand', 'Flyers', 'Other'].map(ask))).toEqual([0, 1, 0]);
});
