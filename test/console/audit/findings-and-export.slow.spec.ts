import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page as BrowserPage } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, found, giveRole, kg, opening, type Village } from '../../support/scenes/village';
import { browser, download, flawsOf, hasBrowser, withScript } from '../browser/browser';
import { newPhone } from '../browser/chromium';
import { send, signIn, type Page } from '../driver';
import { axeFaultsOf } from '../browser/faults';
import { removeNewerFeatures } from '../browser/newer-features';

let server: SpawnedServer;
let village: Village;
let full: Client;
let limited: Client;
let pages: Record<'auditor' | 'limited' | 'coordinator' | 'approver' | 'verifier', Page>;
let ids: string[];

const paperOf = (name: string) => `%PDF-1.7 ${name}`;
const evidenceOf = (name: string) => ({
  uri: 'file:paper.pdf',
  sha256: createHash('sha256').update(paperOf(name)).digest('hex'),
});

/** A purchase of 1,000 kg whose baseline waits for the verifier. */
async function declared(title: string, price: number) {
  const { by, members } = village;
  const { purchaseId } = await by.coordinator.does('openBulkPurchase', { ...opening(village), title }, 'purchaseId');
  await by.coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: members.map((member) => member.enterpriseId),
  });
  for (const { by: own, enterpriseId } of members)
    await own.does('registerDemand', { purchaseId, termsVersion: 1, quantity: kg(500), enterpriseId });
  await by.coordinator.does('closeDemand', { purchaseId });
  const alone = {
    basis: 'STANDALONE',
    source: 'List',
    quotedAt: '2026-01-04T00:00:00Z',
    evidence: evidenceOf(`list ${title}`),
  };
  const schedule = [{ from: '0', unitPrice: birr(price) }];
  return {
    purchaseId,
    title,
    baseline: await by.coordinator.does('declareBaseline', { purchaseId, schedule, ...alone }, proposals),
  };
}

/** Proposes the award for 99,000. */
async function proposed({ purchaseId, title, baseline }: Awaited<ReturnType<typeof declared>>) {
  const { by, supplierId } = village;
  await by.verifier.does('decide', verdict(baseline));
  const prices = { tiers: [{ from: '0', unitPrice: birr(99) }], charges: [], expiresAt: '2026-03-01T00:00:00Z' };
  const { offerId } = await by.coordinator.does(
    'recordOffer',
    { purchaseId, supplierId, ...prices, evidence: evidenceOf(`offer ${title}`) },
    'offerId',
  );
  return by.coordinator.does('awardDirectly', { offerId }, proposals);
}

async function textAt(page: Page, path: string): Promise<string> {
  await caughtUp(server);
  await page.goto(`${server.url}/village/${path}`);
  return (await page.locator('main').innerText()).replaceAll('\u00a0', ' ');
}

const exportFor = async (subject: string) =>
  fetch(`${server.url}/log-export`, {
    headers: { authorization: `Bearer ${await server.token(subject)}`, 'jointly-association': 'village' },
  });

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 2);
  const { coordinator, approver, verifier } = village.by;
  await coordinator.does('changeRules', { sealedBidsAbove: birr(100_000) });
  const first = await declared('Seed one', 110);
  await approver.does('decide', verdict(await proposed(first)));
  ids = [first.purchaseId];
  const transfer = { amount: birr(5_000), from: 'RESERVE', to: 'BANK', reason: 'Opening balance' };
  await village.by.cashier.does(
    'decide',
    verdict(await village.by.treasurer.does('enterTransfer', transfer, proposals)),
  );
  const permit = (scope: object) => ({
    role: 'AUDITOR',
    scope: { purpose: 'Grant', ...scope },
    end: '2026-03-01T00:00:00Z',
  });
  full = await giveRole(server, village, 'selam@donor', permit({}));
  limited = await giveRole(server, village, 'dawit@bank', permit({ actions: ids }));
  // The first page loads the console. On a busy machine, the requests behind it would be refused.
  await fetch(`${server.url}/enter`);
  const all = await signIn(server, village, [full, limited, coordinator, approver, verifier]);
  pages = { auditor: all[0], limited: all[1], coordinator: all[2], approver: all[3], verifier: all[4] };
});
afterAll(() => server?.discard());

