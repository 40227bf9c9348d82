import { keepAttached, keepLongValues, listAttached, withKeptValues } from './kept-values';
import { toForm } from './requests';

const values = { file: 'x'.repeat(2_000_000), said: '{}' };
const sentBack = (fields: Record<string, string>) => withKeptValues(toForm(Object.entries(fields)));

test('a long form value is kept on the server instead of in the page, and is restored when the form is sent', () => {
  const fields = keepLongValues(true, values);
  expect(JSON.stringify(fields).length).toBeLessThan(200);
  expect(Object.fromEntries(sentBack(fields))).toMatchObject(values);
  expect(sentBack(fields).has('isExpired')).toBe(false);
});

test('a form whose value the server no longer has is marked as expired', () => {
  expect(sentBack({ 'kept.file': 'from before a restart' }).has('isExpired')).toBe(true);
});

test('with several servers, long form values are put into the page instead of being kept on one server', () => {
  expect(keepLongValues(false, values)).toEqual(values);
});

describe('The attachment of a refused form', () => {
  const attach = (name: string) => toForm([['evidence', new File(['%PDF'], name)]]);
  const sendAgain = (form: FormData, key = keepAttached(attach('first.pdf'), 'evidence')) => {
    form.set('keptFiles.evidence', key);
    return withKeptValues(form);
  };

  it('is sent again unless the person chooses another file', () => {
    const names = [new FormData(), attach('second.pdf')].map((form) => listAttached(sendAgain(form), 'evidence'));
    expect(names.flat().map(({ name }) => name)).toEqual(['first.pdf', 'second.pdf']);
  });

  it('is reported as lost if the server no longer has it', () => {
    expect(sendAgain(new FormData(), 'from before a restart').get('lostFiles')).toBe('evidence');
  });
});
