import { translatorFor } from '@jointly/languages';
import { destinations } from '../../../apps/console/src/pages/search/destinations';
import { isLongRun } from '../../support/harness/long-run';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { roles } from '../../security/permissions/requests';
import { paid, villageWithThingsToFind } from '../../support/scenes/things-to-find';
import { giveRole } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { noReference } from '../../../apps/console/src/parts/money/reference';
import { caughtUp } from '../../support/harness/caught-up';
import { verdict } from '../../support/harness/client';

const textOf = (page: Page) => page.getByRole('main').innerText();

async function find(page: Page, text: string): Promise<string> {
  await page.getByLabel('Find anything').last().fill(text);
  await page.getByRole('button', { name: 'Find', exact: true }).click();
  return textOf(page);
}

/** Opens each hit of a search, and returns those that lead to no page. */
async function findDeadEnds(page: Page, text: string): Promise<string[]> {
  await find(page, text);
  const results = page.url();
  const links = await page.getByRole('main').getByRole('listitem').getByRole('link').all();
  const addresses = await Promise.all(links.map(async (link) => new URL((await link.getAttribute('href'))!, results)));
  const deadEnds: string[] = [];
  for (const { href } of addresses) if ((await page.goto(href))?.status() !== 200) deadEnds.push(href);
  return deadEnds;
}

/** The pages and steps that are meant for a role. The long run also searches for those of all other roles. */
function listDestinationsFor(role: string) {
  const kindsOfUser = [role, `FULL_${role}`, 'ANYBODY'];
  return destinations.filter(({ users }) => isLongRun || users.some((user) => kindsOfUser.includes(user)));
}

/** Searches for pages and steps by their titles, and returns the hits that open no page or not their form. */
async function findDeadSteps(page: Page, role: string): Promise<string[]> {
  const open = (path: string) => (page as HttpPage).fetch(new URL(path, page.url()));
  const paths = new Set<string>();
  for (const { name } of listDestinationsFor(role)) {
    const text = translatorFor('en')(`search.to.${name}`);
    const html = await (await open(`/village/search?${new URLSearchParams({ text })}`)).text();
    for (const path of html.match(/(?<=class="title" href=")[^"]*/g) ?? []) paths.add(path.replaceAll('&amp;', '&'));
  }
  expect(paths).toContain('/village/devices');
  const deadEnds: string[] = [];
  for (const path of paths) {
    const answer = await open(path);
    if ((await answer.text()).includes('id="no-step"') || answer.status !== 200) deadEnds.push(path);
  }
  return deadEnds;
}

test('The search box leads each person to entries that they may open, and to no others', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { village, roundId } = await villageWithThingsToFind(server);
  const [treasurer, member] = await signIn(server, village, [village.by.treasurer, village.members[0]!.by]);

  await step('leads a treasurer from an amount to the payment of last year', async () => {
    expect(await find(treasurer, '9 360,00')).toMatch(/Payments 2[^]*ZZ9-Harvest[^]*QK7-Harvest.*2026/);
    expect(await treasurer.getByLabel('Find anything').last().inputValue()).toBe('9 360,00');
    await treasurer.getByRole('link', { name: 'Presser 0' }).click();
    expect(await textOf(treasurer)).toMatch(/Reference\s+QK7-Harvest/);
  });

  await step('leads a member to its receipt, and shows nothing of a competitor', async () => {
    expect(await find(member, '9,360')).not.toContain('Presser 1');
    await member.getByRole('link', { name: 'Presser 0' }).click();
    expect(await textOf(member)).toMatch(/Receipt[^]*QK7-Harvest/);
    expect(await find(member, 'ZZ9')).toContain('Nothing was found');
  });

  await step('shows the first hits of a group, and all behind a link', async () => {
    for (let number = 1; number <= 6; number++) await paid(village, 0, `${number}`, `Part ${number}`, '2027-01-25');
    expect(await find(treasurer, 'part')).not.toContain('Part 1');
    await treasurer.getByRole('link', { name: 'Show all 6' }).click();
    expect(await textOf(treasurer)).toMatch(/Part 1[^]*Waiting for approval/);
    await treasurer.getByRole('link', { name: 'All results' }).click();
    expect(await textOf(treasurer)).toContain('Show all 6');
  });

  await step('marks a withdrawn payment, and leaves out the reason', async () => {
    const entered = await paid(village, 0, '41', 'Slip W7', '2027-01-25');
    await village.by.treasurer.does('decide', verdict(entered, 'AGAINST', 'Typed twice'));
    await caughtUp(server);
    const results = await find(treasurer, 'w7');
    expect(results).toMatch(/Slip W7[^]*Withdrawn/);
    expect(results).not.toContain('Typed twice');
  });

  await step('shows no reference for a payment without one, in the hit, on its page or in the history', async () => {
    await paid(village, 0, '873', noReference, '2027-01-25');
    await caughtUp(server);
    expect(await find(treasurer, '873')).not.toContain(noReference);
    await treasurer.getByRole('link', { name: 'Presser 0' }).click();
    expect(await textOf(treasurer)).not.toMatch(/Reference\s+–/);
    await treasurer.goto(`${server.url}/village/audit/history`);
    expect(await textOf(treasurer)).toMatch(/entered.*873/);
    expect(await textOf(treasurer)).not.toContain(`“${noReference}”`);
  });

  await step('shows typed markup as text, and explains itself without a text', async () => {
    expect(await find(treasurer, '<b>x</b>')).toContain('Results for “<b>x</b>”');
    expect(await find(treasurer, '')).toContain('You can search all years');
    expect((await treasurer.goto(`${server.url}/village/search?text=${'😀'.repeat(300)}`))?.status()).toBe(200);
  });

  await step('leads a treasurer to a step with a hint, and hides that step from a member', async () => {
    expect(await find(treasurer, 'write off')).toMatch(/Write off a bill\s*Choose the bill first/);
    expect(await find(member, 'write off')).toContain('Nothing was found');
  });

  await step('has only hits that the reader can open, in every role', async () => {
    const permit = (scope: object) => ({ end: '2027-12-01T00:00:00Z', scope: { purpose: 'Grant', ...scope } });
    const grants = [
      ...roles.map((role) => ({ role, ...(role === 'AUDITOR' && permit({})) })),
      { role: 'AUDITOR', ...permit({ start: '2026-01-01T00:00:00Z', end: '2027-01-01T00:00:00Z' }) },
      { role: 'AUDITOR', ...permit({ actions: [roundId] }) },
    ];
    const faults = [...(await findDeadEnds(member, 'e')), ...(await findDeadSteps(member, 'MEMBER'))];
    for (const [place, grant] of grants.entries()) {
      const [page] = await signIn(server, village, [await giveRole(server, village, `reader${place}`, grant)]);
      const deadEnds = [
        ...(await findDeadEnds(page, 'e')),
        ...(isLongRun ? await findDeadEnds(page, 'mill') : []),
        ...(await findDeadSteps(page, grant.role)),
      ];
      faults.push(...deadEnds.map((path) => `${JSON.stringify(grant)} ${path}`));
    }
    expect(faults).toEqual([]);
  });

  await step('is accessible on a phone and on a laptop', async () => {
    await find(treasurer, 'e');
    for (const width of [360, 1_280]) expect(await flawsOf(treasurer, { width })).toEqual([]);
  });
});
