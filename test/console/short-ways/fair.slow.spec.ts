import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { choose, paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill, rowOf } from '../records/record-form';
import { fillInFair } from './fair';
import { approvePayments, tickPayments } from './payments';
import { foundWithTwoOfficers, read, submit } from './sugar';

const smallPhone = { viewport: { width: 360, height: 640 } };
const paperOf = (name: string) => ({ ...paper, buffer: Buffer.from(`%PDF-1.7 ${name}`) });
const attach = (page: Page, line: string) => rowOf(page, line).getByLabel('Invoice').setInputFiles(paperOf(line));

async function setUp() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await foundWithTwoOfficers(server, 'village', true);
  const { by, members } = village;
  const pages = await signIn(server, village, [by.coordinator, by.treasurer, members[5]!.by]);
  const joinOthers = async (actionId: string, amount: number) => {
    await caughtUp(server);
    for (const { enterpriseId, by: delegate } of members.slice(0, 5))
      await delegate.does('pledge', { actionId, enterpriseId, amount: birr(amount) });
  };
  return { server, village, pages, joinOthers, home: `${server.url}/village` };
}

async function open(coordinator: Page, home: string) {
  await read(coordinator, `${home}/campaigns/new`);
  await fill(coordinator, { Name: 'Spring fair' });
  await fillInFair(coordinator);
  await submit(coordinator, 'Send for approval');
  const [address, id] = /.*(campaign_\w+)/.exec(coordinator.url())!;
  return { address, id: id! };
}

describeInBrowser('Six members go to a fair, and both officers own a firm', () => {
  it('takes five forms and four hand-overs until all is paid, with a bank statement', async () => {
    const { server, pages, joinOthers, home } = await setUp();
    const effort = new Effort();
    const watch = async (person: string, page: Page) =>
      effort.watch(person, await openPhoneLike(page as HttpPage, smallPhone));
    const coordinator = await watch('coordinator', pages[0]);
    const treasurer = await watch('treasurer', pages[1]);
    const member = await watch('members', pages[2]);

    const { address, id } = await open(coordinator, home);
    expect(await read(treasurer, address)).toMatch(/Members needed\s+4[^]*pays at most\D*225/);
    await submit(treasurer, 'Approve');

    await joinOthers(id, 225);
    expect(await read(member, address)).toMatch(/Town hall.*12[^]*225[^]*Alone\D*400.*save at least\D*175[^]*by .*9/);
    const button = await member.getByRole('button', { name: /^Join, at most\D*225/ }).boundingBox();
    const heightOfTabBar = 64;
    expect(button!.y + button!.height).toBeLessThan(smallPhone.viewport.height - heightOfTabBar);
    expect(await flawsOf(member)).toEqual([]);
    await submit(member, 'Join, at most');

    await moveClock(server, '2026-01-13T08:00:00Z');
    expect(await read(member, address)).toMatch(/Your share is due[^]*150/);
    await read(treasurer, address);
    for (const line of ['Stand', 'Van']) await attach(treasurer, line);
    await submit(treasurer, 'End campaign');
    await tickPayments(treasurer, { paper: paperOf('statement') });
    await approvePayments(coordinator);

    // Each member’s part of the stand is rounded to 116.67.
    expect(await read(coordinator, address)).toMatch(/Complete[^]*1,699\.98/);
    expect(effort.count()).toEqual({ forms: 5, handOvers: 4 });
  });
});

