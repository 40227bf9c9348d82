import { cheeseDelivered } from '../../support/scenes/cheese';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';
import { signIn, type Page } from '../driver';

const text = async (page: Page) => (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');

test('When a bill is raised from 40.00 to 50.00, it is disputed as one debt', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, supplierId, members } = village;
  const proposer = await giveRole(server, village, 'one', { role: 'MEDIATOR' });
  const approver = await giveRole(server, village, 'two', { role: 'MEDIATOR' });
  const purchaseId = await cheeseDelivered(server, village);
  const invoice = (total: number) => {
    return { purchaseId, supplierId, number: 'D-1', evidence, lines: [{ kind: 'GOODS', amount: birr(total) }] };
  };
  const { bulkPurchase } = await by.treasurer.does('recordInvoice', invoice(80), 'bulkPurchase { invoices { id } }');
  await moveClock(server, '2026-04-01T08:00:00.000Z');
  await by.treasurer.does('voidInvoice', { invoiceId: bulkPurchase.invoices[0].id, reason: 'Too low.' });
  await by.treasurer.does('recordInvoice', invoice(100));
  await caughtUp(server);
  const { by: delegate, enterpriseId } = members[0]!;
  const [{ id: billId }] = (await delegate.ask('{ myObligations { id } }')).myObligations;
  const [treasurer, member, mediator] = await signIn(server, village, [by.treasurer, delegate, proposer]);
  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);

  await step('says that a write-off or a dispute covers both parts', async () => {
    await open(treasurer, `money/items/${billId}`);
    expect(await text(treasurer)).toContain('covers all its parts. Open the part of 10.00 ETB');
    await open(member, `disputes/${billId}`);
    expect(await text(member)).toMatch(/50\.00.*Open dispute/);
  });

  await step('is named in the annual statement’s figures once mediators reduce it', async () => {
    const claim = { enterpriseId, lineId: billId, reason: 'WRONG_FIGURE', statement: 'Too much.' };
    const { disputeId } = await delegate.does('openDispute', claim, 'disputeId');
    const outcome = { disputeId, amount: birr(35), grounds: 'It was mouldy.' };
    await approver.does('decide', verdict(await proposer.does('proposeDisputeOutcome', outcome, proposals)));
    await caughtUp(server);
    const { annualStatement } = await by.treasurer.ask(
      '{ annualStatement { reducedByMediators { amount { amount } } } }',
    );
    expect(annualStatement.reducedByMediators.amount.amount).toBe('15.00');
  });

  await step('offers no dispute about the reduction itself', async () => {
    await open(member, 'money');
    await member.getByText('Account history').first().click();
    const reduction = member.getByRole('row').filter({ hasText: '-15.00' });
    expect([await reduction.count(), await reduction.getByText('Report a problem').count()]).toEqual([1, 0]);
  });

  await step('is found by a mediator after the decision', async () => {
    await mediator.getByRole('link', { name: 'Disputes' }).first().click();
    await mediator.getByRole('link', { name: 'Oilseed for spring' }).click();
    expect(await text(mediator)).toContain('It was mouldy.');
  });

  await step('has no explanation for a malformed member', async () => {
    for (const memberId of ['a%20b', 'nobody'])
      expect([memberId, (await open(treasurer, `why/${purchaseId}/${memberId}`))?.status()]).toEqual([memberId, 404]);
  });
});