test('Three purchases of 99,000 under a limit of 100,000 give warnings and findings, and their export can be verified', async () => {
  await step('warn the verifier and the approver before they decide', async () => {
    for (const [title, total] of [
      ['Seed two', '198,000'],
      ['Seed three', '297,000'],
    ] as const) {
      const purchase = await declared(title, 330);
      const path = `purchases/${purchase.purchaseId}`;
      expect(await textAt(pages.verifier, path)).toContain(`The baseline of “${title}” is 330.00 ETB`);
      const award = await proposed(purchase);
      expect(await textAt(pages.approver, path)).toContain(`within three weeks add up to ${total}.00 ETB`);
      await village.by.approver.does('decide', verdict(award));
      ids.push(purchase.purchaseId);
    }
  });

  await step('are found by the auditor, with the rule, an innocent explanation and the three awards', async () => {
    expect(await textAt(pages.auditor, 'audit/findings')).toContain('Only Seed Union made an offer for 3 purchases');
    await pages.auditor.getByRole('link', { name: '3 orders of “Niger seed”' }).click();
    const text = await pages.auditor.locator('main').innerText();
    for (const part of ['3 orders of “Niger seed”', 'within 21 days', 'It may be fine.']) expect(text).toContain(part);
    expect(await pages.auditor.getByRole('link', { name: /99,000\.00/ }).count()).toBe(3);
    expect(await pages.auditor.getByRole('button', { name: 'Add note' }).count()).toBe(0);
    expect(await flawsOf(pages.auditor)).toEqual([]);
  });

  await step('get a note from the coordinator, which the report prints with totals and checkpoint', async () => {
    await pages.coordinator.goto(pages.auditor.url());
    await send(pages.coordinator, 'Add note', { 'Your explanation': 'The <b>store</b> holds one load.' });
    const report = await textAt(pages.auditor, 'audit/report');
    expect(report).toMatch(
      /Scope[^]*selam@donor[^]*match their hashes[^]*Reserves\s+5,000.00 ETB[^]*The <b>store<\/b> holds one load\.[^]*Almaz[^]*\d+ \S{32}/,
    );
    expect(await flawsOf(pages.auditor)).toEqual([]);
  });

  await step('show an auditor of one purchase only the findings within it', async () => {
    for (const path of ['audit/findings', 'audit/report']) {
      const text = await textAt(pages.limited, path);
      expect(text).toContain('Only Seed Union made an offer for “Seed one”');
      expect(text).not.toMatch(/Seed two|Seed three|297,000/);
    }
    const { id } = (await full.ask('{ findings { groups { findings { id } } } }')).findings.groups[0].findings[0];
    expect((await limited.ask(`{ finding(id: "${id}") { rule } }`)).finding).toBeNull();
  });

  await step('are hidden from members, and a note is refused from an auditor or on an unknown finding', async () => {
    const member = village.members[0]!;
    const { body } = await member.by.send('{ findings { count } logCheck { size } }');
    expect(body.data).toEqual({ findings: null, logCheck: null });
    for (const subject of [member.login.subject, 'coordinator@village'])
      expect((await exportFor(subject)).status).toBe(403);
    const note = { findingId: 'finding_none', note: 'Fine.' };
    expect(await full.isRefused('answerFinding', note)).toBe('NOT_PERMITTED');
    expect(await village.by.treasurer.isRefused('answerFinding', note)).toBe('NOT_FOUND');
  });

  await step(
    'an export under a limited permit hides other purchases and names, and each access is logged',
    async () => {
      const lines = (await (await exportFor('dawit@bank')).text())
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line));
      const typesIn = (id: string) =>
        new Set(lines.filter(({ subject }) => subject?.endsWith(id)).map(({ type }) => type));
      expect(typesIn(ids[0]!)).toContain('AwardApproved');
      expect([...typesIn(ids[1]!)]).toEqual(['jointly.hidden']);
      expect(lines.filter(({ type }) => /^jointly\.(opened|shown)/.test(type))).toEqual([]);
      const views = lines.filter(({ type }) => type === 'LogInspected').map(({ data }) => data[1].data.view);
      expect(views).toEqual(expect.arrayContaining(['FINDINGS', 'REPORT', 'EXPORT']));
    },
  );

  if (!hasBrowser('the offline verifier')) return;
  await step('The offline verifier', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'verifier-'));
    const saved = ({ name, text }: { name: string; text: string }): string => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const changed = (change: (log: string) => string) =>
      saved({ name: 'changed.ndjson', text: change(readFileSync(files.log, 'utf8')) });

    const asInOldestBrowsers = ({ name, text }: { name: string; text: string }) => ({
      name,
      text: text
        .replace('worker-src blob:;', '')
        .replace(/<script id="worker".*?>/, `$&"use strict";${removeNewerFeatures}`),
    });

    /** Opens the file without a connection, and returns its result. */
    async function verify(log: string, kept = [files.checkpoint, files.key], papers: string[] = [], locale = 'en') {
      const page = await newPhone(await browser(), { offline: true, locale });
      await page.goto(pathToFileURL(files.verifier).href);
      for (const [id, chosen] of Object.entries({ log, kept, papers }))
        await page.locator(`#${id}`).setInputFiles(chosen);
      await page.locator('button').click();
      await page.locator('#result h2').waitFor();
      return { page, text: await page.locator('#result').innerText() };
    }
    const build = "(await import('./scripts/verifier.mjs')).buildVerifier('dist/apps/verifier/jointly-verifier.html')";
    execFileSync(process.execPath, ['--input-type=module', '-e', build]);
    await textAt(pages.auditor, 'audit/export');
    const page = (await withScript(pages.auditor)) as BrowserPage;
    const save = async (name: string) => saved(await download(page, name));
    const log = await save('Download the log');
    await page.getByText('The log is in your downloads.').waitFor();
    const files: Record<'checkpoint' | 'key' | 'log' | 'verifier', string> = {
      log,
      checkpoint: await save('Save the checkpoint'),
      key: await save('Save the key'),
      verifier: saved(asInOldestBrowsers(await download(page, 'Download the verifier'))),
    };

    await step('accepts a true export, and says what it checked and what it did not', async () => {
      const { page, text } = await verify(files.log, undefined, [
        saved({ name: 'offer.pdf', text: paperOf('offer Seed one') }),
      ]);
      expect(text).toMatch(/^6 papers are missing\. No fault was found in the rest\n[^]*The paper of entry \d+/);
      expect(text).toMatch(
        /signed the log[^]*match your checkpoint[^]*totals that the server showed[^]*1 paper is exactly/,
      );
      expect(text).toMatch(/What was not checked[^]*told the truth/);
      expect(await page.locator('main').innerText()).toContain('A verifier from the audited server proves less');
      expect(await axeFaultsOf(page, {})).toEqual([]);
    });

    await step('refuses an export with a changed price, and names the entry', async () => {
      const { text } = await verify(changed((log) => log.replace('"amount":"330"', '"amount":"110"')));
      expect(text).toMatch(/^Refused[^]*Entry \d+ of village was changed after it was recorded/);
    });

    await step('refuses a changed signature, a checkpoint of another log, and a changed paper', async () => {
      const signature = /(— jointly\/\S+ \S{20})(\S)/g;
      const forged = changed((log) =>
        log.replace(signature, (_, start, letter) => start + (letter === 'A' ? 'B' : 'A')),
      );
      const kept = [files.key, saved({ name: 'other.txt', text: `12 ${'A'.repeat(32)}` })];
      const { text } = await verify(forged, kept, [saved({ name: 'offer.pdf', text: paperOf('another offer') })]);
      expect(text).toMatch(/^Refused[^]*not signed by the key[^]*not those of the checkpoint[^]*names “offer.pdf”/);
    });

    await step('accepts a limited export, and asks in French for a key and a checkpoint', async () => {
      const log = saved({ name: 'part.ndjson', text: await (await exportFor('dawit@bank')).text() });
      const { text } = await verify(log, [], [], 'fr-SN');
      expect(text).toMatch(/^Aucune anomalie, mais[^]*écritures masquées/);
    });

    await step('accepts an export from the command line, with its names', async () => {
      const to = join(folder, 'names.ndjson');
      execFileSync(
        process.execPath,
        ['dist/apps/cli/src/main.js', 'audit', 'export', 'village', '--names', '--to', to],
        {
          env: { JOINTLY_DATA_DIR: server.directory },
        },
      );
      expect((await verify(to)).text).toMatch(/^No fault was found\n/);
    });
  });
});
