import { setImmediate as nextTurn } from 'node:timers/promises';
import { mapAsync } from 'es-toolkit';
import { browser, hasBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
import { caughtUp } from '../support/harness/caught-up';
import { Client } from '../support/harness/client';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { eventsAfter, restoredCopy } from '../support/harness/starting-over';
import { clutterOf } from '../console/driver/clutter';
import { compileAtSecondUse, expectSameAnswersCompiled, recordQueries } from './compiled-queries';
import type { Ready } from './demo-process';
import {
  chooseSamples,
  elementsOf,
  faultsOf,
  findLongPages,
  findPages,
  withoutIds,
  visitWith,
  type Found,
  type Visitor,
} from './every-page';
import { figuresAt } from './figures';
import { expectSameFigures, furtherPages } from './same-figures';
import { tryWrongAddresses } from './wrong-addresses';
import { tryWrongDates } from './wrong-dates';
import { expectHelp } from './wrong-address-help';

/** Another visitor has the same role in the same association. The cashier is a second treasurer. */
const repeatedRoles = ['cashier', 'member who committed'];

/** Starts a server in this process from a backup. Notes what it has before any test changes it. */
async function restore(demo: Ready) {
  await caughtUp(demo);
  const restored = await restoredCopy(demo.dataDirectory, freshDirectory());
  const events = await eventsAfter(restored);
  const settings = { JOINTLY_CLOCK_START: events.at(-1)!.recordedAt, JOINTLY_WORK_PER_PERSON: '1000000' };
  const server = await SpawnedServer.here(restored, settings);
  const { processes } = await caughtUp(server);
  const added = (await eventsAfter(restored)).slice(events.length);
  return { server, processes, added, figures: await readFigures(server.url, demo) };
}

async function readFigures(url: string, { members, tokens }: Ready): Promise<Record<string, object>> {
  const figures: Record<string, object> = {};
  for (const association of Object.keys(members)) figures[association] = await figuresAt(url, tokens[association]!);
  return figures;
}

/** The layout of each kind of page is checked. Unless the check is thorough, axe sees only each kind of element once. */
async function expectGoodLooks({ url }: SpawnedServer, pages: readonly Found[], isThorough: boolean): Promise<void> {
  const samples = chooseSamples(pages);
  const forAxe = isThorough ? samples : chooseSamples(samples, elementsOf);
  expect(samples.length).toBeGreaterThan(150);
  if (!hasBrowser('the look of the demonstration’s pages')) return;
  const phone = await newPhone(await browser(), { serviceWorkers: 'block' });
  await phone.goto(`${url}/enter`);
  const faults = await findLongPages(phone, pages);
  for (const found of samples) faults.push(...(await faultsOf(phone, found, forAxe.includes(found))));
  expect(faults).toEqual([]);
}

/** Signs in the coordinators who run a sale, a campaign, machines or a consortium, and have no link of their own. */
function visitAsOrganisers({ url, tokens }: Ready): Promise<Visitor[]> {
  const query =
    'mutation { giveOwnSignInCode(input: { idempotencyKey: "crawl-of-all-pages" }) { signInSheets { codes { half } } } }';
  return mapAsync(['atuntaqui', 'bosawas', 'joiners'], async (association) => {
    const headers = {
      'content-type': 'application/json',
      authorization: `Bearer ${tokens[association]!['coordinator']}`,
    };
    const answer = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query }) });
    const code = JSON.parse(await answer.text()).data.giveOwnSignInCode.signInSheets.at(-1).codes[0].half;
    return {
      ...(await visitWith(`${url}/enter/${code}`)),
      interest: /^\/\w+\/(sales|campaigns|recorded|equipment|consortia)/,
    };
  });
}

/**
 * Opens all kinds of pages once, and runs every check on them. A restored copy serves them, since it can be watched.
 * @param isThorough whether the checks that take long get all pages and all wrong values, or only samples
 */
export function checkRestoredCopy(demo: () => Ready, visitors: ReadonlyMap<string, Visitor>, isThorough: boolean) {
  compileAtSecondUse();
  const uses = recordQueries();
  let copy: Awaited<ReturnType<typeof restore>>;
  let found: Awaited<ReturnType<typeof findPages>>;
  const atCopy = (visitor: Visitor): Visitor => ({ ...visitor, open: (path) => visitor.open(copy.server.url + path) });
  const coordinator = () => atCopy(visitors.get('coordinator')!);

  beforeAll(async () => {
    const leftOut = isThorough ? ['cashier'] : repeatedRoles;
    const people = [...visitors].flatMap(([role, visitor]) => (leftOut.includes(role) ? [] : visitor));
    const organisers = await visitAsOrganisers(demo());
    copy = await restore(demo());
    found = await findPages([...people, ...organisers].map(atCopy), isThorough);
  });

  it('all processes run, and add no event', () => {
    expect(copy.processes.filter(({ state }) => state !== 'running')).toEqual([]);
    expect(copy.added.filter(({ type }) => type !== 'LogRestored')).toEqual([]);
  });

  it('books, phases and indicators are the same', async () => {
    expect(copy.figures).toEqual(await readFigures(demo().url, demo()));
  });

  it('every link leads to a page or a download', () => {
    expect(found.brokenLinks).toEqual([]);
    expect(found.downloads).toContainEqual(expect.stringContaining('/audit/history'));
  });

  it('links lead to splits and suggestions, and the first member answers one on Home', () => {
    const places = found.pages.map(({ place }) => withoutIds(place.split('?')[0]!));
    for (const path of ['splits/new', 'suggestions/new', 'suggestions/suggestion', 'recorded/recorded'])
      expect(places).toContain(`/reop/${path}`);
    expect(found.pages[0]!.html).toMatch(/caustic soda.*Me too/s);
  });

  it('no page has too many buttons or tabs, and rare steps are in menus', async () => {
    const faults: string[] = [];
    for (const { place, html } of isThorough ? found.pages : chooseSamples(found.pages)) {
      faults.push(...clutterOf(place, html));
      // The server runs in this process, and needs turns to look after its connections.
      await nextTurn();
    }
    expect(faults).toEqual([]);
    expect(found.pages.filter(({ html }) => html.includes('id="no-step"')).map(({ place }) => place)).toEqual([]);
  });

  it('each label has one figure', async () => {
    expectSameFigures([...found.pages, ...(await furtherPages(coordinator(), demo().members['reop'] ?? []))]);
  });

  it('each query of the console and the manual gives the same answer when it is compiled', async () => {
    const { settledId, enterpriseId } = demo().variables;
    const ids = { ...demo().variables, id: settledId, purchaseId: settledId, firm: enterpriseId };
    await expectSameAnswersCompiled(uses, await Client.of(copy.server, 'coordinator', demo().association), ids);
  });

  it('no mistyped address gives a server error or a file of other figures', async () => {
    const { count, faults } = await tryWrongAddresses(found.opened, isThorough);
    expect(faults).toEqual([]);
    expect(count).toBeGreaterThan(isThorough ? 2_000 : 400);
  });

  it('a wrong address says what is wrong, and leads on', () => expectHelp(coordinator(), found.pages));

  it('no date in a query or a mutation gives a server error', async () => {
    const tokens = Object.values(demo().tokens).flatMap(({ coordinator: token }) => token ?? []);
    const { count, faults } = await tryWrongDates(copy.server.url, tokens, isThorough);
    expect(faults).toEqual([]);
    expect(count).toBeGreaterThan(isThorough ? 1_000 : 300);
  });

  it('no page is too long, or has overflow, overlapping text or a fault by axe', () =>
    expectGoodLooks(copy.server, found.pages, isThorough));
}
