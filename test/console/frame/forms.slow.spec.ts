import { randomUUID } from 'node:crypto';
import { Client } from '../../support/harness/client';
import { crawl, type Crawled } from '../../support/harness/crawl';
import { signedIn, type Browsing } from '../../support/harness/sign-in';
import { afterTest, step } from '../../support/harness/story';
import { giveRole, type Village } from '../../support/scenes/village';
import { releasedServer } from '../../released/release';
import {
  formsOn,
  oneDownloadOfEachKind,
  onePageOfEachKind,
  outlineOfForms,
  withoutNumbers,
  type Form,
} from './found-forms';

/** The console reads these in the same way for every mutation. */
const generalFields = new Set(['do', 'idempotencyKey', 'then', 'notice.done']);

test('On the data of an earlier release, every page opens and every form is answered without a server error', async () => {
  const { server } = await releasedServer('f4bd5063');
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

  await step('The pages and forms that people reach', async () => {
    const people = [
      ...['coordinator', 'treasurer', 'member-1', 'member-11'].map((who) => ['reop', who]),
      ...['atuntaqui', 'bosawas'].flatMap((place) =>
        ['coordinator', 'member-1'].map((who) => [place, `${place}-${who}`]),
      ),
      ['medina', 'medina-treasurer'],
    ] as [string, string][];
    const forms = new Map<string, Form & { readonly open: Browsing }>();

    await step('never answer 403 or a server error', async () => {
      const failed: string[] = [];
      const choices = new Map(['coordinator', 'treasurer', 'member-1'].map((role) => [role, onePageOfEachKind()]));
      const isNewDownload = oneDownloadOfEachKind();
      const byOutline = new Map<string, { page: Crawled; open: Browsing }>();
      for (const [association, who] of people) {
        const open = await signedIn(server, await Client.of(server, who, association));
        const choice = choices.get(who.replace(`${association}-`, '')) ?? onePageOfEachKind();
        for (const page of await crawl(open, [`/${association}`], (path) => choice(path) || isNewDownload(path))) {
          if (page.isPage) byOutline.set(outlineOfForms(page), { page, open });
          if (page.status === 403 || page.status >= 500) failed.push(`${page.status} ${who} ${page.path}`);
        }
      }
      for (const { page, open } of byOutline.values())
        for (const form of formsOn(page)) forms.set(form.kind, { ...form, open });
      expect(failed).toEqual([]);
      expect(forms.size).toBeGreaterThan(50);
    });

    await step('answer without a fault of the server if any one field is missing', async () => {
      // A form that is taken can end the session or the rights with which the others are sent.
      const isLast = ({ kind }: Form): number =>
        Number(/^(signOut|revokeRole|endMandate|endMember|reportLost)/.test(kind));
      const failed: string[] = [];
      const tried = new Set<string>();
      for (const { kind, path, fields, open } of [...forms.values()].sort((a, b) => isLast(a) - isLast(b)))
        for (const missing of new Set(fields.map(([name]) => withoutNumbers(name)))) {
          // Forms of one mutation share most of their fields.
          const attempt = generalFields.has(missing) ? missing : `${kind.split(' ')[0]} ${missing}`;
          if (tried.has(attempt)) continue;
          tried.add(attempt);
          const body = new FormData();
          for (const [name, value] of fields)
            if (withoutNumbers(name) !== missing) body.append(name, name === 'idempotencyKey' ? randomUUID() : value);
          const answer = await open(path, body);
          await answer.arrayBuffer();
          if (answer.status >= 500) failed.push(`${kind.split(' ')[0]} at ${path} without ${missing}`);
        }
      expect(failed).toEqual([]);
    });
  });
});
