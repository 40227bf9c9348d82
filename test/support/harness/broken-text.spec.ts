import { findBrokenText, requirePossibleRatios } from './broken-text';

describe('The test helper that looks for broken text in pages and downloads', () => {
  it.each([
    '12,Almaz invited NaN members.',
    '<td>Paid by undefined</td>',
    '<a href="/village/members/undefined">Hawi</a>',
    '<a href="/village/members/Hawi-of-the-upper-village/NaN">Hawi</a>',
    '<a download="statement-of-account-2026-NaN.csv">Download</a>',
    '"leaf":"v5MhGOQD4Tah96ZL43-NaN-NQ2DEZDoMuMOOa0NSaq0","amount":"NaN"',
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

  it.each([
    'v5MhGOQD4Tah96ZL43-NaN-NQ2DEZDoMuMOOa0NSaq0',
    'NaN-v5MhGOQD4Tah96ZL43',
    'v5MhGOQD4Tah96ZL43-NaN',
    'v5MhGOQD4Tah96ZL43+NaN/NQ2DEZDoMuMOOa0NSaq0=',
  ])('accepts the hash or token %s, which has "NaN" by chance', (token) => {
    expect(findBrokenText(`{"leaf":"${token}"}`)).toBeUndefined();
  });
});

it.each(['0 of 0', '<b>22</b> <span>of 18 members</span>', '1,200 of 1,000.'])('A crawl fails for "%s"', (text) => {
  expect(() => requirePossibleRatios('/', `<p>${text}</p>`)).toThrow('impossible ratio');
});

it.each(['3 of 3', '950 of 1,200', 'Invoice 45 of 3 March', 'Bill 90 of 12.50 ETB'])('A crawl accepts "%s"', (text) => {
  expect(() => requirePossibleRatios('/', `<p>${text}</p>`)).not.toThrow();
});
