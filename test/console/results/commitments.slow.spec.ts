import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour } from '../../support/scenes/flour';
import { billed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, giveRole, plan, type Village } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { layoutFaultsOf } from '../browser/faults';
import { signIn } from '../driver';
import { parse } from '../driver/dom';

const permit = { role: 'AUDITOR', scope: { purpose: 'Grant' }, end: '2026-12-01T00:00:00Z' };

const textOf = (html = ''): string => html.replaceAll(/(<[^>]*>|\s)+/g, ' ').replaceAll('−', '-');

/** Four members pay 530 for salt, which a shop sells for 700. */
async function orderSalt(village: Village): Promise<string> {
  const text = 'Code\tName\tUnit\tCase\tPrice\tVAT\tShop price\nS1\tSalt\tpiece\t1\t5.00\t0%\t7.00';
  const { supplierId, by } = village;
  const { priceListId } = await by.coordinator.does('importPriceListFile', { supplierId, text }, 'priceListId');
  const terms = { freight: birr(30), ceiling: birr(50_000), expiresAt: plan.endsAt };
  const pricesAlone = { quotedAt: plan.startsAt, evidence: { uri: 'file:shop.jpg', sha256: 'd'.repeat(64) } };
  const version = { supplierId, code: 'MILL', priceListId, terms, pricesAlone, evidence };
  const proposal = await by.coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
  await by.approver.does('decide', verdict(proposal));
  const roundId = await opened(village, proposal['agreementId'], 1);
  for (const { by: member, enterpriseId } of village.members)
    await member.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '25' }] });
  await billed(village, roundId);
  return roundId;
}

test('Three of four members pay for a round in time, and the fourth bill is written off', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const { coordinator, treasurer } = village.by;
  const [first, , , last] = village.members;
  const roundId = await orderSalt(village);
  await caughtUp(server);
  for (const { enterpriseId: id } of village.members.slice(0, 3)) {
    const paid = { direction: 'IN', amount: birr('132.50'), paidAt: '2026-01-05T02:00:00Z', reference: id };
    const payments = [{ party: { kind: 'MEMBER', id }, ...paid }];
    await village.by.cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments }, proposals)));
  }
  const [{ id: itemId }] = (await last!.by.ask('{ myObligations { id } }')).myObligations;
  await coordinator.doesApproved('recordJointAction', flour(village, { settlement: 'BILLED' }));
  await moveClock(server, '2026-08-01T08:00:00Z');
  await treasurer.doesApproved('writeOff', { itemId, reason: 'It has closed.' });
  const auditor = await giveRole(server, village, 'auditor', permit);
  await caughtUp(server);

  async function openMain(reader: Client, path: string) {
    const response = await (await signedIn(server, reader))(path);
    return [...parse(await response.text()).querySelectorAll('main')][0]!;
  }
  /** Follows each link to commitments, and returns the figure of each list. Its rows must be those of that figure. */
  async function followLinks(reader: Client, path: string): Promise<string[]> {
    const links = [...(await openMain(reader, `/village${path}`)).querySelectorAll('a')];
    const figures = [];
    for (const link of links.filter((anchor) => anchor.getAttribute('href')?.includes('/commitments'))) {
      const main = await openMain(reader, link.getAttribute('href')!);
      const rows = [...main.querySelectorAll('tbody tr')].map((row) => textOf(row.innerHTML));
      const figure = `${rows.filter((row) => row.includes('Kept')).length} of ${rows.length}`;
      expect(textOf(main.innerHTML)).toMatch(new RegExp(`Kept on time: ${figure} .*don’t count.*Dues.*past actions`));
      expect(/\d+ of \d+/.exec(textOf(link.innerHTML))?.[0] ?? figure).toBe(figure);
      figures.push(figure);
    }
    return figures.sort();
  }

  await step('each figure of the officers leads to exactly its commitments', async () => {
    const ofMembers = ['0 of 1', '1 of 1', '1 of 1', '1 of 1'];
    for (const path of ['', '/results/details']) expect(await followLinks(treasurer, path)).toEqual(['3 of 4']);
    for (const path of ['/results', '/results/kinds', '/results/months'])
      expect(await followLinks(treasurer, path)).toEqual(['3 of 4', '3 of 4']);
    expect(await followLinks(treasurer, '/results/members')).toEqual([...ofMembers, '3 of 4']);
    expect(await followLinks(treasurer, '/members')).toEqual(ofMembers);
    expect(await followLinks(treasurer, `/members/${last!.enterpriseId}`)).toEqual(['0 of 1']);
  });

  await step('so does the auditor’s report, and a member’s own record', async () => {
    expect(await followLinks(auditor, '/audit/report?from=2026-01-01&until=2026-08-01')).toEqual(['3 of 4']);
    expect(await followLinks(first!.by, '')).toEqual(['1 of 1']);
  });

  await step('but a member gets no commitment of another', async () => {
    const open = await signedIn(server, first!.by);
    const lists = ['results/commitments', `results/commitments?member=${last!.enterpriseId}`];
    for (const path of [...lists, `records/${last!.enterpriseId}/commitments`])
      expect([403, 404]).toContain((await open(`/village/${path}`)).status);
  });

  await step('a mistyped address is no fault of the server', async () => {
    const open = await signedIn(server, treasurer);
    const queries = ['member=a b!', `action=${first!.enterpriseId}`, 'cluster=x', 'from=1950-01-01', 'page=99999'];
    for (const path of ['records/a b!/commitments', ...queries.map((query) => `results/commitments?${query}`)])
      expect([path, (await open(`/village/${path}`)).status < 500]).toEqual([path, true]);
  });

  await step('the audit gives one saving for the round, with the parts that add up to it', async () => {
    const text = textOf((await openMain(auditor, `/village/audit/savings/${roundId}`)).innerHTML);
    expect(text).toMatch(/Members saved \D*127\.50.*gain or loss \D*132\.50.*Saved by acting together -\D*5\.00/);
    // That is the difference of the prices before the write-off.
    expect(text).not.toContain('170.00');
  });

  await step('and these pages fit a phone', async () => {
    const [page] = await signIn(server, village, [treasurer]);
    for (const path of ['results/commitments', `audit/savings/${roundId}`]) {
      await page.goto(`${server.url}/village/${path}`);
      await lookAt(page, async (shown) => expect(await layoutFaultsOf(shown, 360)).toEqual([]));
    }
  });
});
