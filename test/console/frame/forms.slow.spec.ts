import { Client } from '../../support/harness/client';
import { crawl } from '../../support/harness/crawl';
import { signedIn, type Browsing } from '../../support/harness/sign-in';
import { afterTest, step } from '../../support/harness/story';
import { giveRole, type Village } from '../../support/scenes/village';
import { releasedServer } from '../../released/release';
import { oneFormOfEachKind, onePageOfEachKind } from './found-forms';
import { checkGuards } from './guard-faults';
import { eachField, eachIdAndTheRest, findFaultsOfMissingFields } from './missing-fields';
import { crawlOldData } from './old-pages';
import { isLongRun } from '../../support/harness/long-run';

test('On the data of release 0.2, the pages open, and their forms are guarded and give no server error', async () => {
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

  const { pages, pagesWithMenuForms } = await crawlOldData(server);

  await step('no page answers 403 or a server error', () => {
    const failed = pages.filter(({ status }) => status === 403 || status >= 500);
    expect(failed.map(({ status, path, linkedFrom }) => `${status} at ${path}, from ${linkedFrom}`)).toEqual([]);
  });

  await step('each form asks about a concurrent edit, or has a reason not to', async () => {
    const { faults, guarded } = await checkGuards(pagesWithMenuForms);
    expect(faults).toEqual([]);
    expect(guarded.size).toBeGreaterThan(20);
  });

  await step('each form is answered without a fault if fields are missing', async () => {
    const forms = await oneFormOfEachKind(pages);
    expect(forms.length).toBeGreaterThan(50);
    expect(await findFaultsOfMissingFields(forms, isLongRun ? eachField : eachIdAndTheRest)).toEqual([]);
  });
});
