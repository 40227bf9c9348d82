import { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { signIn, type Page } from '../driver';

describe('A typed number that can be read in two ways', () => {
  let server: SpawnedServer;
  let coordinator: Page;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    const village = await found(server, 'village', 2);
    [coordinator] = await signIn(server, village, [village.by.coordinator]);
  });
  afterAll(() => server?.discard());

  it('makes the page ask which is meant, and nothing is recorded until it is corrected', async () => {
    const fill = (name: string, value: string) => coordinator.locator(`[name="${name}"]`).fill(value);
    await coordinator.goto(`${server.url}/village/purchases/new?way=offers&language=fr`);
    await fill('title', 'Graines');
    await fill('item.name', 'Niger');
    await fill('item.unit', 'kg');
    await fill('terms.minimumQuantity.value', '2.000');
    await fill('terms.taxRate.percent', '5,5');
    await fill('terms.minimumMembers', '2');
    await fill('terms.demandClosesAt.end', '2026-01-20');
    await fill('terms.commitmentsCloseAt.end', '2026-02-10');
    const opens = coordinator.locator('form', { has: coordinator.locator('[name="title"]') }).locator('button');
    await opens.click();
    const why = coordinator.getByRole('alert');
    expect(await why.innerText()).toBe(
      '« 2.000 » peut vouloir dire 2\u202f000 ou 2. Saisissez le nombre de l’une de ces façons, ou corrigez-le.',
    );
    expect(await coordinator.locator('[aria-invalid]').getAttribute('name')).toBe('terms.minimumQuantity.value');
    await fill('terms.minimumQuantity.value', '2000');
    await opens.click();
    await coordinator.getByRole('heading', { name: 'Graines' }).waitFor();
  });
});
