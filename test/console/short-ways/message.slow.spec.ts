import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { flour } from '../../support/scenes/flour';
import { found } from '../../support/scenes/village';
import { HttpPage } from '../driver/http-page';

test('A text message leads through signing in to its approval, and from there to the joint action', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer', 'cashier']);
  const { coordinator, cashier } = village.by;
  const [signInLink] = await linksFor(server, village, [cashier]);
  const { recordId } = await coordinator.does('recordJointAction', flour(village), 'recordId');
  const phone = '+251911000001';
  await isReachedBy(village, (await cashier.ask('{ me { person { id } } }')).me.person.id, { phone });
  await receivers.told(phone, 'Approve 1 past action');
  const link = server.url + /\/-\/\S+/.exec(receivers.posts.at(-1)!.text)![0];

  const page = new HttpPage();
  page.publicOrigin = receivers.settings['JOINTLY_PUBLIC_URL'];
  await page.goto(link);
  for (const code of ['0000000000', signInLink!.slice(-10)]) {
    await page.locator('[name=code]').fill(code);
    await page.getByRole('button', { name: 'Sign in' }).click();
  }
  await page.getByRole('button', { name: /^Approve/ }).click();
  expect(page.url()).toContain(`/recorded/${recordId}`);
  expect(await page.locator('#done').innerText()).toContain('You approved the request.');
  await page.goto(link);
  await page.getByText('This request is not waiting for you').waitFor();
});
