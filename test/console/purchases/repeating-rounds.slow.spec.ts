import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock, type Client } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { doesWithApproval, foundExportCompany } from '../../support/scenes/export-company';
import { agreed, millPrices } from '../../support/scenes/mill';
import { birr, evidence, found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { choose, openTask, send, signIn } from '../driver';

/** The deadlines of all rounds, the oldest first, once there are so many. */
async function deadlinesFor(officer: Client, count: number): Promise<string[]> {
  const read = async () => (await officer.ask('{ orderRounds(first: 20) { nodes { closesAt } } }')).orderRounds.nodes;
  const rounds: { closesAt: string }[] = await eventually(read, ({ length }) => length >= count, 20_000);
  return rounds.map(({ closesAt }) => closesAt.slice(5, 16)).toReversed();
}

test('Weekly order rounds in Berlin keep closing on Thursday at 18:00 when the clocks go forward', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  await moveClock(server, '2026-03-23T08:00:00Z');
  const village = await found(server, 'weekly', 1, undefined, { timeZone: 'Europe/Berlin' });
  const { coordinator } = village.by;
  const { agreementId } = await agreed(village, millPrices, { expiresAt: '2026-04-20T00:00:00Z' });
  const [officer, member] = await signIn(server, village, [coordinator, village.members[0]!.by]);
  const agreementUrl = `${server.url}/weekly/rounds/${agreementId}`;
  const rowOf = (day: string) => officer.getByRole('row').filter({ hasText: day }).first();

  await step('proposes the usual weekday and local time after an early closing', async () => {
    await officer.goto(`${agreementUrl}/open`);
    const first = { Deadline: '2026-03-26T18:00', 'Expected delivery': '2026-03-28T10:00', 'Pick-up': 'The barn' };
    await send(officer, 'Open MILL-1', first);
    await moveClock(server, '2026-03-25T10:00:00Z');
    await coordinator.does('changeRoundDeadline', { roundId: /round_\w+/.exec(officer.url())?.[0] });
    await caughtUp(server);
    await officer.goto(`${agreementUrl}/open`);
    expect(await officer.getByLabel('Deadline').inputValue()).toBe('2026-04-02T18:00');
    expect(await officer.getByLabel('Expected delivery').inputValue()).toBe('2026-04-04T10:00');
  });

  await step('lets the rounds repeat, skips two weeks, and takes one skip back', async () => {
    await officer.goto(agreementUrl);
    await choose(officer, 'Repeat rounds');
    await send(officer, 'Save the rhythm', { 'Days open': '3' });
    for (const day of ['9 April', '16 April']) {
      await choose(officer, 'Skip', rowOf(day));
      await send(officer, 'Skip');
    }
    await choose(officer, 'Don’t skip', rowOf('16 April'));
    await send(officer, 'Don’t skip');
    expect(await rowOf('9 April').innerText()).toContain('Skipped');
    expect(await rowOf('16 April').innerText()).toMatch(/Thursday,? 16 April, 18:00[^]*Planned/);
    expect(await rowOf('23 April').innerText()).toContain('No prices');
    expect(await flawsOf(officer)).toEqual([]);
    await officer.goto(`${server.url}/weekly/rounds`);
    expect(await officer.getByRole('main').innerText()).toContain('Opens by itself on 30 Mar, 18:00');
  });

  await step('opens the next round by itself, and asks the members', async () => {
    await moveClock(server, '2026-03-30T16:00:00Z');
    expect(await deadlinesFor(coordinator, 2)).toEqual(['03-25T10:00', '04-02T16:00']);
    await openTask(member, 'MILL-2');
    expect(await member.getByRole('main').innerText()).toContain('The barn');
    await officer.goto(agreementUrl);
    expect(await rowOf('2 April').innerText()).toMatch(/MILL-2[^]*Opened/);
  });

  await step('asks for new prices, and goes on once they are approved', async () => {
    await moveClock(server, '2026-04-14T08:00:00Z');
    await deadlinesFor(coordinator, 3);
    await moveClock(server, '2026-04-21T08:00:00Z');
    await openTask(officer, 'Renew the prices for repeating rounds');
    expect(await officer.getByRole('main').innerText()).toContain('run out before the deadline of 23 April');
    await agreed(village);
    expect((await deadlinesFor(coordinator, 4)).slice(2)).toEqual(['04-16T16:00', '04-23T16:00']);
  });

  await step('changes the rhythm, and stops it', async () => {
    await officer.goto(`${agreementUrl}/repeat`);
    await officer.getByLabel('How often').selectOption({ label: 'Every 2 weeks' });
    await send(officer, 'Save the rhythm');
    expect(await officer.getByRole('main').innerText()).toMatch(/30 April, 18:00[^]*14 May, 18:00[^]*28 May, 18:00/);
    await send(officer, 'Stop repeating');
    await moveClock(server, '2026-04-29T08:00:00Z');
    await caughtUp(server);
    expect(await deadlinesFor(coordinator, 4)).toHaveLength(4);
    await expectSoundLog(server, 'weekly');
  });
});

test('A consortium’s chair sets its order rounds to repeat, and the new rounds belong to the consortium’s accounts', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const company = await foundExportCompany(server);
  const { book, chair, supplierId, by } = company;
  const { priceListId } = await chair.does(
    'importPriceListFile',
    { book, supplierId, text: millPrices },
    'priceListId',
  );
  const terms = { freight: birr(40), ceiling: birr(50_000), expiresAt: '2026-12-31T00:00:00Z' };
  const version = { supplierId, code: 'MILL', priceListId, terms, evidence };
  const { agreementId } = await doesWithApproval(company, chair, 'proposeSupplyTerms', version, 'agreementId');
  const rhythm = { agreementId, closesAt: '2026-02-05T15:00:00Z', everyWeeks: 1, daysOpen: 7 };
  expect(await by.coordinator.isRefused('repeatRounds', rhythm)).toBe('NOT_PERMITTED');
  const [page] = await signIn(server, company, [chair]);
  await page.goto(`${page.url().split('?')[0]}/rounds/${agreementId}/repeat`);
  await send(page, 'Save the rhythm', { 'Next deadline': '2026-02-05T18:00' });
  expect(await deadlinesFor(chair, 1)).toEqual(['02-05T15:00']);
  expect((await chair.ask('{ orderRounds(first: 20) { nodes { book { id } } } }')).orderRounds.nodes).toEqual([
    { book: { id: book } },
  ]);
});
