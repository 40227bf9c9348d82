import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Input, MutationForm } from '../components';
import { VisitContext, type Visit } from '../visit';

const address = new URL('http://localhost/village');

it('A refused form is shown again with its values, and other forms on the page stay empty', () => {
  const form = new FormData();
  const written = { do: 'reportVotes', itemId: 'one', votesFor: '12' };
  for (const [name, value] of Object.entries(written)) form.append(name, value);
  const count = (itemId: string) =>
    h(MutationForm, {
      mutation: 'reportVotes',
      values: { itemId },
      children: h(Input, { name: 'votesFor', label: 'for' }),
    });
  const visit = { address, refused: { form, reasons: [] } } as unknown as Visit;
  const page = renderToString(h(VisitContext.Provider, { value: visit, children: ['one', 'two'].map(count) }));
  expect(page.split('</form>').map((html) => html.includes('value="12"'))).toEqual([true, false, false]);
});

it.each([
  ['PROJECTION_BEHIND', true],
  ['OVERLOADED', true],
  ['NOT_PERMITTED', false],
])('A form that is refused with %s keeps its idempotency key only if it may have been saved', (code, keepsKey) => {
  const form = new FormData();
  form.append('do', 'enterPayments');
  form.append('idempotencyKey', 'first-attempt');
  const visit = { address, refused: { form, reasons: [{ code }] } } as unknown as Visit;
  const children = h(MutationForm, { mutation: 'enterPayments' });
  expect(renderToString(h(VisitContext.Provider, { value: visit, children })).includes('first-attempt')).toBe(keepsKey);
});
