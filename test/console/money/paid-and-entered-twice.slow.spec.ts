import type { Instant } from '@jointly/kernel';
import { readLanguageFile } from '@jointly/languages';
import { areRemindersPaused } from '@jointly/read-models';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, proposals, verdict } from '../../support/harness/client';
import { agreed } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { choose, openTask, paper, send, signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let [coordinator, treasurer, member] = [] as unknown as [Page, Page, Page];

const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
const text = async (page: Page) => (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');

/** The first member owes for a round. The second has ordered in a round that is still open. The others did nothing. */
beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 4, ['coordinator', 'approver', 'treasurer', 'inspector']);
  const { by, members, clusterId } = village;
  const { agreementId } = await agreed(village);
  const ordered = async (number: number) => {
    const round = { agreementId, number, clusterId, closesAt: '2026-01-20T00:00:00Z' };
    const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
    const { enterpriseId, by: delegate } = members[number - 1]!;
    await delegate.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'F1', quantity: '4' }] });
    return roundId;
  };
  const roundId = await ordered(1);
  await by.coordinator.does('changeRoundDeadline', { roundId });
  await by.coordinator.does('placeRoundOrder', { roundId });
  await by.inspector.does('recordRoundReceipt', { roundId, lines: [] });
  await by.treasurer.does('recordRoundInvoice', { roundId, number: 'A-1', total: birr(470), evidence });
  await by.treasurer.does('billRound', { roundId });
  await ordered(2);
  await caughtUp(server);
  [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, members[0]!.by]);
}, 240_000);
afterAll(() => server?.discard());

async function isPausedAt(now: string): Promise<boolean> {
  const { myObligations } = await village.members[0]!.by.ask('{ myObligations { paymentNotice { pauseEndsAt } } }');
  return areRemindersPaused(myObligations[0], now as Instant);
}

