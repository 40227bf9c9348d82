import { Client, eventually, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { signIn } from '../driver';

describe('A network’s leader who signs in to the console', () => {
  let server: SpawnedServer;
  let village: Village;
  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 3);
  });
  afterAll(() => server?.discard());

  /** Elects the person as the leader of a network of all members, and opens their home page. */
  async function elected(personId: string, subject: string) {
    const { coordinator, treasurer } = village.by;
    const { networkId } = await coordinator.does('formNetwork', { name: subject }, 'networkId');
    for (const { enterpriseId } of village.members)
      await coordinator.does('joinNetwork', { networkId, enterpriseId, evidence });
    const terms = { networkId, personId, scopes: ['COMMIT'], most: birr(5_000), end: '2027-01-01T00:00:00Z', evidence };
    await treasurer.does(
      'decide',
      verdict(await coordinator.does('electLeader', terms, proposals), 'FOR', undefined, { subject }),
    );
    const leader = await Client.of(server, subject, 'village');
    await eventually(
      () => leader.ask('{ me { enterprises { id } } }'),
      ({ me }) => me.enterprises.length === 3,
    );
    return (await signIn(server, village, [leader]))[0];
  }

  it('acts for their own firm until they choose another', async () => {
    const { me } = await village.members[2]!.by.ask('{ me { person { id } } }');
    const page = await elected(me.person.id, 'delegate2@village');
    expect(await page.locator('.as [aria-current]').innerText()).toBe('Presser 2');
  });

  it('is asked whom they act for if they have no firm of their own', async () => {
    const person = { name: 'Rosario', login: { subject: 'leader@village' } };
    const { personId } = await village.by.coordinator.does('registerPerson', { person }, 'personId');
    const page = await elected(personId, 'leader@village');
    await page.getByRole('heading', { name: 'Which member are you acting for?' }).waitFor();
    await page.getByRole('listitem').getByRole('link', { name: 'Presser 1' }).click();
    expect(await page.locator('.as [aria-current]').innerText()).toBe('Presser 1');
  });
});
