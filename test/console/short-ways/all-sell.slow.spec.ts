import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { upload } from '../../security/permissions/secrets';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg, type Village } from '../../support/scenes/village';
import { send } from '../driver';
import { HttpPage } from '../driver/http-page';

const grade = 'Standard';
const today = '2026-01-05T00:00:00Z';

/** The two officers act for the first two members. Every member promises 100 kg. */
async function contractWithAll({ by, members, supplierId: buyerId }: Village): Promise<string> {
  const { coordinator, treasurer } = by;
  for (const [index, officer] of [coordinator, treasurer].entries()) {
    const personId = (await officer.ask('{ me { person { id } } }')).me.person.id;
    const mandate = { enterpriseId: members[index]!.enterpriseId, personId, scopes: ['COMMIT'], evidence };
    await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
  }
  const knownBuyer = {
    buyerId,
    prices: [{ grade, unitPrice: birr(10) }],
    evidence,
    gatePrices: [{ grade, unitPrice: birr(8) }],
    comparedAt: today,
    comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) },
    promisesDueAt: '2026-01-10T00:00:00Z',
    deliveryDueAt: '2026-01-20T00:00:00Z',
  };
  const item = { name: 'Cocoa', unit: 'kg', unitDecimals: 0 };
  const terms = { target: kg(300), grades: [grade], priceAlone: 'Local traders' };
  const { saleId } = await coordinator.does('openJointSale', { title: 'Cocoa', item, terms, knownBuyer }, 'saleId');
  for (const { by: delegate, enterpriseId } of members)
    await delegate.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade, quantity: kg(100) }] });
  const contract = { saleId, buyerId, reason: 'All have answered.' };
  await treasurer.does('decide', verdict(await coordinator.does('proposeSaleContract', contract, proposals)));
  return saleId;
}

test('All members sell to a known buyer, and two of them are the only officers', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const member = village.members[2]!;
  const saleId = await contractWithAll(village);
  const openAs = async (person: Client, path: string) => {
    const [link] = await linksFor(server, village, [person]);
    const page = new HttpPage();
    page.publicOrigin = receivers.settings['JOINTLY_PUBLIC_URL'];
    await page.goto(`${server.url}/village/${path}`);
    await page.locator('[name=code]').fill(link!.slice(-10));
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.goto(`${server.url}/village/${path}`);
    return page;
  };
  const paper = await upload(server, 'coordinator', 'All weights');
  const look = async (person: Client, fields: string) => {
    await caughtUp(server);
    return (await person.ask(`{ jointSale(id: "${saleId}") { ${fields} } }`)).jointSale;
  };

  await step('the check of the prices, which nobody can do, is not shown as stuck', async () => {
    expect(await look(treasurer, 'gainProof dueSteps { command }')).toEqual({
      gainProof: 'UNCHECKED',
      dueSteps: [{ command: 'recordSaleDeliveries' }],
    });
    const officersPage = await openAs(treasurer, 'tasks');
    expect(await officersPage.content()).toContain('Cocoa');
    expect(await officersPage.content()).not.toContain('Nobody can approve');
    const authorsPage = await openAs(coordinator, 'tasks');
    expect(await authorsPage.content()).not.toContain('Your entries that need approval');
  });

  await step('a member does not see the sheet that waits', async () => {
    const deliveries = village.members.map(({ enterpriseId }) => ({ enterpriseId, grade, quantity: kg(90) }));
    const sheet = { saleId, deliveries, weighedAt: today, evidence: paper };
    const proposalId = (await coordinator.does('recordSaleDeliveries', sheet, proposals))['proposals'][0].id;
    expect(await look(member.by, 'unconfirmedSheet { status } proposals { id }')).toEqual({
      unconfirmedSheet: null,
      proposals: [],
    });
    const buyerResult = { lots: [{ grade, accepted: kg(270) }], evidence };
    await treasurer.does('decide', { decisions: [{ proposalId, verdict: 'FOR', buyerResult }] });
  });

  await step('it confirms the corrected weight of an officer’s firm, and can’t open the sheet', async () => {
    const { enterpriseId } = village.members[1]!;
    const { part } = await look(coordinator, `part(enterpriseId: "${enterpriseId}") { deliveries { id } }`);
    const weight = { enterpriseId, grade, quantity: kg(99), weighedAt: today, evidence: paper };
    await coordinator.does('recordSaleDelivery', { saleId, corrects: part.deliveries[0].id, ...weight });
    const papers = 'proposals { kind evidence { path } }';
    expect((await look(treasurer, papers)).proposals).toContainEqual({
      kind: 'WORD',
      evidence: { path: expect.any(String) },
    });
    expect((await look(member.by, papers)).proposals).toEqual([{ kind: 'WORD', evidence: null }]);
    await send(await openAs(member.by, `sales/${saleId}`), 'Approve');
    expect(await look(treasurer, 'handedOver { value }')).toEqual({ handedOver: { value: '279' } });
  });

  await step('it is asked to check its own weight', async () => {
    await isReachedBy(village, member.personId, { phone: '+251911000001' });
    await receivers.told('+251911000001', 'were weighed');
  });
});
