import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { crawl } from '../../support/harness/crawl';
import { signedIn, type Browsing } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { opened, proposed } from '../../support/scenes/mill';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { parse } from '../driver/dom';
import { onePageOfEachKind } from './found-forms';

/** Two officers bill a round of ten baskets, record one payment, and open the next round. */
async function orderOnce(village: Village): Promise<void> {
  const { coordinator, treasurer } = village.by;
  const { proposal, agreementId } = await proposed(village);
  await treasurer.does('decide', verdict(proposal));
  const roundId = await opened(village, agreementId, 1);
  const lines = [{ article: 'F1', quantity: '2' }];
  for (const { by, enterpriseId } of village.members.slice(0, 10))
    await by.does('setBasket', { roundId, enterpriseId, lines });
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  await coordinator.does('recordRoundReceipt', { roundId, lines: [] });
  await treasurer.does('recordRoundInvoice', { roundId, number: 'A-1', total: birr(2230), evidence });
  await treasurer.does('billRound', { roundId });
  const party = { kind: 'MEMBER', id: village.members[0]!.enterpriseId };
  const payment = { party, direction: 'IN', amount: birr(200), paidAt: '2026-01-05T08:00:00Z', reference: 'Bank' };
  await coordinator.does('decide', verdict(await treasurer.does('enterPayments', { payments: [payment] }, proposals)));
  await opened(village, agreementId, 2);
}

const notBegun =
  /\b(clusters?|networks?|plots?|bookings?|equipment|campaigns?|consorti\w+|quality marks?|(?<!and |or )buyers?|new purchase|plan)\b/gi;

/** An audit and the chart of accounts cover all that could be recorded, and dues all types of members. */
const coversEverything = /^\/mill\/(audit|money\/(account-numbers|charge-dues))/;

/** Opens pages without what the navigation folds under "More", which is where a new feature begins. */
const withoutFolded =
  (open: Browsing): Browsing =>
  async (path) => {
    if (coversEverything.test(path)) return new Response('');
    const answer = await open(path);
    return new Response(
      (await answer.text()).replace(/<div class="unused">.*?<\/div>|<style>.*?<\/style>/gs, ''),
      answer,
    );
  };

async function mentionsOfNotBegun(open: Browsing): Promise<string[]> {
  const pages = await crawl(withoutFolded(open), ['/mill'], onePageOfEachKind());
  expect(pages.length).toBeGreaterThan(15);
  return pages.flatMap(({ path, text }) => {
    const words = new Set(text.replace(/<[^>]*>/g, ' ').match(notBegun));
    return [...words].map((word) => `${path}: ${word}`);
  });
}

test('An association that only runs order rounds sees no mention of other features on its pages', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'mill', 12, ['coordinator', 'treasurer']);
  const open = await signedIn(server, village.by.coordinator);
  const showsParticipation = async () => (await (await open('/mill/members')).text()).includes('Took part in');
  expect(await showsParticipation()).toBe(false);
  await orderOnce(village);
  await caughtUp(server);
  expect(await showsParticipation()).toBe(true);
  for (const person of [village.by.coordinator, village.by.treasurer, village.members[0]!.by])
    expect(await mentionsOfNotBegun(await signedIn(server, person))).toEqual([]);

  const linksAt = async (path: string) =>
    [...parse(await (await open(path)).text()).querySelectorAll('main a')].map((link) => link.textContent.trim());
  expect(await linksAt('/mill/clusters')).toContain('Networks');
  expect(await linksAt('/mill/clusters/all')).toContain('Clusters');
  await village.by.coordinator.does('formNetwork', { name: 'Adama' });
  await village.by.coordinator.does('registerSupplier', { name: 'Bakery', isBuyer: true });
  await caughtUp(server);
  expect(await linksAt('/mill/members')).toEqual(expect.arrayContaining(['Buyers', 'Networks']));
}, 240_000);
