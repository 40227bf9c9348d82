// What a developer does first. It changes the figures, so it has a copy of the demo of its own.
import { readFileSync } from 'node:fs';
import { decodeHTML } from 'entities';
import { print } from 'graphql';
import type { Page } from 'playwright-core';
import { readJobs } from '../../apps/api/src/core/http/jobs';
import { browser, describeInBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
import { caughtUp } from '../support/harness/caught-up';
import { SpawnedServer } from '../support/harness/spawned-server';
import { step } from '../support/harness/story';
import { expectSameAnswerCompiled } from './compiled-queries';
import type { Ready } from './demo-process';
import { startOwnDemo } from './own-demo';
import { copyTypedClient } from './typed-client';

const readme = readFileSync('README.md', 'utf8');
const [readmeMutation, readmeQuery, readmeAnswer] = readme.match(/(?<=```(graphql|json)\n).*?(?=```)/gs)!;
// GraphiQL sends only the chosen operation of a tab.
const operations = readJobs().flatMap((job) =>
  job.operations.map((operation) => ({ file: job.file, name: operation.name!.value, query: print(operation) })),
);

let ready: Ready;
let startPage: string;
let link: string;
let tabs: Record<string, { token: string; variables: object }>;
let firstFigures: unknown;

/** Sends a query with the token and the variables of a job's tab. */
async function sendIn(file: string, query: string) {
  const { token, variables } = tabs[file]!;
  await caughtUp(ready);
  const response = await fetch(`${ready.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify({ query, variables }),
  });
  return JSON.parse(await response.text());
}

const readFigures = () => sendIn('03-results.graphql', readmeQuery!);

beforeAll(async () => {
  ({ ready, startPage } = await startOwnDemo({}, SpawnedServer.start));
  link = decodeHTML(/href="([^"]*)">GraphiQL/.exec(startPage)![1]!);
  tabs = JSON.parse(new URLSearchParams(new URL(link).hash).get('tabs')!);
  // The README's steps come before all tests, since those change the figures.
  await sendIn('01-record.graphql', readmeMutation);
  await sendIn('02-approve.graphql', operations.find(({ name }) => name === 'Approve')!.query);
  firstFigures = await readFigures();
});

it('The README’s steps give the figures that it shows, although a visitor signed in while the stories played', () => {
  expect(firstFigures).toEqual(JSON.parse(readmeAnswer!));
});

it('Every operation of every job runs with the token and variables of its tab', async () => {
  expect(Object.keys(tabs).sort()).toEqual(readJobs().map(({ file }) => file));
  for (const { file, name, query } of operations)
    await step(name, async () => {
      const { data, errors, extensions } = await sendIn(file, query);
      expect({ errors, withheld: extensions?.withheld }).toEqual({});
      for (const [field, answer] of Object.entries<{ userErrors?: object[]; nodes?: object[] }>(data)) {
        expect(answer.userErrors ?? []).toEqual([]);
        // The member books in a later tab.
        if (field !== 'myBookings') expect(answer.nodes).not.toEqual([]);
      }
      await expectSameAnswerCompiled((document) => sendIn(file, document), query);
    });
});

it('The typed client records a purchase once and prints the three figures, and a loss or a wrong type stops it', async () => {
  const client = copyTypedClient(startPage);
  const before = (await readFigures()).data.results.total;
  const { stdout } = await client.run('npm start');
  const { saved, participants, kept } = (await readFigures()).data.results.total;
  expect(saved.amount - before.saved.amount).toBeCloseTo(1000);
  expect(stdout.trim().split('\n').slice(-3)).toEqual([
    `Saved: ${saved.amount} ETB`,
    `Took part: ${participants.k} of ${participants.n} members`,
    `Kept: ${kept.k} of ${kept.n} commitments`,
  ]);

  const runAgain = () => client.run('node_modules/.bin/tsx --env-file=.env main.ts');
  expect((await runAgain()).stdout).toContain(`Saved: ${saved.amount} ETB`);

  client.edit('B-1042', 'B-1043');
  client.edit("amount: '3000'", "amount: '30000'");
  await expect(runAgain()).rejects.toMatchObject({
    stderr: expect.stringContaining('It may repeat "Bottles".\nIt cost more than buying alone.'),
  });

  client.edit("amount: '30000'", 'amount: 3000');
  await expect(client.run('node_modules/.bin/tsc')).rejects.toMatchObject({
    stdout: expect.stringContaining("Type 'number' is not assignable to type 'string'"),
  });
});

describeInBrowser('GraphiQL', () => {
  const openLaptop = async () => newPhone(await browser(), { viewport: { width: 1400, height: 900 } });

  /** Runs the first operation of a tab, which is named after it. Returns what the page sent. */
  async function runTab(page: Page, name: string) {
    await page.locator('.graphiql-query-editor .view-line').first().waitFor();
    await page.getByRole('button', { name, exact: true }).click();
    const sent = page.waitForRequest((request) => request.postDataJSON()?.operationName === name);
    if (name === 'Approve') {
      await page.locator('.graphiql-execute-button[aria-haspopup]').click();
      await page.getByRole('menuitem', { name }).click();
    } else await page.locator('.graphiql-execute-button:not([aria-haspopup])').click();
    const request = await sent;
    const token = request.headers()['authorization']?.replace('Bearer ', '');
    return { token, variables: request.postDataJSON().variables };
  }

  it('sends each tab’s token and variables, forgets those of an earlier demo, and keeps no token for good', async () => {
    const page = await openLaptop();
    await page.goto(link.replaceAll(tabs['02-approve.graphql']!.token, 'earlier'));
    expect(await runTab(page, 'Approve')).toMatchObject({ token: 'earlier' });
    await page.route(ready.startPage, (route) => route.fulfill({ body: startPage, contentType: 'text/html' }));
    await page.goto(ready.startPage);
    await page.getByRole('link', { name: 'GraphiQL', exact: true }).click();
    expect(await runTab(page, 'Record')).toEqual(tabs['01-record.graphql']);
    expect(await runTab(page, 'Approve')).toEqual(tabs['02-approve.graphql']);
    expect(await page.evaluate('JSON.stringify(localStorage)')).not.toContain('Bearer');
  });

  it('has the same tabs without the demo’s link, with one token and empty variables', async () => {
    const page = await openLaptop();
    await page.goto(`${ready.url}/graphiql#token=mine`);
    expect(await runTab(page, 'Approve')).toEqual({ token: 'mine', variables: { key: null, proposalId: null } });
    expect(await page.locator('.graphiql-tab').count()).toBe(readJobs().length);
  });

  it('keeps answers wide enough to read on a phone, which can scroll to them', async () => {
    const page = await newPhone(await browser(), { viewport: { width: 360, height: 640 }, isMobile: false });
    await page.goto(link);
    const answer = await page.locator('.graphiql-response').boundingBox();
    expect(answer!.width).toBeGreaterThan(300);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeGreaterThan(answer!.x + answer!.width);
  });
});
