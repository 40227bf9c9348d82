import type { Found, Visitor } from './every-page';

/** Expects the messages that a coordinator gets for the most common mistakes in an address. */
export async function expectHelp({ home, open }: Visitor, pages: readonly Found[]): Promise<void> {
  const findPage = (pattern: RegExp) =>
    pages.find(({ place }) => place.startsWith(home.pathname) && pattern.test(place))!.place;
  const purchase = findPage(/\/purchases\/purchase_\w+$/);
  const progress = findPage(/\/cycle$/);
  const journal = `${home.pathname}/money/journal`;
  const cases = [
    [`${purchase}.`, 404, `href="${purchase}">Try without the punctuation`],
    [`${purchase}?for=enterprise_1.`, 404, 'Go to the home page'],
    [
      `${progress}?from=2012-01-01&until=2025-12-31`,
      422,
      'value="2012-01-01".*"error">This page shows \\d+ days at most',
    ],
    [`${progress}?from=2026-03-01&until=2026-01-31`, 422, '"error">The last day is before.*value="2026-01-31"'],
    [
      `${journal}?from=Easter&download=csv`,
      422,
      '"error">“Easter” is not a day.*type="text" name="from" value="Easter"',
    ],
    [`${journal}?after=cut`, 422, 'Begin at the first page.*Your choice was not applied'],
  ] as const;
  for (const [path, status, pattern] of cases) {
    const answer = await open(path);
    expect([path, answer.status, await answer.text()]).toEqual([path, status, expect.stringMatching(pattern)]);
  }
}
