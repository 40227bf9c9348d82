import type { Server } from '@jointly/console-contract';
import { respond } from './respond';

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
