import { h, type ComponentChildren, type VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { translatorFor } from '@jointly/languages';
import type { Mutation } from '../api/mutations';
import { Checkbox, Field, Input, MutationForm } from '../components';
import { Formatter } from '../texts/formatter';
import { VisitContext, type MemberVisit } from '../visit';
import { keepOthersChanges } from './changed-meanwhile';
import { collectForms, defineForm } from './define-form';
import { toForm } from './requests';

const mutation: Mutation = 'applyForMark';
const t = translatorFor('en');
const visit = {
  t,
  address: new URL('http://localhost/village'),
  format: new Formatter(t, 'UTC', '2026-01-01T00:00:00Z'),
  forms: collectForms([defineForm(mutation)]),
} as unknown as MemberVisit;

const formWith = (values: Record<string, string>, ...children: ComponentChildren[]) =>
  h(MutationForm, { mutation, values, children });
const field = (name: string, more: object) => h(Field, { name, label: name, ...more });
const render = (value: MemberVisit, children: VNode<object>) =>
  renderToString(h(VisitContext.Provider, { value, children }));

/** Sends a form with these fields, when its page has only the `present` form left. */
async function send(opened: object, fields: Record<string, string>, present: object) {
  const sent = toForm(Object.entries({ do: mutation, ...fields }));
  const html = render(visit, opened as VNode<object>);
  for (const [, name = '', value = ''] of html.matchAll(/name="(firstValues|subjectField)" value="(.*?)"/g))
    sent.set(name, value.replaceAll('&quot;', '"'));
  const { form, reasons } = await keepOthersChanges(sent, visit, async (viewer) =>
    render(viewer, present as VNode<object>),
  );
  return { fields: Object.fromEntries([...form]), codes: reasons.map(({ code }) => code) };
}

it('A form field that the user did not edit is sent with the value that somebody else saved meanwhile', async () => {
  const named = (value: string) => formWith({ markId: 'mark' }, field('name', { value }));
  const { fields, codes } = await send(named('Oil'), { markId: 'mark', name: 'Oil' }, named('Soap'));
  expect([fields['name'], codes]).toEqual(['Soap', []]);
});

it('An outdated form to withdraw an application is refused as FORM_GONE, not merged with the form to apply', async () => {
  const application = formWith({ markId: 'mark' }, field('products.0', { value: 'Oil' }));
  const { codes } = await send(formWith({ markId: 'mark' }), { markId: 'mark' }, application);
  expect(codes).toEqual(['FORM_GONE']);
});

it('An outdated form to correct a record is refused as FORM_GONE, not merged with the form for a new record', async () => {
  const correction = formWith({ corrects: 'cost' }, field('name', { value: 'Lorry' }));
  const { codes } = await send(correction, { corrects: 'cost', name: 'Lorry' }, formWith({}, field('name', {})));
  expect(codes).toEqual(['FORM_GONE']);
});

it('The member chosen in a form stays chosen if another member is meanwhile added to the top of the options', async () => {
  const listing = (options: object) => formWith({}, field('enterpriseId', { options }));
  const opened = listing({ b: 'Bekele', c: 'Chala' });
  const present = listing({ a: 'Abebe', b: 'Bekele' });
  const { fields, codes } = await send(opened, { enterpriseId: 'b' }, present);
  expect([fields['enterpriseId'], codes]).toEqual(['b', []]);
});

it.each([undefined, '–'])('A form is refused if its member has left a list whose blank option is %s', async (blank) => {
  const listing = (options: object) => formWith({}, field('enterpriseId', { options, blank }));
  const { codes } = await send(listing({ a: 'Abebe', b: 'Bekele' }), { enterpriseId: 'b' }, listing({ a: 'Abebe' }));
  expect(codes).toEqual(['CHOICE_GONE']);
});

it('Submitting the form for a sale lot leaves out a delivery that arrived after the form was opened', async () => {
  const tick = (value: string, place: number) =>
    h(Checkbox, { name: `deliveries.${place}.deliveryId`, value, checked: true, children: value });
  const lotOf = (...ids: string[]) => formWith({}, ...ids.map(tick));
  const { fields, codes } = await send(lotOf('a'), { 'deliveries.0.deliveryId': 'a' }, lotOf('a', 'b'));
  expect([fields['deliveries.0.deliveryId'], fields['deliveries.1.deliveryId'], codes]).toEqual(['a', undefined, []]);
});

it('A draft fills a guarded form, whose first value stays that of the record', () => {
  const draft = { mutation, values: new Map([['products.0', 'Soap']]) };
  const onForm = jest.fn();
  const form = formWith({}, h(Input, { name: 'products.0', label: 'Product', value: 'Oil' }));
  expect(render({ ...visit, draft, onForm }, form as VNode<object>)).toContain('name="products.0" value="Soap"');
  expect(onForm).toHaveBeenCalledWith(expect.arrayContaining([expect.objectContaining({ value: 'Oil' })]));
});
