import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { agreed, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { download, flawsOf } from '../browser/browser';
import { choose, send, signIn, type Page } from '../driver';
import { alert, button, link, row, text } from '../kinds/order-round.steps';

let server: SpawnedServer;
afterAll(() => server?.discard());

const sheetsOn = async (page: Page) =>
  Promise.all((await page.locator('article.print').all()).map(async (sheet) => sheet.innerText()));

test('Members choose where to collect an order round’s goods, and sheets and hand-outs are grouped by that place', async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'mill', 3);
  const { agreementId } = await agreed(village);
  const roundId = await opened(village, agreementId, 1);
  const round = `${server.url}/mill/rounds/${roundId}`;
  const { by, members } = village;
  const people = [by.coordinator, by.inspector, members[0]?.by ?? by.treasurer] as const;
  const [coordinator, inspector, member] = await signIn(server, village, people);

  await step('a coordinator names two places', async () => {
    await coordinator.goto(round);
    await choose(coordinator, 'Offer several places to collect');
    await coordinator.getByLabel('Name of place 1').fill('Hall');
    await coordinator.getByLabel('Name of place 2').fill('hall');
    await button(coordinator, 'Save places').click();
    expect(await alert(coordinator)).toContain('appears twice');
    await send(coordinator, 'Save places', { 'at place 1': 'Friday, 16 to 18', 'Name of place 2': 'School' });
    expect(await row(coordinator, 'Hall')).toContain('Friday, 16 to 18');
  });

  await step('a member chooses, and an officer enters the place of another', async () => {
    await member.goto(round);
    expect(await text(member)).toContain('You have not chosen a place yet.');
    await send(member, 'Collect at: Hall');
    expect(await text(member)).toMatch(/You collect at: Hall\s+Friday, 16 to 18/);
    for (const [at, { by: delegate, enterpriseId }] of members.entries())
      await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: `${at + 5}` }] });
    await coordinator.goto(`${round}/places`);
    expect(await text(coordinator)).toContain('2 members have no place yet.');
    await coordinator.getByRole('row').filter({ hasText: 'Presser 1' }).getByRole('checkbox').check();
    await coordinator.getByLabel('Place for the ticked members').selectOption({ label: 'School' });
    await send(coordinator, 'Save place');
    expect(await row(coordinator, 'Presser 1')).toContain('School');
    expect(await row(coordinator, 'Presser 2')).toContain('No place chosen');
  });

  await step('sheets, slips and downloads go by place', async () => {
    await by.coordinator.does('changeRoundDeadline', { roundId });
    await by.coordinator.does('placeRoundOrder', { roundId });
    await inspector.goto(`${round}/sheet`);
    expect(await sheetsOn(inspector)).toEqual([
      expect.stringMatching(/Hall\s+Friday[^]*5 pieces\s+Presser 0: 5 pieces\s*$/),
      expect.stringMatching(/School[^]*6 pieces\s+Presser 1: 6 pieces\s*$/),
      expect.stringMatching(/No place chosen[^]*Presser 2/),
    ]);
    await inspector.goto(`${round}/slips`);
    expect(await sheetsOn(inspector)).toHaveLength(6);
    await link(inspector, 'School').click();
    expect(await sheetsOn(inspector)).toEqual([
      expect.stringMatching(/Totals: School[^]*Salt[^]*6 pieces/),
      expect.stringMatching(/Presser 1[^]*School/),
    ]);
    await coordinator.goto(`${round}/places`);
    expect(await flawsOf(coordinator)).toEqual([]);
    expect((await download(coordinator, 'CSV')).text).toMatch(/Hall.Salt.S1.5.piece\s+School.Salt.S1.6.piece/);
  });

  await step('after the delivery, only officers change a place, and they hand out for one place', async () => {
    await by.inspector.does('recordRoundReceipt', { roundId, lines: [] });
    await member.goto(round);
    expect(await text(member)).toContain('You collect at: Hall');
    expect(await text(member)).not.toMatch(/Choose another place|School/);
    await inspector.goto(`${round}/baskets`);
    await link(inspector, 'Presser 2').click();
    await inspector.getByText('Set this member’s place').click();
    await inspector.getByLabel('School', { exact: true }).check();
    await send(inspector, 'Save place');
    await inspector.goto(`${round}/sheet`);
    await link(inspector, 'School').click();
    expect(await row(inspector, 'Salt')).toContain('13 pieces');
    expect(await text(inspector)).not.toContain('Presser 0');
    await inspector.getByLabel('Presser 2: Salt').fill('6');
    await inspector
      .locator('form', { has: inspector.getByLabel('Presser 2: Salt') })
      .getByRole('button')
      .last()
      .click();
    expect(await row(inspector, 'Salt')).toContain('12 pieces');
  });

  await step('the next round keeps places and choices, until a place is removed', async () => {
    const next = `${server.url}/mill/rounds/${await opened(village, agreementId, 2)}`;
    await member.goto(next);
    expect(await text(member)).toContain('You collect at: Hall');
    await coordinator.goto(`${next}/places`);
    await choose(coordinator, 'Edit the places');
    await coordinator.getByLabel('Remove “Hall”').check();
    await send(coordinator, 'Save places', { 'Name of place 3': 'Market' });
    await member.goto(next);
    expect(await text(member)).toContain('Your place “Hall” is no longer offered.');
    await choose(coordinator, 'Edit the places');
    await coordinator.getByLabel('Remove “Market”').check();
    await send(coordinator, 'Save places');
    await member.goto(next);
    expect(await text(member)).toContain('Pick-up: School');
  });
}, 180_000);
