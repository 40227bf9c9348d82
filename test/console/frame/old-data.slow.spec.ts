import { Client } from '../../support/harness/client';
import { crawl } from '../../support/harness/crawl';
import { signedIn, type Browsing } from '../../support/harness/sign-in';
import { afterTest, step } from '../../support/harness/story';
import { giveRole, type Village } from '../../support/scenes/village';
import { releasedServer } from '../../released/release';
import { listFailedPages, onePageOfEachKind, withoutFirm } from './found-forms';

test('On the data of release 0.2, the pages open, and show the accounts only to those who may see them', async () => {
  const { server } = await releasedServer('0.2.0');
  afterTest(() => server.discard());

  await step('A page for somebody who may not see the accounts', async () => {
    const appoint = async (subject: string, role: object): Promise<Browsing> => {
      const [coordinator, treasurer] = await Promise.all(
        ['coordinator', 'treasurer'].map((who) => Client.of(server, who, 'reop')),
      );
      const reop = { association: 'reop', by: { coordinator, treasurer } } as Village;
      return signedIn(server, await giveRole(server, reop, subject, role));
    };
    const permit = (scope: object) => ({
      role: 'AUDITOR',
      scope: { purpose: 'Grant', ...scope },
      end: '2027-01-01T00:00:00Z',
    });

    for (const [who, role] of [
      ['an auditor of one joint action', permit({ actions: ['purchase_none'] })],
      ['a mediator', { role: 'MEDIATOR' }],
    ] as const)
      await step(`answers 403 to ${who}, instead of an empty list or download`, async () => {
        const open = await appoint(who, role);
        for (const path of ['/reop/money', '/reop/money?download=csv', '/reop/people/suppliers']) {
          const page = await open(path);
          expect([page.status, await page.text()]).toEqual([
            403,
            expect.stringContaining('does not allow you to see this'),
          ]);
        }
        const pages = await crawl(open, ['/reop'], onePageOfEachKind());
        expect(pages[0]?.text).not.toContain('href="/reop/money"');
        expect(pages.filter(({ status }) => status >= 500).map(({ path }) => path)).toEqual([]);
      });

    await step('is not linked from the Money pages of an auditor of one year', async () => {
      const year = { start: '2025-12-31T21:00:00Z', end: '2026-12-31T21:00:00Z' };
      const open = await appoint('an auditor of one year', permit(year));
      const isNew = onePageOfEachKind();
      const pages = await crawl(open, ['/reop/money'], (path) => /^\/reop\/(money|invoices)/.test(path) && isNew(path));
      expect(pages.length).toBeGreaterThan(5);
      expect(pages.filter(({ status }) => status !== 200).map((page) => `${page.linkedFrom} ${page.path}`)).toEqual([]);
    });

    await step('shows the accounts to an auditor whose permit has no limits', async () => {
      const open = await appoint('an auditor of everything', permit({}));
      const home = await (await open('/reop')).text();
      expect(home).not.toContain('You see only what your audit permit covers');
      expect(home).toContain('href="/reop/money"');
      const toReceive = await open('/reop/money/receive');
      expect([toReceive.status, await toReceive.text()]).toEqual([200, expect.stringContaining('Outstanding')]);
    });
  });

  await step('no page of an officer or a member answers 403 or a server error', async () => {
    const isNewForOfficer = onePageOfEachKind();
    for (const [association, login, isNew] of [
      ['reop', 'coordinator', isNewForOfficer],
      ['atuntaqui', 'atuntaqui-coordinator', isNewForOfficer],
      ['bosawas', 'bosawas-coordinator', isNewForOfficer],
      ['reop', 'member-1', onePageOfEachKind()],
    ] as const) {
      const open = await signedIn(server, await Client.of(server, login, association));
      const pages = await crawl(open, [`/${association}`], (path) => isNew(withoutFirm(path)));
      expect(pages.length).toBeGreaterThan(10);
      expect(listFailedPages(pages)).toEqual([]);
    }
  });
});