test.each([
  ['costs more than planned', '750', '200', 150],
  ['needs no van, which also refunds the officers’ firms', '660', '', 110],
])('A fair is corrected, fails, is tried again, and %s', async (_title, stand, van, share) => {
  const { server, pages, joinOthers, home } = await setUp();
  const [coordinator, treasurer, member] = pages;
  const { address, id } = await open(coordinator, home);
  const correct = async (fields: Record<string, string>) => {
    await fill(coordinator, fields);
    await submit(coordinator, 'Send for approval');
    await read(treasurer, address);
    await submit(treasurer, 'Approve');
  };
  await choose(coordinator, 'Correct the fair');
  await correct({ Place: 'Market' });
  for (const button of ['Join, at most', 'Leave the fair', 'Join, at most', 'Leave the fair']) {
    expect(await read(member, address)).toMatch(/Spring fair\s+Market, 12[^]*Join by 9/);
    await submit(member, button);
  }

  await read(member, address);
  await read(coordinator, address);
  await choose(coordinator, 'Correct the fair');
  await correct({ 'Minimum number': '3' });
  await caughtUp(server);
  await member.getByRole('button', { name: /225/ }).click();
  expect(await member.getByRole('main').innerText()).toContain('Check the current terms');
  await submit(member, 'Join, at most');

  await moveClock(server, '2026-01-10T08:00:00Z');
  expect(await read(member, address)).toContain('Too few members joined');
  await read(coordinator, address);
  await correct({ 'Join by': '2026-01-10' });
  await joinOthers(id, 300);
  await read(member, address);
  await submit(member, 'Join, at most');

  await moveClock(server, '2026-01-11T08:00:00Z');
  const billedPage = await read(member, address);
  expect(billedPage).toMatch(/Market, 12[^]*takes part[^]*Your share is due[^]*150[^]*How to pay/);
  expect(billedPage).not.toMatch(/Spending|waiting for|Raised|Report sales/);

  await moveClock(server, '2026-01-13T08:00:00Z');
  expect(await read(member, address)).toContain('Report sales');
  await read(treasurer, address);
  for (const [line, amount] of Object.entries({ Stand: stand, Van: van })) {
    await fill(rowOf(treasurer, line), { Amount: amount });
    if (amount) await attach(treasurer, line);
  }
  await submit(treasurer, 'End campaign');
  expect(await read(coordinator, address)).toContain(stand);
  expect(await coordinator.getByRole('link', { name: /^Invoice \d/ }).count()).toBe(van ? 2 : 1);
  expect(await read(coordinator, address)).toMatch(van ? /Paid by the association\D*50/ : /given back\D*240/);
  await submit(coordinator, 'Approve');
  expect(await read(member, address)).toMatch(new RegExp(`Your final share[^]{0,40}${share}`));
  // The stands cost each member 125. The association pays 50 of the van.
  expect(/Another \D*([\d.]+)/.exec(await read(member, address))?.[1]).toBe(van ? '25.00' : undefined);
});

/** Six members have joined and are billed 150 each. */
async function billFair() {
  const { server, village, pages, joinOthers, home } = await setUp();
  const [coordinator, treasurer, member] = pages;
  const { address, id } = await open(coordinator, home);
  await read(treasurer, address);
  // A phone shows the first cell of a row as its heading.
  expect(await treasurer.getByRole('row').filter({ hasText: 'Stand' }).first().innerText()).toMatch(/^\s*Stand/);
  await submit(treasurer, 'Approve');
  await joinOthers(id, 225);
  await read(member, address);
  await submit(member, 'Join, at most');
  await moveClock(server, '2026-01-11T08:00:00Z');
  return { server, village, coordinator, treasurer, member, address, home };
}

async function sendCost(officer: Page, address: string, amount: string) {
  await read(officer, `${address}?form=recordCampaignCost`);
  await fill(officer, { Amount: amount });
  await officer.getByLabel('Invoice').setInputFiles(paper);
  await officer.getByRole('button', { name: 'Record cost' }).click();
  return officer.getByRole('main').innerText();
}

