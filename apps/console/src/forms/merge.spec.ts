import * as fc from 'fast-check';
import { writeFirstValues, type FirstValue } from './first-values';
import { mergeChanges } from './merge';
import { toForm } from './requests';

const typed = (name: string, value: string): FirstValue => ({ name, value, kind: 'typed' });
const tick = (name: string, value?: string): FirstValue => ({ name, value, kind: 'tick' });

/** The rows of a delivery, from the quantities by article. */
const lines = (quantities: Record<string, string>): FirstValue[] =>
  Object.entries(quantities).flatMap(([article, quantity], place) => [
    { name: `lines.${place}.article`, value: article, kind: 'hidden' },
    typed(`lines.${place}.quantity`, quantity),
  ]);

/** Opens a form with the `first` values, changes it to `sent`, and saves it when the record has the `present` values. */
function save(first: FirstValue[], sent: FirstValue[], present: FirstValue[]) {
  const form = toForm(sent.flatMap(({ name, value }) => (value === undefined ? [] : [[name, value] as const])));
  form.set('firstValues', writeFirstValues(first));
  const merged = mergeChanges(form, present);
  return { ...merged, asked: merged.clashes.map(({ field }) => field.name) };
}

function readLines(form: FormData): Record<string, unknown> {
  const articles = [...form].filter(([name]) => name.endsWith('.article'));
  return Object.fromEntries(
    articles.map(([name, article]) => [article, form.get(name.replace('article', 'quantity'))]),
  );
}

it('Merging two people’s edits of a form keeps each changed line, and asks about a line that both changed', async () => {
  const quantity = fc.constantFrom('1', '2', '3');
  const delivery = fc.record({ flour: quantity, oil: quantity, salt: quantity });
  const order = fc.shuffledSubarray(['flour', 'oil', 'salt'] as const, { minLength: 3 });
  const property = fc.property(delivery, delivery, delivery, order, (first, mine, theirs, articles) => {
    const reordered = Object.fromEntries(articles.map((article) => [article, theirs[article]]));
    const { form, asked } = save(lines(first), lines(mine), lines(reordered));
    const expected = articles.map((article) => [article, (mine[article] === first[article] ? theirs : mine)[article]]);
    const clashing = articles.filter((article) => new Set([first[article], mine[article], theirs[article]]).size === 3);
    expect(readLines(form)).toEqual(Object.fromEntries(expected));
    expect(asked).toEqual(clashing.map((article) => `lines.${articles.indexOf(article)}.quantity`));
    expect(mergeChanges(form, lines(reordered)).clashes).toEqual([]);
  });
  await fc.assert(property, { seed: 80, numRuns: 300 });
});

it('If two people each add a row to the same form at the same time, both rows are saved', () => {
  const free = (place: number, article = '', quantity = '') => [
    typed(`lines.${place}.article`, article),
    typed(`lines.${place}.quantity`, quantity),
  ];
  const { form, asked } = save(
    [...lines({ flour: '5' }), ...free(1)],
    [...lines({ flour: '5' }), ...free(1, 'salt', '2')],
    [...lines({ flour: '5', oil: '1' }), ...free(2)],
  );
  expect([readLines(form), asked]).toEqual([{ flour: '5', oil: '1', salt: '2' }, []]);
});

it('Saving a form does not bring back a row that somebody else removed meanwhile', () => {
  const first = lines({ flour: '5', oil: '1' });
  const untouched = save(first, lines({ flour: '5', oil: '2' }), lines({ oil: '1' }));
  expect([readLines(untouched.form), untouched.lostRows]).toEqual([{ oil: '2' }, []]);
  expect(save(first, lines({ flour: '4', oil: '1' }), lines({ oil: '1' })).lostRows).toEqual(['lines.0.']);
});

it('Merging two people’s edits never mixes them in a form row that is identified only by its position', () => {
  const row = (name: string, value: string) => [typed('targets.0.name', name), typed('targets.0.value', value)];
  const { form, asked } = save(row('Purchases', '4'), row('Purchases', '6'), row('Meetings', '4'));
  expect([form.get('targets.0.name'), asked]).toEqual(['Purchases', ['targets.0.name', 'targets.0.value']]);
});

it('Merging two people’s edits of a list of checkboxes keeps the changes of both', () => {
  const ticked = (...names: string[]) =>
    ['a', 'b', 'c'].map((name) => tick('ids', names.includes(name) ? name : undefined));
  expect(save(ticked('a'), ticked('a', 'b'), ticked('c')).form.getAll('ids')).toEqual(['c', 'b']);
});

it('Merging two people’s edits does not count a browser’s different line breaks as a change', () => {
  const { form, asked } = save([typed('note', 'a\nb')], [typed('note', 'a\r\nb')], [typed('note', '')]);
  expect([form.get('note'), asked]).toEqual(['', []]);
});

it('Merging a form whose 500 rows were removed meanwhile does not search the form once for each row', () => {
  const first = lines(Object.fromEntries(Array.from({ length: 500 }, (_, place) => [`article ${place}`, '1'])));
  const searches = jest.spyOn(FormData.prototype, 'getAll');
  expect(save(first, first, []).lostRows).toEqual([]);
  expect(searches.mock.calls.length).toBeLessThan(10);
  searches.mockRestore();
});
