// Finds the pages of the demo that have its forms.
import { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind, type Choice } from '../../support/harness/crawl';
import { signedIn } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { withoutFirm, type OpenedPage } from './found-forms';

/** Who opens the pages of which areas. An area is the part of a path after the association. */
const visits: readonly (readonly [association: string, role: string, areas: RegExp])[] = [
  ['medina', 'coordinator', /^(rounds|marks|consortia)/],
  ['medina', 'treasurer', /^rounds/],
  ['medina', 'inspector', /^marks/],
  ['medina', 'member-1', /^(rounds|marks|consortia)/],
  ['atuntaqui', 'coordinator', /^(equipment|campaigns|recorded|disputes)/],
  ['atuntaqui', 'treasurer', /^(equipment|campaigns|recorded)/],
  ['atuntaqui', 'member-1', /^(equipment|campaigns|recorded|splits)/],
  ['bosawas', 'coordinator', /^sales/],
  ['bosawas', 'member-1', /^sales/],
  ['joiners', 'member-1', /^(consortia|meetings|sales)/],
  ['weavers', 'agent', /^clusters/],
  ['weavers', 'agency', /^clusters/],
  ['weavers', 'member-1', /^clusters/],
  ['reop', 'coordinator', /^(?!money|invoices)/],
  ['reop', 'treasurer', /^(money|invoices|tasks|purchases)/],
  ['reop', 'verifier', /^(tasks|audit)/],
  ['reop', 'auditor', /^audit/],
  ['reop', 'member-1', /^(?!rounds|clusters)/],
  ['reop', 'member-50', /^purchases/],
];

const jointAction = /^\/\w+\/(purchase|round|sale|asset|campaign|recorded|consortium)_\w+$/;

/**
 * Each person opens one page of each kind, and the main page of every joint action, since their stages differ.
 * The form behind a menu's entry, or another view of a page, is opened by one officer and one member.
 */
function shapeOf(login: string, path: string): string {
  const { pathname, searchParams, search } = new URL(withoutFirm(path), 'http://console');
  const page = pathname.replace(/^\/\w+/, '');
  const kind = page.replace(/_[^/]+|\/\d+/g, '');
  if (!search) return `${login} ${jointAction.test(page) ? page : kind}`;
  // Both tabs of a new campaign have the same parameter, but each has its own mutation.
  if (kind === '/campaigns/new') return `${login} ${kind} ${searchParams.get('way')}`;
  const view = searchParams.get('form') ?? `${kind} ${searchParams.get('kind') ?? [...searchParams.keys()].at(-1)}`;
  return `${login.includes('member') ? 'member' : 'officer'} ${view}`;
}

/** Downloads, other orders of a list and reports have no further forms. test/demo opens them. */
const mayHaveForms: Choice = (path) =>
  !/\b(download|sort|page|paper)=|^\/\w+\/(results|benefits|why|print|search|audit\/(history|\w+_))/.test(path);

export async function crawlDemo(server: SpawnedServer): Promise<OpenedPage[]> {
  const pages: OpenedPage[] = [];
  const isNew = firstOfEachKind((shape) => shape);
  for (const [association, role, areas] of visits) {
    const login = association === 'reop' ? role : `${association}-${role}`;
    const open = await signedIn(server, await Client.of(server, login, association));
    const isChosen: Choice = (path) =>
      areas.test(path.slice(`/${association}/`.length)) && mayHaveForms(path) && isNew(shapeOf(login, path));
    for (const page of await crawl(open, [`/${association}`], isChosen)) pages.push({ ...page, open });
  }
  return pages;
}
