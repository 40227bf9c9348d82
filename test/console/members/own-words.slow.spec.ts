import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { send, signIn } from '../driver';

test('Jointly explains a wrong phone number in plain words, and sends messages in the language that a member reads', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  const [coordinator, first] = await signIn(server, village, [village.by.coordinator, village.members[0]!.by]);

  await step('says in plain words that a phone number is wrong', async () => {
    await coordinator.goto(`${server.url}/village/members/new`);
    await coordinator.getByLabel('Phone').fill('12');
    await expect(send(coordinator, 'Save', { Name: 'Late Press', 'Contact person': 'Sara' })).rejects.toThrow();
    expect(await coordinator.locator('.field .error').innerText()).toContain('This is not a phone number');
  });

  await step('sends messages in the language of the pages that a member reads', async () => {
    await first.goto(`${server.url}/village?language=es`);
    expect((await village.members[0]!.by.ask('{ myMessages { language } }')).myMessages.language).toBe('es');
  });
});
