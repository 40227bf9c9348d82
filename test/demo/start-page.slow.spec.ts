import { resolve } from 'node:path';
import { invitationTo } from '../../apps/demo/src/announcement';
import { linksIn, type Visit } from './demo-start-page';
import { watchDemo } from './own-demo';

let demo: Awaited<ReturnType<typeof watchDemo>>;
beforeAll(async () => {
  demo = await watchDemo();
});

const listFailures = (visits: readonly Visit[]): string[] =>
  visits.filter(({ status }) => status !== 200).map(({ path, status }) => `${path} answers ${status}`);

describe('While stories still play, the start page', () => {
  it('leads into the associations whose stories have ended', () => {
    const places = demo.early.visits.map(({ path }) => path.split('/', 3).join('/'));
    expect(places).toEqual(['/pressers/consortia', '/pressers', '/bosawas/equipment', '/bosawas/sales']);
    expect(listFailures(demo.early.visits)).toEqual([]);
  });

  it('gives sessions that outlast the years of the other stories', () => {
    expect(demo.early.revisits.map(({ status }) => status)).toEqual([200, 200, 200, 200]);
  });
});

describe('After all stories, the start page', () => {
  it('is the only link that the demo prints', () => {
    expect(invitationTo(demo.ready.startPage).match(/http\S+/g)).toEqual([demo.ready.startPage]);
  });

  it('offers eight roles and GraphiQL first, and names the address of the API', () => {
    const { html, statusOfGraphiql } = demo.late;
    const first = linksIn(html.split('What members do together')[0]!);
    expect(first).toEqual([...linksIn(html, '/as/').slice(0, 8), expect.stringContaining('/graphiql#token=')]);
    expect(statusOfGraphiql).toBe(200);
    expect(html).toContain(`<pre>${demo.ready.url}/graphql<`);
  });

  it('signs in as each person, and as the first one again', () => {
    expect(demo.late.roles.length).toBeGreaterThan(21);
    expect(listFailures(demo.late.roles)).toEqual([]);
  });

  it('leads to each kind of joint action, and to a consortium that has bought and sold', () => {
    const { sights } = demo.late;
    const kinds = sights.map(({ path }) => path.split('/')[2]);
    expect(kinds).toEqual([
      'purchases',
      'equipment',
      'sales',
      'campaigns',
      'recorded',
      'consortia',
      'suggestions',
      'recorded',
    ]);
    expect(listFailures(sights)).toEqual([]);
    expect(sights[kinds.indexOf('consortia')]?.text).toMatch(
      /New purchase[^]*Stools for Hamburg[^]*?Complete[^]*?Varnish[^]*?Complete/,
    );
  });

  it('names the command line by its path, so that the log can be verified from any folder', () => {
    const [, program] = /id="verify">node &quot;(.*?)&quot; audit verify /.exec(demo.late.html) ?? [];
    expect(program).toBe(resolve('dist/apps/cli/src/main.js'));
  });

  it('gives a code for an app', () => {
    expect(demo.late.statusWithCode).toBe(200);
  });

  it('is not shown under the name of another site', () => {
    expect(demo.late.asOtherSite).toEqual([303, demo.ready.startPage]);
  });
});

it('The finished demo leaves no data when its terminal closes', () => {
  expect(demo.leftovers).toEqual([]);
});
