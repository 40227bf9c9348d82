// What a developer does first. It changes the figures, so it has a copy of the demo of its own.
import { readFileSync } from 'node:fs';
import { decodeHTML } from 'entities';
import { partition, uniq } from 'es-toolkit';
import { print } from 'graphql';
import type { Page } from 'playwright-core';
import { readJobs } from '../../apps/api/src/core/http/jobs';
import { Listener } from '../api/live/listener';
import { browser, describeInBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
import { caughtUp } from '../support/harness/caught-up';
import { eventually } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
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

interface Tab {
  /** Absent if several people take turns in the tab. */
  readonly token?: string;
  readonly variables: Record<string, unknown>;
}

let ready: Ready;
let startPage: string;
let link: string;
let tabs: Record<string, Tab>;
let senders: Record<string, string>;
let firstFigures: unknown;

/** Sends a query with the token and the variables of a job's tab. */
async function sendIn(file: string, query: string, changes: Partial<Tab> = {}) {
  const [, operationName = ''] = /^\w+ (\w+)/.exec(query) ?? [];
  const token = changes.token ?? tabs[file]!.token ?? senders[operationName] ?? ready.tokens['reop']!['coordinator'];
  const variables = { ...tabs[file]!.variables, ...changes.variables };
  await caughtUp(ready);
  const response = await fetch(`${ready.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify({ query, variables }),
  });
  return JSON.parse(await response.text());
}

const findOperation = (wanted: string) => operations.find(({ name }) => name === wanted)!;

/** Runs an operation of a job. Returns its first field. */
async function run(name: string, changes?: Partial<Tab>) {
  const { file, query } = findOperation(name);
  const { data } = await sendIn(file, query, changes);
  const answer = data[Object.keys(data)[0]!];
  expect(answer.userErrors ?? []).toEqual([]);
  return answer;
}

function approve({ proposals: [{ id }] }: { proposals: [{ id: string }] }, office = 'treasurer') {
  return run('Approve', { token: ready.tokens['reop']![office]!, variables: { key: id, proposalId: id } });
}

/** Starts a subscription of a job, and waits for its first message. Returns a function that awaits a new value. */
async function watch(name: string, changes: Tab['variables'] = {}) {
  const { file, query } = findOperation(name);
  const { token, variables } = tabs[file]!;
  const listener = new Listener(ready.url, token!);
  afterTest(() => listener.close());
  await caughtUp(ready);
  const heard = listener.subscribe(query, { ...variables, ...changes });
  await heard.message();
  return (pattern: RegExp) => {
    expect(JSON.stringify(heard.messages[0])).not.toMatch(pattern);
    return heard.message((data) => pattern.test(JSON.stringify(data)));
  };
}

const readFigures = () => sendIn('03-results.graphql', readmeQuery!);

beforeAll(async () => {
  ({ ready, startPage } = await startOwnDemo({}, SpawnedServer.start));
  link = decodeHTML(/href="([^"]*)">GraphiQL/.exec(startPage)![1]!);
  const parameters = new URLSearchParams(new URL(link).hash);
  tabs = JSON.parse(parameters.get('tabs')!);
  senders = JSON.parse(parameters.get('senders')!);
  // The README's steps come before all tests, since those change the figures.
  await sendIn('01-record.graphql', readmeMutation);
  await run('Approve');
  firstFigures = await readFigures();
});

it('The README’s steps give the figures that it shows, although a visitor signed in while the stories played', () => {
  expect(firstFigures).toEqual(JSON.parse(readmeAnswer!));
});

it('The jobs record who paid, and the payer’s claims update live', async () => {
  const hear = await watch('WatchBalances');
  const record = await run('WhoPaid');
  await approve(record);
  await hear(/"Tape"},"unconfirmed":{"amount":"60.00"/);
  await run('Confirm', { variables: { key: 'confirm-tape', recordId: record.recordId } });
  await hear(/"net":{"amount":"30.00"/);
});

it('The jobs split a receipt until it is repaid, and both sides follow it live', async () => {
  const debtorHears = await watch('WatchShares');
  const split = await run('Split');
  const { recordId } = split;
  const payerHears = await watch('WatchSplit', { recordId });
  await approve(split);
  await debtorHears(/"confirmRecordedAction"[^}]*"Boxes"[^}]*},"unconfirmed":{"amount":"40.00"/);
  const { recordedAction } = await run('Confirm', { variables: { key: 'confirm-boxes', recordId } });
  expect(recordedAction.payTo).toBe('Cash, at my shop');
  const { memberDebts } = await payerHears(/"open":{"amount":"40.00"/);
  const [{ debtor, open: total }] = memberDebts;
  await run('Repaid', { variables: { markKey: 'repaid-boxes', recordId, debtorId: debtor.id, total } });
  await payerHears(/"repaid":{"amount":"40.00"/);
});

/** Repeating this changes nothing, since the keys stay the same. */
async function openSuggestion(): Promise<void> {
  await run('MeToo');
  await approve(await run('Open'), 'approver');
}

it('The jobs lead from a suggestion to the figures of an order', async () => {
  const hear = await watch('WatchSuggestions');
  await run('MeToo');
  await hear(/"answerCount":6,"myAnswer":{"quantity":"30"/);
  await openSuggestion();
  const [{ action, quantity, maximumLandedUnitPrice }] = await eventually(
    () => run('Opened'),
    ([opened]) => opened?.status === 'READY',
  );
  const order = { purchaseId: action.id, termsVersion: action.termsVersion, quantity, maximumLandedUnitPrice };
  expect(tabs['18-order.graphql']!.variables['input']).toMatchObject(order);
});

it('Every operation of every job runs with the token and variables of its tab', async () => {
  expect(uniq(operations.map(({ name }) => name))).toHaveLength(operations.length);
  expect(Object.keys(tabs).sort()).toEqual(readJobs().map(({ file }) => file));
  await openSuggestion();
  const [subscriptions, requests] = partition(operations, ({ query }) => query.startsWith('subscription'));
  for (const { name } of subscriptions) await watch(name);
  for (const { file, name, query } of requests)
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

  await step('The jobs in which people take turns have reached their ends', async () => {
    expect((await run('RegisterConsortium')).consortium.phase).toBe('REGISTERED');
    expect((await run('EndFair')).campaign.phase).toBe('SETTLING');
    expect(await run('Finished')).toMatchObject({ phase: 'CLOSED', results: { softSaved: { amount: '1500.00' } } });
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

  /** Runs an operation of a tab, which is named after its first one. Returns what the page sent. */
  async function runTab(page: Page, tab: string, name = tab) {
    await page.locator('.graphiql-query-editor .view-line').first().waitFor();
    await page.getByRole('button', { name: tab, exact: true }).click();
    const sent = page.waitForRequest((request) => request.postDataJSON()?.operationName === name);
    if (tab !== 'Record') {
      await page.locator('.graphiql-execute-button[aria-haspopup]').click();
      await page.getByRole('menuitem', { name }).click();
    } else await page.locator('.graphiql-execute-button:not([aria-haspopup])').click();
    const request = await sent;
    const token = request.headers()['authorization']?.replace('Bearer ', '');
    return { token, variables: request.postDataJSON().variables };
  }

  it('sends each tab’s token and variables, forgets those of an earlier demo, and keeps no token for good', async () => {
    const page = await openLaptop();
    await page.goto(link.replaceAll(tabs['02-approve.graphql']!.token!, 'earlier'));
    expect(await runTab(page, 'Approve')).toMatchObject({ token: 'earlier' });
    await page.route(ready.startPage, (route) => route.fulfill({ body: startPage, contentType: 'text/html' }));
    await page.goto(ready.startPage);
    await page.getByRole('link', { name: 'GraphiQL', exact: true }).click();
    expect(await runTab(page, 'Record')).toEqual(tabs['01-record.graphql']);
    expect(await runTab(page, 'Approve')).toEqual(tabs['02-approve.graphql']);
    expect(await page.evaluate('JSON.stringify(localStorage)')).not.toContain('Bearer');
  });

  it('sends each step with the token of its person, where people take turns', async () => {
    const page = await openLaptop();
    await page.goto(link);
    const { variables } = tabs['19-consortium.graphql']!;
    const token = ready.tokens['reop']!['coordinator'];
    // The tab before it has a token of its own, which must not stay.
    await runTab(page, 'Approve');
    expect(await runTab(page, 'ProposeConsortium')).toEqual({ token, variables });
    expect(await runTab(page, 'ProposeConsortium', 'FirstSigns')).toEqual({ token: senders['FirstSigns'], variables });
  });

  it('runs a subscription with the token of its tab', async () => {
    const page = await openLaptop();
    await page.goto(link);
    await page.locator('.graphiql-query-editor .view-line').first().waitFor();
    for (const [tab, name, field] of [
      ['Split', 'WatchSplit', 'jointActionChanged'],
      ['Confirm', 'WatchShares', 'myTasksChanged'],
    ] as const) {
      await page.getByRole('button', { name: tab, exact: true }).click();
      // GraphiQL stores the headers of the open tab with a delay.
      const { token } = tabs[findOperation(name).file]!;
      const readHeaders = () => page.evaluate<string>("sessionStorage.getItem('graphiql:headers')");
      await eventually(readHeaders, (headers) => headers.includes(token!));
      const sent = page.waitForEvent('websocket').then((socket) => socket.waitForEvent('framesent'));
      await page.locator('.graphiql-execute-button[aria-haspopup]').click();
      await page.getByRole('menuitem', { name }).click();
      expect((await sent).payload).toContain(token);
      await page.locator('.graphiql-response').getByText(field).waitFor();
    }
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