test('A member reports a payment in the console, and officers merge a member or a person that was entered twice', async () => {
  await step('A member that has paid', async () => {
    await step('reports the payment, and reads why the treasurer did not find it', async () => {
      await open(member, 'money');
      await send(member, 'Tell the treasurer', { Reference: 'QX17' });
      expect(await text(member)).toContain('The treasurer will check it');
      expect([await isPausedAt('2026-01-18T08:00:00Z'), await isPausedAt('2026-01-20T08:00:00Z')]).toEqual([
        true,
        false,
      ]);
      await open(treasurer, 'money/receive');
      expect(await text(treasurer)).toContain('Reported as paid');
      await openTask(treasurer, 'Check a payment that Presser 0 reported');
      expect(await text(treasurer)).toContain('QX17');
      await send(treasurer, 'Tell the member', { 'Message to the member': 'QX17 is not on our statement.' });
      await open(member, 'money');
      expect(await text(member)).toContain('QX17 is not on our statement.');
      expect(await isPausedAt('2026-01-06T08:00:00Z')).toBe(false);
    });

    await step('reads a refusal in the language of its app, with the same code', async () => {
      const { myObligations } = await village.members[0]!.by.ask('{ myObligations { id } }');
      const query = `mutation { withdrawPaymentNotice(input: { idempotencyKey: "again", itemId: "${myObligations[0].id}" }) { userErrors { code message } } }`;
      const authorization = `Bearer ${await server.token(village.members[0]!.login.subject)}`;
      const refusalIn = async (language: string) => {
        const headers = { authorization, 'content-type': 'application/json', 'accept-language': language };
        const answer = await fetch(`${server.url}/graphql`, {
          method: 'POST',
          headers,
          body: JSON.stringify({ query }),
        });
        return JSON.parse(await answer.text()).data.withdrawPaymentNotice.userErrors[0];
      };
      const english = await refusalIn('en');
      const french = await refusalIn('en;q=0.5, am, fr-SN;q=0.8');
      expect([english.code, french.code]).toEqual(['NOT_FOUND', 'NOT_FOUND']);
      expect(french.message).toBe(readLanguageFile('fr')['refusal.NOT_FOUND']);
      expect(await refusalIn('am')).toEqual(english);
    });

    await step('adds the receipt, and owes nothing once two officers have booked the payment', async () => {
      await member.getByRole('link', { name: 'I have paid' }).click();
      await member.getByLabel('Receipt or bank slip').setInputFiles(paper);
      await send(member, 'Tell the treasurer');
      await openTask(treasurer, 'Check a payment that Presser 0 reported');
      const cameOn = treasurer.getByLabel('Day on which the money came');
      expect(await cameOn.inputValue()).toBe('');
      await cameOn.fill('2026-01-05');
      await treasurer.getByRole('button', { name: /^Record .*470/ }).click();
      await open(member, 'money');
      expect(await text(member)).toContain('A second officer has to approve it');
      const query = '{ accountItems(first: 1, kinds: [PAYMENT_IN]) { nodes { amount { amount } evidence { path } } } }';
      const [payment] = (await village.by.coordinator.ask(query)).accountItems.nodes;
      expect(payment.amount.amount).toBe('470.00');
      expect(await (await fetch(`${server.url}${payment.evidence.path}`)).text()).toBe(paper.buffer.toString());
      await open(coordinator, 'money/confirm');
      await send(coordinator, 'Approve selected');
      await open(member, 'money');
      expect(await text(member)).not.toContain('I have paid');
    });
  });

  await step('A member or a person that was entered twice', async () => {
    const entry = (index: number) => village.members[index]!;
    const listed = async () =>
      (
        await village.by.coordinator.ask('{ enterprises(first: 9, byName: true) { nodes { name } } }')
      ).enterprises.nodes.map(({ name }: { name: string }) => name);
    const delegatesOf = async (index: number): Promise<string[]> => {
      const query = 'query ($id: ID!) { enterprise(id: $id) { mandates { endedAt person { name } } } }';
      const { mandates } = (await village.by.coordinator.ask(query, { id: entry(index).enterpriseId })).enterprise;
      return mandates
        .flatMap((mandate: { endedAt: unknown; person: { name: string } }) =>
          mandate.endedAt ? [] : mandate.person.name,
        )
        .sort();
    };
    const openJoining = async (index: number) => {
      await open(coordinator, `members/${entry(index).enterpriseId}`);
      await choose(coordinator, 'Entered twice?');
    };
    const approve = async (): Promise<string> => {
      await open(treasurer, 'tasks');
      const card = await text(treasurer);
      await send(treasurer, 'Approve');
      await caughtUp(server);
      return card;
    };

    await step('can’t be merged if it has ordered something', async () => {
      await openJoining(1);
      await coordinator.getByLabel('Entry that stays').selectOption(entry(0).enterpriseId);
      await coordinator.getByRole('button', { name: 'Join members' }).click();
      expect(await text(coordinator)).toContain('Both entries have a history');
    });

    await step('leaves the list once a second officer approves, and its delegate acts for the original', async () => {
      await openJoining(2);
      await coordinator.getByLabel('Entry that stays').selectOption(entry(0).enterpriseId);
      await send(coordinator, 'Join members');
      expect(await text(coordinator)).toContain('You asked to join the two entries.');
      expect(await approve()).toMatch(/Join these two entries.*Presser 2.*Presser 0.*Delegate of Presser 2/);
      expect(await listed()).toEqual(['Presser 0', 'Presser 1', 'Presser 3']);
      expect(await delegatesOf(0)).toEqual(['Delegate of Presser 0', 'Delegate of Presser 2']);
    });

    await step('is not registered again when the list with the duplicate is imported again', async () => {
      const members = [{ name: 'Presser 2', registrationNumber: 'ET-Presser 2' }];
      await village.by.coordinator.does('registerEnterprises', { members, evidence });
      expect(await listed()).toEqual(['Presser 0', 'Presser 1', 'Presser 3']);
    });

    await step('is listed again after a coordinator separates it', async () => {
      await openJoining(0);
      await send(coordinator, 'Separate');
      await eventually(listed, (names) => names.length === 4);
      await caughtUp(server);
      expect(await delegatesOf(0)).toEqual(['Delegate of Presser 0']);
    });

    await step('passes a mandate to the person’s first entry, once two officers check its login', async () => {
      const { personId: id, login } = entry(1);
      const corrected = await village.by.coordinator.does('correctEntry', { id, login }, proposals);
      await village.by.treasurer.does('decide', verdict(corrected, 'FOR', undefined, login));
      await caughtUp(server);
      await openJoining(3);
      await coordinator.getByLabel('Duplicate').selectOption(entry(3).personId);
      await coordinator.getByLabel('Person who stays').selectOption(entry(1).personId);
      await send(coordinator, 'Join people');
      await approve();
      expect(await delegatesOf(3)).toEqual(['Delegate of Presser 1']);
    });
  });
});
