import { expectSoundLog } from '../../support/harness/command-line';
import { proposals, verdict } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, plan, type Village } from '../../support/scenes/village';
import { send } from '../../console/driver';
import { HttpPage } from '../../console/driver/http-page';

let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 1);
});
afterAll(() => expectSoundLog(server, 'village').finally(() => server.discard()));

const flour = (quantity: string) => ({ article: 'F1', quantity });
const salt = (quantity: string) => ({ article: 'S1', quantity });
const newestFirst = (a: { version: number }, b: { version: number }) => b.version - a.version;

it('A free sack stays when a program corrects another article, and goes when an officer empties its field', async () => {
  const { coordinator } = village.by;
  const { by: member, enterpriseId } = village.members[0]!;
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  await member.does('setBasket', { roundId, enterpriseId, lines: [flour('4'), salt('10')] });
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  const lines = `{ orderRound(id: "${roundId}") { order { lines { received free } } } }`;
  await coordinator.does('recordRoundReceipt', { roundId, lines: [flour('5')], freeGoods: [flour('1')] });
  await coordinator.does('recordRoundReceipt', { roundId, lines: [salt('9')] });
  expect((await coordinator.ask(lines)).orderRound.order.lines).toEqual([
    { received: '5', free: '1' },
    { received: '9', free: null },
  ]);

  const [link] = await linksFor(server, village, [coordinator]);
  const page = new HttpPage();
  await page.goto(link!);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.goto(`${server.url}/village/rounds/${roundId}/receipt`);
  await page.locator('[name="freeGoods.0.article"]').selectOption('');
  await page.locator('[name="freeGoods.0.quantity"]').fill('');
  await send(page, 'Save correction');
  expect((await coordinator.ask(lines)).orderRound.order.lines[0]).toEqual({ received: '5', free: null });
});

it('A target keeps an absent flag, and loses it by null or false, also once the document is compiled', async () => {
  const adopt = async (isLowerBetter?: boolean | null) => {
    const targets = [{ name: 'Waste', level: 'IMPACT', value: '5', isLowerBetter }];
    const input = { ...plan, clusterId: village.clusterId, targets };
    const selection = 'cluster { plans { version targets { isLowerBetter } } }';
    const { cluster } = await village.by.coordinator.does('adoptClusterPlan', input, selection);
    return cluster.plans.sort(newestFirst)[0].targets[0].isLowerBetter;
  };
  for (const cleared of [null, false, null, false, null])
    expect([await adopt(true), await adopt(), await adopt(cleared)]).toEqual([true, true, null]);
});

it.each([
  ['income', { account: 'revenue:other', bankAccount: 'bank:savings' }],
  ['a transfer', { through: 'CASH', transferWith: 'BANK', transferBankAccount: 'bank:savings' }],
])('The approver of a corrected row with %s sees that it keeps its bank account', async (reference, place) => {
  const { treasurer, cashier } = village.by;
  await treasurer.does('setBankAccount', { account: 'bank:savings', name: 'Savings' });
  const party = { kind: 'BOOK', id: 'association' };
  const row = { party, direction: 'IN', paidAt: '2026-01-02T00:00:00Z', reference, evidence, ...place };
  const first = await treasurer.does('enterPayments', { payments: [{ ...row, amount: birr(100) }] }, proposals);
  await cashier.does('decide', verdict(first));
  const replaces = first['proposals'][0].id.replace('proposal_', '');

  const showCorrection = async (account?: null) => {
    const payments = [{ ...row, replaces, amount: birr(90), bankAccount: account, transferBankAccount: account }];
    const sent = await treasurer.does('enterPayments', { payments }, 'proposals { id changes { after { text } } }');
    await cashier.does('decide', verdict(sent, 'AGAINST', 'Not yet.'));
    return JSON.stringify(sent['proposals']);
  };
  expect(await showCorrection()).toContain('Savings');
  expect(await showCorrection(null)).not.toContain('Savings');
});

it('Late grants without a grantor’s account wait side by side, unless they have the same grantor and letter', async () => {
  const { coordinator, approver } = village.by;
  const { by: member, enterpriseId } = village.members[0]!;
  const fair = { clusterId: village.clusterId, title: 'Fair', purpose: 'Find buyers', salesRule: 'Ordered there' };
  const { campaignId: actionId } = await coordinator.does('openCampaign', fair, 'campaignId');
  const budget = { campaignId: actionId, lines: [{ name: 'Stands', amount: birr(900) }], assetIds: [], evidence };
  await approver.does('decide', verdict(await coordinator.does('proposeCampaignBudget', budget, proposals)));
  await coordinator.does('openFunding', { actionId, target: birr(900), closesAt: '2026-06-01T00:00:00Z' });
  await member.does('pledge', { actionId, enterpriseId, amount: birr(900) });
  await coordinator.does('closeFunding', { actionId });

  const grant = { actionId, grantor: 'Ministry', evidence };
  const mistyped = { ...grant, amount: birr(300) };
  const ofOtherGrantor = { ...grant, grantor: 'Chamber', amount: birr(10) };
  const ofOtherLetter = { ...grant, evidence: { ...evidence, sha256: 'b'.repeat(64) }, amount: birr(20) };
  const ids: string[] = [];
  for (const input of [mistyped, ofOtherGrantor, ofOtherLetter, { ...grant, amount: birr(30) }])
    ids.push((await coordinator.does('addLateGrant', input, proposals))['proposals'][0].id);
  const waiting = JSON.stringify(await coordinator.ask(`{ campaign(id: "${actionId}") { ${proposals} } }`));
  expect(ids.map((id) => waiting.includes(id))).toEqual([false, true, true, true]);
});
