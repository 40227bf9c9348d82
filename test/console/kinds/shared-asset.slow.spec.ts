import { eventually, proposals, verdict, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found, type Village, evidence } from '../../support/scenes/village';
import { pressInService, slot, personOf, press as newPress } from '../../support/scenes/workshop';
import { flawsOf, lookAt } from '../browser/browser';
import { choose, menuEntries, paper, send, signIn, type Locator, type Page } from '../driver';
import { correct, follow, openedForm, openInRow } from './mending';

test('The page of a shared asset lets people book it, join its waitlist, and record hand-overs and breakdowns', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const press = await pressInService(village);
  const { by, members } = village;
  const [first, second, custodian, coordinator] = await signIn(server, village, [
    members[0]!.by,
    members[1]!.by,
    by.inspector,
    by.coordinator,
  ]);

  const books = (day: number, from: string, until: string) => {
    const [{ enterpriseId, by }] = village.members as [Village['members'][number]];
    return by.does('requestBooking', { assetId: press, enterpriseId, purpose: 'Sesame', ...slot(day, from, until) });
  };
  const open = (page: Page, asset = press) => page.goto(`${server.url}/village/equipment/${asset}`);
  const openTime = async (page: Page, name: string | RegExp) => {
    await page.getByRole('link', { name }).first().click();
    return openedForm(page);
  };
  const times = (form: Locator, label: string) => form.getByLabel(label).locator('option').allTextContents();

  await step('offers no refund of a booking’s prepayment until the booking is released', async () => {
    const { treasurer, cashier } = village.by;
    const { enterpriseId: id, by } = village.members[1]!;
    const request = { assetId: press, enterpriseId: id, ...slot(9, '08:00', '12:00') };
    const { bookingId } = await by.does('requestBooking', request, 'bookingId');
    const payment = { party: { kind: 'MEMBER', id }, direction: 'IN', amount: birr('200'), reference: 'Cash' };
    const entered = { payments: [{ ...payment, paidAt: '2026-01-05T08:00:00Z' }] };
    await cashier.does('decide', verdict(await treasurer.does('enterPayments', entered, proposals)));
    const refunds = async () => {
      const { me } = await treasurer.ask('{ me { toDo { subject { __typename } } } }', {}, cashier.token);
      return (me.toDo as { subject: { __typename: string } }[]).filter(
        ({ subject }) => subject.__typename === 'AccountItem',
      ).length;
    };
    expect(await refunds()).toBe(0);
    await by.does('releaseBooking', { bookingId });
    expect(await eventually(refunds, (count) => count > 0)).toBe(1);
  });

  await step('offers 9:20 and then full hours after a booking until 9:20', async () => {
    await books(6, '08:00', '09:20');
    await open(second);
    const free = await openTime(second, '9:20 – 18:00');
    expect((await times(free, 'From')).slice(0, 3)).toEqual(['9:20', '10:00', '11:00']);
    expect((await times(free, 'Until')).at(-1)).toBe('18:00');
  });

  await step('keeps the form open with the rest of the day, if somebody else was quicker', async () => {
    await open(second);
    const friday = await openTime(second, 'Friday');
    const { enterpriseId, by: quicker } = members[0]!;
    const request = { assetId: press, enterpriseId, ...slot(9, '08:00', '10:00') };
    const { bookingId } = await quicker.does('requestBooking', request, 'bookingId');
    await friday.getByRole('button').click();
    expect(await second.getByRole('alert').count()).toBe(1);
    // No other time is chosen in place of the one that is gone.
    expect((await times(friday, 'From')).slice(0, 2)).toEqual(['', '10:00']);
    await quicker.does('releaseBooking', { bookingId });
  });

  await step(
    'lets a member join the waitlist of a full day, and confirm a slot that another one releases',
    async () => {
      await books(7, '08:00', '18:00');
      await open(second);
      const full = second.getByRole('link', { name: 'Fully booked: 8:00 – 18:00' });
      expect(await full.count()).toBe(1);
      await send(second, 'Join waiting list');
      await second.getByText('You are on the waiting list').waitFor();

      await open(first);
      const booking = first.getByRole('row').filter({ hasText: 'Wednesday' });
      await choose(first, 'Shorten', booking);
      await openedForm(first).getByLabel('From').selectOption('10:00');
      await send(first, 'Shorten booking');
      await first.getByText('10:00 – 18:00').first().waitFor();
      const kept =
        'query ($id: ID!) { sharedAsset(id: $id) { bookings(first: 9, statuses: [CONFIRMED]) { nodes { purpose } } } }';
      const { sharedAsset } = await village.members[0]!.by.ask(kept, { id: press });
      expect(sharedAsset.bookings.nodes).toEqual([{ purpose: 'Sesame' }, { purpose: 'Sesame' }]);
      await open(second);
      await send(second, 'Confirm booking');
      expect(await second.getByText('You are on the waiting list').count()).toBe(0);
      expect(await flawsOf(first)).toEqual([]);
    },
  );

  await step('lets a coordinator book for a member without a phone, from what the member signed', async () => {
    await open(coordinator);
    await coordinator.getByRole('link', { name: 'Book for a member without a phone' }).click();
    await coordinator.getByRole('combobox', { name: 'Member' }).selectOption({ label: 'Presser 1' });
    await coordinator.getByRole('button', { name: 'Show free times' }).click();
    const thursday = await openTime(coordinator, 'Thursday');
    const books = async (): Promise<void> => {
      await thursday.getByLabel('Photo of what the member signed').setInputFiles(paper);
      await thursday.getByRole('button', { name: 'Book for Presser 1' }).click();
    };
    await thursday.getByLabel('From').selectOption('14:00');
    await books();
    await coordinator.getByRole('alert').getByText('The end has to be after the start').waitFor();
    await thursday.getByLabel('Until').selectOption('18:00');
    await books();
    const { treasurer } = village.by;
    const waiting = await eventually(
      () => treasurer.ask('{ proposals { id } }'),
      ({ proposals }) => proposals.length > 0,
    );
    // The coordinator sees that it waits, and does not book again.
    await open(coordinator);
    await coordinator
      .getByRole('listitem')
      .filter({ hasText: /Presser 1.*14:00.*Waiting for approval/ })
      .waitFor();
    await treasurer.does('decide', verdict(waiting));
    const booking = second.getByRole('row').filter({ hasText: '14:00 –' });
    const seen = () => open(second).then(() => booking.count());
    expect(await eventually(seen, (count) => count > 0)).toBe(1);
    await open(coordinator);
    const booked = coordinator.getByRole('row').filter({ hasText: 'Thursday' });
    await choose(coordinator, 'Cancel booking', booked);
    await send(coordinator, 'Cancel booking');
    expect(await eventually(seen, (count) => count === 0)).toBe(0);
  });

  await step('lets a custodian record the hand-over and the return from tasks on the home page', async () => {
    const exchange = async (title: string, button: string): Promise<void> => {
      const link = custodian.getByRole('listitem').filter({ hasText: title }).getByRole('link');
      await eventually(
        () => custodian.goto(`${server.url}/village`).then(() => link.count()),
        (count) => count === 1,
      );
      await link.click();
      await send(custodian, button);
    };
    await exchange('Hand over equipment', 'Record hand-over');
    await exchange('Take back equipment', 'Record return');
    await custodian.goto(`${server.url}/village`);
    expect(await custodian.getByText('Take back equipment').count()).toBe(0);
  });

  await step('lets a member pick several days of an asset that is open day and night', async () => {
    const other = await pressInService(village, { openingHours: [], maximumMinutes: 10_080 });
    await open(second, other);
    const thursday = await openTime(second, /Thursday.*All day/);
    await thursday.getByLabel('Until').selectOption('Sun 11 Jan, 18:00');
    await thursday.getByRole('button', { name: /^Book for/ }).click();
    await second.getByLabel('Yes, book at this price').check();
    await second.getByRole('button', { name: /^Book for/ }).click();
    await second.getByText('0:00 – 11 January, 18:00').waitFor();
  });

  await step('lets a coordinator correct a use of a retired asset, with a second person’s approval', async () => {
    const other = await pressInService(village);
    const { enterpriseId, by } = village.members[1]!;
    const request = { assetId: other, enterpriseId, ...slot(5, '13:00', '15:00') };
    const { bookingId } = await by.does('requestBooking', request, 'bookingId');
    const { inspector, treasurer } = village.by;
    await inspector.does('recordHandOver', { bookingId, condition: 'GOOD' });
    await inspector.does('recordReturn', { bookingId, condition: 'GOOD' });
    await village.by.coordinator.doesApproved('retireAsset', { assetId: other, reason: 'Worn out' });
    await open(coordinator, other);
    await coordinator.getByText('Retired on 5 January.').waitFor();
    await follow(coordinator, 'Uses');
    await openInRow(coordinator, 'Presser 1', 'Correct');
    await lookAt(coordinator, async (shown) => {
      expect(await shown.locator('html').evaluate(({ scrollWidth }) => scrollWidth)).toBe(360);
    });
    const day = '2026-01-05';
    const corrects = (from: string, until: string) =>
      correct(coordinator, { 'Handed over at': `${day}T${from}`, 'Returned at': `${day}T${until}` });
    await corrects('09:00', '10:00');
    const wrong = await treasurer.ask('{ proposals { id } }');
    await treasurer.does('decide', verdict(wrong, 'AGAINST', 'The paper says eleven.'));
    await open(coordinator, other);
    await coordinator.getByText('The paper says eleven.').waitFor();
    await follow(coordinator, 'Uses');
    await openInRow(coordinator, 'Presser 1', 'Correct');
    await corrects('09:00', '11:00');
    await coordinator
      .getByRole('listitem')
      .filter({ hasText: /Presser 1.*had the machine at another time, 5 January, 9:00 – 11:00/ })
      .waitFor();
    const bills = 'amount { amount } correctedAmount { amount }';
    const correction = await treasurer.ask(`{ proposals { id correctedUse { ${bills} } } }`);
    // At nine, bookings were not open yet. The use has the tariff with which they were opened.
    const correctedUse = { amount: { amount: '40.00' }, correctedAmount: { amount: '100.00' } };
    expect(correction.proposals).toMatchObject([{ correctedUse }]);
    await treasurer.does('decide', verdict(correction));
    const used = 'query ($id: ID!) { booking(id: $id) { handOver { at } return { usedMinutes } } }';
    const { booking } = await treasurer.ask(used, { id: bookingId });
    expect(booking).toEqual({
      handOver: { at: '2026-01-05T06:00:00.000Z' },
      return: { usedMinutes: 120 },
    });
  });

  await step('lets its custodian record a breakdown and its end, and a coordinator retire it', async () => {
    const other = await pressInService(village);
    await open(custodian, `${other}/settings`);
    expect(await menuEntries(custodian)).not.toContain('Retire it for good');
    await open(custodian, other);
    await choose(custodian, 'Report downtime');
    await send(custodian, 'Take out of service', { 'Expected back in service': '2026-01-08T12:00' });
    await open(second, other);
    await second.getByText('Out of service until Thursday 8 January, 12:00.').waitFor();
    await send(custodian, 'Return to service');
    expect(await custodian.getByRole('button', { name: 'Return to service' }).count()).toBe(0);

    await open(coordinator, other);
    await choose(coordinator, 'Retire it for good');
    await send(coordinator, 'Retire equipment', { Why: 'Worn out' });
    const { treasurer } = village.by;
    const waiting = await eventually(
      () => treasurer.ask('{ proposals(kinds: [CHANGE]) { id } }'),
      ({ proposals }) => proposals.length > 0,
    );
    await treasurer.does('decide', { decisions: [{ proposalId: waiting.proposals[0].id, verdict: 'FOR' }] });
    const phase = coordinator.locator('tr', { has: coordinator.locator(`a[href*="${other}"]`) }).locator('.badge');
    await eventually(
      () => coordinator.goto(`${server.url}/village/equipment`).then(() => phase.innerText()),
      (shown) => shown === 'Retired',
    );
  });

  await step('takes the invoice’s total for a machine that a grant helps to pay', async () => {
    const { coordinator: officer, inspector } = village.by;
    const { assetId: actionId } = await officer.does(
      'registerAsset',
      newPress(village, await personOf(inspector)),
      'assetId',
    );
    await officer.does('openFunding', { actionId, target: birr('40000'), closesAt: '2026-01-20T08:00:00Z' });
    await officer.does('recordGrant', {
      actionId,
      grantor: 'Ministry',
      goesBack: 'NEVER',
      amount: birr('40000'),
      evidence,
    });
    await officer.does('closeFunding', { actionId });
    await open(second, actionId);
    await second.getByText(/Waiting for the coordinator to buy it/).waitFor();
    await open(coordinator, actionId);
    await coordinator.getByLabel('It is new to us').check();
    await send(coordinator, 'Record purchase', { 'Purchase price': '40,000', 'Expected life': '10' });
    const [treasurer] = await signIn(server, village, [village.by.treasurer]);
    await open(treasurer, actionId);
    await treasurer.getByText(/Approve the purchase for 40,000.00/).waitFor();
    await treasurer.getByRole('button', { name: /Approve 40,000.00/ }).waitFor();
  });

  await step('bills the booked time until a member’s breakdown, on one invoice for the month', async () => {
    const other = await pressInService(village, { isBilledAsBooked: true, isInvoicedMonthly: true });
    const { enterpriseId, by } = village.members[1]!;
    for (const day of [6, 7])
      await by.does('requestBooking', { assetId: other, enterpriseId, ...slot(day, '08:00', '12:00') });
    await moveClock(server, '2026-01-07T06:00:00.000Z');
    await eventually(
      () => open(second, other).then(() => second.getByText('In use').count()),
      (count) => count === 1,
    );
    await choose(second, 'Report a breakdown');
    await send(second, 'Report breakdown', { 'What is broken?': 'The belt tore' });
    await custodian.goto(`${server.url}/village`);
    await custodian.getByText('Confirm the breakdown').waitFor();
    await open(custodian, other);
    await custodian.getByText('The belt tore').waitFor();
    await send(custodian, 'Confirm breakdown', { 'Expected back in service': '2026-01-09T08:00' });
    await open(second, other);
    await second.getByText('Out of order: 8:00 – 18:00').waitFor();

    await moveClock(server, '2026-02-01T06:00:00.000Z');
    const query = '{ memberInvoices(first: 9) { nodes { id number paymentReference total { amount } } } }';
    const { memberInvoices } = await eventually(
      () => by.ask(query),
      (found) => found.memberInvoices.nodes.length > 0,
    );
    expect(memberInvoices.nodes).toMatchObject([{ number: '000001', total: { amount: '250.00' } }]);
    const items =
      '{ accountItems(first: 99, kinds: [CHARGE]) { nodes { invoiceNumber paymentReference amount { amount } } } }';
    const { paymentReference } = memberInvoices.nodes[0];
    const charge = { invoiceNumber: '000001', paymentReference, amount: { amount: '250.00' } };
    expect((await village.by.treasurer.ask(items)).accountItems.nodes).toContainEqual(charge);
  });
});
