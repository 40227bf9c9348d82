// Moves an association as the manual says: it takes the lists from the archive, and imports them on the pages.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sortBy } from 'es-toolkit';
import { unpackWithPassphrase } from '@jointly/backup';
import { caughtUp } from '../../support/harness/caught-up';
import { verdict, type Client } from '../../support/harness/client';
import { freshDirectory, type SpawnedServer } from '../../support/harness/spawned-server';
import type { Village } from '../../support/scenes/village';
import { confirmColumns, paper, type Page } from '../driver';

/** Downloads the archive as the person with this login, and returns its lists by their names. */
export async function takeLists(server: SpawnedServer, association: string, login: string, reader: Client) {
  const { passphrase } = (await reader.ask('{ archive { passphrase } }')).archive;
  const headers = { authorization: `Bearer ${await server.token(login)}`, 'jointly-association': association };
  const response = await fetch(`${server.url}/association-archive`, { headers });
  expect(response.status).toBe(200);
  const file = join(freshDirectory(), 'archive');
  writeFileSync(file, Buffer.from(await response.arrayBuffer()));
  await unpackWithPassphrase(file, passphrase, `${file}-files`);
  const folder = join(`${file}-files`, 'lists');
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/**
 * Previews a file, answers nothing but the columns, and imports it. Returns the refusals.
 * @param fill completes the first form or the preview
 */
export async function importList(page: Page, url: string, text: string, fill?: (isPreview: boolean) => unknown) {
  await page.goto(url);
  await fill?.(false);
  await page
    .locator('[name=file]')
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await page.getByRole('button', { name: 'Preview' }).click();
  await confirmColumns(page);
  await fill?.(true);
  const shown = await page.getByRole('main').innerText();
  expect(shown).not.toMatch(/Open questions|rows? to correct/);
  for (const file of await page.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  await page.locator('.pinned button').click();
  return page.getByRole('alert').allTextContents();
}

export async function approveAll(server: SpawnedServer, { by: { treasurer } }: Village): Promise<void> {
  await caughtUp(server);
  await treasurer.does('decide', verdict(await treasurer.ask('{ proposals(first: 50) { id } }')));
  await caughtUp(server);
}

type Amount = { readonly amount: string };

const toMinor = ({ amount }: Amount = { amount: '0' }): number => Number(amount.replace('.', ''));

/** Lists what members owe each other, whether they have confirmed it or not. */
export async function readDebts(officer: Client): Promise<string[]> {
  const { recordedActions } = await officer.ask(`{ recordedActions(first: 20) { nodes {
    memberDebts { debtor { name } creditor { name } open { amount } unconfirmed { amount } } } } }`);
  type Debt = Record<'debtor' | 'creditor', { name: string }> & Record<'open' | 'unconfirmed', Amount>;
  const debts = (recordedActions.nodes as { memberDebts: Debt[] }[]).flatMap(({ memberDebts }) => memberDebts);
  const texts = debts.flatMap(({ debtor, creditor, open, unconfirmed }) => {
    const minor = toMinor(open) + toMinor(unconfirmed);
    return minor > 0 ? `${debtor.name} owes ${creditor.name} ${minor}` : [];
  });
  return texts.sort();
}

/** Lists each enterprise that is a member or has figures, with its balance and its savings in these years. */
export async function readFigures(officer: Client, years: readonly number[]) {
  const { enterprises, trialBalance } = await officer.ask(`{ trialBalance { account balance { amount } }
    enterprises(first: 100) { nodes { id name village membership cluster { name } } } }`);
  const savings = new Map<string, Record<number, number>>();
  for (const year of years) {
    const { results } = await officer.ask(`{ results(periodStartsAt: "${year}-01-01", periodEndsAt: "${year}-12-31") {
      byMember { enterprise { id } membersSaved { amount } softSaved { amount } } } }`);
    for (const { enterprise, membersSaved, softSaved } of results.byMember) {
      const saved = toMinor(membersSaved) + toMinor(softSaved);
      if (saved) savings.set(enterprise.id, { ...savings.get(enterprise.id), [year]: saved });
    }
  }
  const accounts = trialBalance as { account: string; balance: Amount }[];
  const balanceOf = (id: string) => toMinor(accounts.find(({ account }) => account === `party:${id}`)?.balance);
  const nodes = enterprises.nodes as { id: string; name: string | null; membership: string }[];
  const figures = nodes
    .map(({ id, ...entry }) => ({
      ...entry,
      name: entry.name ?? 'Erased member',
      owes: balanceOf(id),
      saved: savings.get(id),
    }))
    .filter(({ membership, owes, saved }) => membership === 'MEMBER' || owes || saved);
  return sortBy(figures, [(member) => JSON.stringify(member)]);
}
