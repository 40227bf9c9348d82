// A member whose bills are corrected, and the pages on which it checks them.
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr, found, giveRole, type Village } from '../../support/scenes/village';
import { signIn } from '../driver';

type Member = Village['members'][number];

export async function begin() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const member = village.members[0] as Member;
  const [page] = await signIn(server, village, [member.by]);
  const read = async (path: string) => {
    await caughtUp(server);
    await page.goto(`${server.url}/village${path}`);
    return (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
  };
  const readBills = (actionId: string) => read(`/benefits/${member.enterpriseId}/${actionId}`);
  return { server, village, member, page, read, readBills };
}

export type Scene = Awaited<ReturnType<typeof begin>>;

/** The first bill of the latest debt names all of that debt. */
async function findLastBill({ server, member }: Scene): Promise<string> {
  await caughtUp(server);
  return (await member.by.ask('{ myObligations { debt { bills { id } } } }')).myObligations.at(-1).debt.bills[0].id;
}

export async function writeOffLastBill(scene: Scene): Promise<void> {
  const writeOff = { itemId: await findLastBill(scene), reason: 'It cannot pay.', beforeDue: true };
  await scene.village.by.treasurer.doesApproved('writeOff', writeOff);
}

/** Resolves to the id of the dispute. */
export async function disputeLastBill(scene: Scene): Promise<string> {
  const { enterpriseId, by } = scene.member;
  const claim = { enterpriseId, lineId: await findLastBill(scene), reason: 'WRONG_FIGURE', statement: 'It was wet.' };
  return (await by.does('openDispute', claim, 'disputeId'))['disputeId'];
}

export async function lowerBill({ server, village }: Scene, disputeId: string, amount: number): Promise<void> {
  const first = await giveRole(server, village, 'university', { role: 'MEDIATOR' });
  const second = await giveRole(server, village, 'chamber', { role: 'MEDIATOR' });
  const outcome = { disputeId, amount: birr(amount), grounds: 'A part was wet.' };
  await second.does('decide', verdict(await first.does('proposeDisputeOutcome', outcome, proposals)));
}
