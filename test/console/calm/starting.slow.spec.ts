import { caughtUp } from '../../support/harness/caught-up';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { proposed } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { press, personOf } from '../../support/scenes/workshop';
import { parse } from '../driver/dom';

test('A coordinator is offered every start while nothing runs, and later those of the kinds in use', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'mill', 3);
  const { coordinator } = village.by;
  const open = await signedIn(server, coordinator);
  const readMain = async (path: string) => {
    await caughtUp(server);
    const [main] = parse(await (await open(`/mill${path}`)).text()).querySelectorAll('main');
    return main!.textContent;
  };
  const starts = /Order from a price list|Start a purchase|Share equipment|Start a sale|Go to a fair together/g;
  expect((await readMain('/actions')).match(starts)).toHaveLength(5);

  await coordinator.does('registerAsset', press(village, await personOf(coordinator)));
  expect((await readMain('/actions')).match(starts)).toEqual(['Share equipment']);

  // A price list is the first step to an order round.
  const { agreementId } = await proposed(village);
  expect((await readMain('/actions')).match(starts)).toEqual(['Order from a price list', 'Share equipment']);
  expect((await readMain(`/rounds/${agreementId}`)).match(/Your entries that need approval/g)).toHaveLength(1);
}, 120_000);
