import { Overloaded } from '@jointly/event-store';
import { ProjectionBehind } from '@jointly/projections';
import { createLogger, nestLogger } from './log';

/** What stands in the log of a request for `url`. */
function logged(url: string): { method: string; path: string } {
  const lines: string[] = [];
  const log = createLogger('info', { write: (line) => void lines.push(line) });
  log.info({ req: { method: 'GET', url } }, 'answered');
  return (JSON.parse(lines[0]!) as { req: { method: string; path: string } }).req;
}

describe('the log of a request', () => {
  it('names its path, without the query that holds variables', () => {
    expect(logged('/graphql?query={me}')).toEqual({ method: 'GET', path: '/graphql' });
  });

  const key = 'aB3-_'.repeat(60);

  it.each(['/calendar/KEY.ics', '/calendar/KEY', '/Calendar/KEY.ics?x=1', '/feeds/calendar/KEY.ics/'])(
    'never contains the key of a calendar feed, in any spelling: %s',
    (url) => {
      expect(logged(url.replace('KEY', key)).path).not.toContain(key.slice(0, 20));
    },
  );

  it('redacts a sign-in code in the path', () => {
    expect(logged('/enter/ABCDE23456?of=1a2b3c').path).toBe('/enter/(redacted)');
  });

  it('keeps ids, since they give no access', () => {
    const path = '/assets/asset_0123456789abcdef0123456789abcdef';
    expect(logged(path).path).toBe(path);
  });
});

it('ProjectionBehind is not logged as an error, but an unexpected TypeError is', () => {
  const lines: string[] = [];
  const log = nestLogger(createLogger('info', { write: (line) => void lines.push(line) }));
  log.error(new ProjectionBehind('accounts', 3, 250));
  log.error(new TypeError('Broken'));
  expect(lines).toEqual([expect.stringContaining('"stack":"TypeError: Broken')]);
});

it('an overload is logged as a warning, since the client repeats its request', () => {
  const lines: string[] = [];
  nestLogger(createLogger('info', { write: (line) => void lines.push(line) })).error(new Overloaded(50));
  expect(lines).toEqual([expect.stringContaining('"level":40')]);
});
