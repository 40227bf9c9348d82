import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { Applicant, openLink } from '../../support/scenes/joining';
import { found } from '../../support/scenes/village';
import { exchange } from './app';

/** Starts a village with two members, four officers and a link to join. */
export async function openVillage() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer', 'verifier', 'cashier']);
  const link = await openLink(village.by.coordinator);
  const asks = (name: string, firm: string, contacts = {}) => Applicant.asks(server, link, name, firm, contacts);
  async function signIn(applicant: Applicant) {
    const tokens = await exchange(server, (await applicant.send())['code'] ?? 'none');
    // A new session has written nothing, so its queries would not wait for the officers' approval.
    await caughtUp(server);
    return tokens;
  }
  return { server, village, link, asks, signIn, ...village.by };
}
