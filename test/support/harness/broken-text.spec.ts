import { findBrokenText } from './broken-text';

describe('The test helper that looks for broken text in pages and downloads', () => {
  it.each([
    '12,Almaz invited NaN members.',
    '<td>Paid by undefined</td>',
    '<a href="/village/members/undefined">Hawi</a>',
    '<p>[object Object]</p>',
    '<p>1 abstained.<br/>Votes needed: 4</p>',
    '<h1>signIn.title</h1>',
    '<button aria-label="code.role.NOBODY"></button>',
  ])('reports %s', (text) => {
    expect(findBrokenText(text)).toBeDefined();
  });

  it('accepts names of people, files and fields', () => {
    expect(findBrokenText('<p>Nana sent paper.pdf.</p><input name="signIn.title">')).toBeUndefined();
  });
});