test('A paid fair that is called off is cancelled at once, on its page and in lists', async () => {
  const { coordinator, treasurer, member, address, home } = await billFair();
  await read(treasurer, address);
  await tickPayments(treasurer, { paper: paperOf('statement') });
  await approvePayments(coordinator);
  // The deposit is still owed, so the fair’s stage stays SETTLING.
  await sendCost(coordinator, address, '300');
  await read(coordinator, address);
  await choose(coordinator, 'Call off the campaign');
  await fill(coordinator, { Why: 'The hall is shut.' });
  await submit(coordinator, 'Call off');
  expect(await read(treasurer, address)).toMatch(/Call off the campaign\?[^]*Not spent, and given back\D*600/);
  await submit(treasurer, 'Approve');
  const page = await read(member, address);
  expect(page).toMatch(/Cancelled[^]*Your bill was lowered by\D*100/);
  expect(await read(treasurer, address)).toMatch(/Shares are final[^]*bills were lowered by\D*600/);
  expect(page).not.toMatch(/Report sales|Settling/);
  expect(await read(member, `${home}/campaigns`)).toMatch(/Spring fair[^]*Cancelled/);
  expect(await read(coordinator, home)).toMatch(/Spring fair\s+Campaigns\s+Cancelled/);
});

test('A waiting late grant that is sent again replaces the first, after the page has said so', async () => {
  const { coordinator, treasurer, address } = await billFair();
  async function sendGrant(amount: string, letter: string) {
    await read(coordinator, address);
    await choose(coordinator, 'Add a missing grant');
    await fill(coordinator, { Grantor: 'The town', Amount: amount });
    await coordinator.getByLabel('Letter or contract').setInputFiles(paperOf(letter));
    await coordinator.getByRole('button', { name: 'Send for approval' }).click();
    return coordinator.getByRole('main').innerText();
  }
  await sendGrant('500', 'letter');
  expect(await sendGrant('600', 'another letter')).toMatch(/similar grant[^]*500[^]*Both will count/);
  expect(await sendGrant('600', 'letter')).toMatch(/replaces your grant[^]*500/);
  await coordinator.getByLabel('Yes, replace the waiting grant').check();
  await submit(coordinator, 'Send for approval');
  expect(await read(treasurer, address)).toContain('600.00');
  expect(await treasurer.getByRole('button', { name: 'Approve' }).count()).toBe(1);
});

test('The form and the approval say what follows if a late grant is withdrawn after the fair', async () => {
  const { server, coordinator, treasurer, address } = await billFair();
  await read(coordinator, address);
  await choose(coordinator, 'Add a missing grant');
  await fill(coordinator, { Grantor: 'The town', Amount: '60' });
  await coordinator.getByLabel('Letter or contract').setInputFiles(paper);
  await submit(coordinator, 'Send for approval');
  await read(treasurer, address);
  await submit(treasurer, 'Approve');
  await moveClock(server, '2026-01-13T08:00:00Z');
  await read(treasurer, address);
  for (const line of ['Stand', 'Van']) await attach(treasurer, line);
  await submit(treasurer, 'End campaign');
  await read(coordinator, address);
  const link = await coordinator.locator('a[href*="withdrawGrant"]').getAttribute('href');
  await coordinator.goto(new URL(link!, address).href);
  expect(await coordinator.getByRole('main').innerText()).toMatch(/shares stay as they are[^]*Correct the target/);
  await fill(coordinator, { Why: 'It was a mistake.' });
  await submit(coordinator, 'Withdraw');
  expect(await read(treasurer, address)).toMatch(/Paid by the members\D*840[^]*Paid by the association\D*60/);
});

test('The checklist for closing a year leads to a past fair that nobody has ended', async () => {
  const { server, village, address, home } = await billFair();
  await moveClock(server, '2027-01-04T08:00:00Z');
  const [treasurer] = await signIn(server, village, [village.by.treasurer]);
  await read(treasurer, `${home}/money/statement`);
  await treasurer.getByRole('link', { name: '2026 has ended' }).click();
  await treasurer.getByRole('link', { name: 'not fully settled with members' }).click();
  expect(treasurer.url()).toBe(address);
});

test('The page asks before a waiting cost is sent again with another amount', async () => {
  const { coordinator, address } = await billFair();
  await sendCost(coordinator, address, '750');
  expect(await sendCost(coordinator, address, '760')).toMatch(/similar entry of yours[^]*750[^]*Both would count/);
});
