import type { Server } from '@jointly/console-contract';
import { consoleApp, respond } from './respond';

describe('A link that changes the language', () => {
  it.each([
    ['/village/money?language=fr&page=2', '/village/money?page=2'],
    ['//example.org/?language=fr', '/example.org/'],
    ['/\\example.org/?language=fr', '/example.org/'],
  ])('at %s redirects to a path on the same site, and sets the language cookie', async (address, location) => {
    const { headers } = await respond(new Request(`http://localhost${address}`), {} as Server);
    expect(headers.get('location')).toBe(location);
    expect(headers.get('set-cookie')).toContain('language=fr');
  });
});

test('A request for the style sheet of another version gets the present one, without caching', async () => {
  const { headers } = await respond(new Request('http://localhost/look/style-00000000.css'), {
    now: '2026-03-01T08:00:00Z',
  } as Server);
  expect(Object.fromEntries(headers)).toEqual({ 'content-type': 'text/css; charset=utf-8' });
});

describe('The console, when a person is over the rate limit,', () => {
  const fault = Object.assign(new Error('Too much.'), { status: 429, extensions: { retryAfter: 7 } });
  const refuse = () => Promise.reject(fault);
  const server = { now: '2026-03-01T08:00:00Z', signedIn: true, ask: refuse, enter: refuse, everywhere: refuse };
  const answerTo = (path: string, init?: RequestInit) =>
    respond(new Request(`http://localhost${path}`, init), { ...server, invitation: refuse } as unknown as Server);

  it.each(['/village', '/village/money/journal?download=csv', '/my-day'])(
    'answers a request for %s with a 429 page that reloads itself',
    async (path) => {
      const page = await answerTo(path);
      expect([page.status, page.headers.get('retry-after'), page.headers.get('refresh')]).toEqual([429, '7', '67']);
      expect(await page.text()).toContain('Please wait a moment');
    },
  );

  it.each(['/village/money', '/enter'])('keeps what was typed in a form that was sent to %s', async (path) => {
    const page = await answerTo(path, { method: 'POST', body: new URLSearchParams({ code: 'ABCDE' }) });
    expect(await page.text()).toMatch(/id="again".*value="ABCDE".*Send again/);
  });

  it('answers a form that has a large upload with a small page that refers to the upload by its key', async () => {
    const fields = { 'kept.file': 'its-key', file: 'x'.repeat(1_000_000) };
    const page = await (await answerTo('/village/money', { method: 'POST', body: new URLSearchParams(fields) })).text();
    expect(page).toContain(fields['kept.file']);
    expect(page.length).toBeLessThan(100_000);
  });

  it('answers a form that it has not read yet with a page that asks to reload', async () => {
    const page = consoleApp.busyPage(new Request('http://localhost/village', { method: 'POST' }), fault);
    expect(await page.text()).toMatch(/id="again".*reload this page/);
  });
});
