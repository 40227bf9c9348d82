import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, kg } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { approvePayments, tickPayments } from './payments';
import { fillInSugar, foundWithTwoOfficers, read, submit } from './sugar';

describeInBrowser('Six members buy sugar at a known price', () => {
  let server: SpawnedServer;
  beforeAll(async () => void (server = await SpawnedServer.here()));
  afterAll(() => server.discard());

  it.each([
    ['without firms', 'plain', false],
    ['who are members', 'members', true],
  ])('with two officers %s', async (_title, name, areMembers) => {
    const village = await foundWithTwoOfficers(server, name, areMembers);
    const { by, members } = village;
    const pages = await signIn(server, village, [by.coordinator, by.treasurer, members[5]!.by]);
    const effort = new Effort();
    const watch = async (person: string, page: Page) => effort.watch(person, await openPhoneLike(page as HttpPage));
    const coordinator = await watch('coordinator', pages[0]);
    const treasurer = await watch('treasurer', pages[1]);
    const member = await watch('members', pages[2]);

    await read(coordinator, `${server.url}/${name}/purchases/new`);
    await fillInSugar(coordinator);
    expect(await flawsOf(coordinator)).toEqual([]);
    await submit(coordinator, 'Send for approval');
    const [address, purchaseId] = /.*(purchase_\w+)/.exec(coordinator.url())!;
    expect(await read(coordinator, address)).toMatch(/Waiting for.*treasurer/i);
    await read(treasurer, address);
    await submit(treasurer, 'Approve');

    const order = { purchaseId, termsVersion: 1, quantity: kg(50), maximumLandedUnitPrice: birr('8.80') };
    const officers = areMembers ? [by.coordinator, by.treasurer] : [];
    for (const [index, { enterpriseId, by: delegate }] of members.slice(0, 5).entries())
      await (officers[index] ?? delegate).does('makeCommitment', { ...order, enterpriseId });
    expect(await read(member, `${address}?quantity=150`)).toMatch(/You pay at most\s*1,320/);
    await submit(member, 'Order 150');

    await read(coordinator, address);
    await submit(coordinator, 'Confirm purchase');
    await read(coordinator, address);
    await submit(coordinator, 'Record delivery');
    await read(treasurer, address);
    await treasurer.getByLabel('Invoice number').fill('S-1');
    await treasurer.getByLabel('PDF of the invoice').setInputFiles({ ...paper, buffer: Buffer.from('%PDF-1.7 S-1') });
    await submit(treasurer, 'Accept delivery');
    await tickPayments(treasurer);
    await approvePayments(coordinator);
    if (areMembers) {
      const standIn = await watch('stand-in', pages[2]);
      await read(standIn, `${server.url}/${name}/tasks`);
      await approvePayments(standIn);
    }

    expect(await read(coordinator, address)).toMatch(/Members saved\s*760/);
    expect(await by.treasurer.ask(`{ bulkPurchase(id: "${purchaseId}") { phase } }`)).toEqual({
      bulkPurchase: { phase: 'CLOSED' },
    });
    expect(effort.count()).toEqual(areMembers ? { forms: 8, handOvers: 6 } : { forms: 7, handOvers: 5 });
  });
});
