// Finds the pages of the data of release 0.2, which has no order rounds, past actions or dues.
import { memoize } from 'es-toolkit';
import { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind, type Choice } from '../../support/harness/crawl';
import { signedIn } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { oneDownloadOfEachKind, onePageOfEachKind, withoutFirm, type OpenedPage } from './found-forms';

const people = {
  reop: ['coordinator', 'treasurer', 'member-1', 'member-11'],
  atuntaqui: ['coordinator', 'member-1'],
  bosawas: ['coordinator', 'member-1'],
  medina: ['treasurer'],
};

/** Chooses one page of each kind, and the form behind each entry of its menus. */
function onePageOfEachForm(): Choice {
  const isNew = firstOfEachKind((path) => path.replace(/^\/\w+|_[\w%.:-]+|\/\d+|(?<!form)=[^&]*/g, ''));
  return (path) => !/\b(download|sort|page)=|\/(audit|results)/.test(path) && isNew(path);
}

/** Makes two selections of pages. A page that is in both is opened once. */
export async function crawlOldData(server: SpawnedServer) {
  const pages: OpenedPage[] = [];
  const pagesWithMenuForms: OpenedPage[] = [];
  const pageChoices = new Map(people.reop.map((role) => [role, onePageOfEachKind()]));
  const formChoices = new Map(['coordinator', 'member-1'].map((role) => [role, onePageOfEachForm()]));
  const isNewDownload = oneDownloadOfEachKind();
  for (const [association, roles] of Object.entries(people))
    for (const role of roles) {
      const login = association === 'reop' ? role : `${association}-${role}`;
      const open = await signedIn(server, await Client.of(server, login, association));
      const simplify = (path: string) => (role.startsWith('member') ? withoutFirm(path) : path);
      const isNewPage = memoize((path: string) => pageChoices.get(role)!(simplify(path)) || isNewDownload(path));
      const isNewForm = memoize((path: string) => formChoices.get(role)?.(simplify(path)) ?? false);
      const isChosen: Choice = (path) => [isNewPage(path), isNewForm(path)].includes(true);
      for (const page of await crawl(open, [`/${association}`], isChosen)) {
        if (isNewPage(page.path) || !page.linkedFrom) pages.push({ ...page, open });
        if (isNewForm(page.path) || !page.linkedFrom) pagesWithMenuForms.push({ ...page, open });
      }
    }
  return { pages, pagesWithMenuForms };
}
