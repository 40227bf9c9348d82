// Compares the forms that each role sees with the table of permissions, which comes from really sending each mutation.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { chunk, difference, uniqBy } from 'es-toolkit';
import { findField, mutationsWithForm } from '../../../apps/console/src/api/mutations';
import { onePageOfEachKind } from '../../console/frame/found-forms';
import { Client, proposals, verdict } from '../../support/harness/client';
import { crawl, type Crawled } from '../../support/harness/crawl';
import { signedIn } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { evidence } from '../../support/scenes/village';
import { castFor } from './cast';
import { roles } from './requests';
import type { Named } from './samples';

const [heads = [], ...rows] = readFileSync(resolve(__dirname, '../../../docs/reference/permissions.md'), 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('|'))
  .map((line) => line.split('|').map((cell) => cell.replaceAll('`', '').trim()));

function listPermitted(role: string) {
  const column = heads.indexOf(role.toLowerCase().replace('_', ' '));
  const ticked = mutationsWithForm.filter((name) => rows.some((row) => row[1] === name && row[column] === '✓'));
  // The table tries these without a bill, so it has no tick for them.
  return role === 'delegate' ? [...ticked, 'reportPayment' as const, 'withdrawPaymentNotice' as const] : ticked;
}

/** The table tries these for another person, or with a token, which can add no device. */
const ownAffairs = [
  'addDevice',
  'sendTestPush',
  'subscribeToPush',
  'unsubscribeFromPush',
  'signOutEverywhere',
  'revokeRole',
  'eraseEntry',
];

/** The upload of a list names no mutation until its preview. */
const uploads: Record<string, string> = {
  '/village/members/import': 'registerEnterprises',
  '/village/money/opening': 'proposeOpeningList',
  '/village/recorded/import': 'importPastActions',
  '/village/rounds/import': 'importPriceListFile',
};

function listForms({ path, text }: Crawled): string[] {
  const mutations = [...text.matchAll(/name="do" value="(\w+)"/g)].map(([, mutation]) => mutation!);
  return text.includes('name="file"') ? [...mutations, uploads[path.split('?')[0]!] ?? 'enterPayments'] : mutations;
}

const saysWhoCan = ({ text }: Crawled): boolean =>
  /Ask somebody with the role|has to be done by|no valid mandate/.test(text);
const linksIn = ({ text }: Crawled) => [...text.matchAll(/<a [^>]*?href="([^"#]*)/g)].map(([, href]) => href!);

/** Lists the role's mutations whose forms would be hidden, with or without their ids. */
async function listWronglyRefused(role: string, client: Client, named: Named): Promise<string[]> {
  // The table's consortium has been called off, so that this mutation is refused before the office is checked.
  const drafts = difference(listPermitted(role), ['makeOfficerDecision'] as const).flatMap((mutation) => {
    const fields = Object.keys(named).filter((field) => findField(mutation, field) && !mutation.endsWith('LostPhone'));
    // A mutation for a record's payer has a record of its own in the table, and here.
    const idOf = (field: string) => (field === 'recordId' && named[mutation]) || named[field];
    return [[], fields.map((field) => ({ field, id: idOf(field) }))].map((ids) => ({ mutation, ids }));
  });
  const question = 'query ($drafts: [DraftInput!]) { outlooks(drafts: $drafts) { refusal { code } } }';
  const refused: string[] = [];
  for (const part of chunk(drafts, 100)) {
    const { outlooks } = await client.ask(question, { drafts: part });
    refused.push(...part.filter((_, index) => outlooks[index].refusal).map(({ mutation }) => `${role}: ${mutation}`));
  }
  return refused;
}

test('Every role sees only the forms that it can send, also at addresses to which it has no link', async () => {
  const server = await SpawnedServer.here(freshDirectory(), { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { by, named, village } = await castFor(server, roles);
  const people = Object.entries(by).filter(([role]) => role !== 'operator');
  const pages: Crawled[] = [];
  const isNewToOfficers = onePageOfEachKind();
  for (const role of ['COORDINATOR', 'TREASURER', 'delegate']) {
    const isNew = role === 'delegate' ? onePageOfEachKind() : isNewToOfficers;
    const isChosen = (path: string) => !/^\/\w+\/(results|benefits|why|print|search|audit\/)/.test(path) && isNew(path);
    pages.push(...(await crawl(await signedIn(server, by[role]!), ['/village'], isChosen)));
  }
  // Few roles open every entry of the menus, which would take long for all.
  const pathsWithEntries = uniqBy(pages, (page) => listForms(page).join()).map(({ path }) => path);
  const pathsOfPages = pathsWithEntries.filter((path) => !path.includes('form='));

  async function listShown(role: string, client: Client) {
    const paths = ['delegate', 'TREASURER', 'CDA'].includes(role) ? pathsWithEntries : pathsOfPages;
    const shown = await crawl(await signedIn(server, client), paths, () => false);
    expect(shown.filter(({ status }) => status >= 500).map(({ path }) => path)).toEqual([]);
    const links = shown.filter((page) => !saysWhoCan(page)).flatMap(linksIn);
    const linkedDeadEnds = shown.filter((page) => saysWhoCan(page) && links.includes(page.path));
    expect(linkedDeadEnds.map(({ path }) => `${role}: ${path}`)).toEqual([]);
    return shown.flatMap((page) => difference(listForms(page), ownAffairs).map((form) => ({ form, path: page.path })));
  }

  await step('each role has all its forms, and no others', async () => {
    const faults: string[] = [];
    for (const [role, client] of people) {
      const permitted: string[] = listPermitted(role);
      const others = (await listShown(role, client)).filter(({ form }) => !permitted.includes(form));
      faults.push(...others.map(({ form, path }) => `${role} sees ${form} at ${path}`));
      faults.push(...(await listWronglyRefused(role, client, named)));
    }
    expect(faults).toEqual([]);
  });

  await step('a page that is only such a form says who can send it', async () => {
    const open = await signedIn(server, by['delegate']!);
    expect(await (await open('/village/purchases/new')).text()).toContain('Ask somebody with the role coordinator.');
  });

  await step('a delegate who may only vote can’t order, book or promise', async () => {
    const { coordinator, treasurer } = village.by;
    const person = { name: 'Voter', login: { subject: 'voter' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    const mandate = { enterpriseId: named['enterpriseId'], personId, scopes: ['VOTE'], evidence };
    const appointed = await coordinator.does('appointDelegate', mandate, proposals);
    await treasurer.does('decide', verdict(appointed, 'FOR', undefined, person.login));
    const forms = (await listShown('voter', await Client.of(server, 'voter', 'village'))).map(({ form }) => form);
    expect([...new Set(forms)].toSorted()).toEqual(['changeOwnContacts', 'issuePaymentRecord', 'setBuyerDetails']);
  });
});
