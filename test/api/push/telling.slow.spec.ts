import { verdict } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { step } from '../../support/harness/story';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { Applicant, openLink } from '../../support/scenes/joining';
import { pressInService, slot } from '../../support/scenes/workshop';
import { offerDeal, proposeDeal } from './deal';
import { addDevice } from './device';
import { foundTown } from './town';

test('Without any provider, the approver is told of a deal, and then the members', async () => {
  const { server, service, village, devices, at } = await foundTown(2);
  const approver = await addDevice(server, service, village.by.approver);
  const [first, second] = devices.map(({ inbox }) => inbox);
  const [member, other] = village.members;
  const proposed = await proposeDeal(village);
  const { purchaseId } = proposed;

  await step('the approval leads to its own page', async () => {
    const { title, path } = await approver.inbox.next();
    expect({ title, path }).toEqual({
      title: expect.stringMatching(/^Sugar: /),
      path: `/village/tasks/${proposed['proposals'][0].id}`,
    });
  });

  await step('the deal has its price, lasts until its deadline, and is in each person’s language', async () => {
    await other!.by.does('chooseMessages', { stopped: [], language: 'fr' });
    await village.by.approver.does('decide', verdict(proposed));
    expect(await first!.next()).toMatchObject({
      title: 'New deal: “Sugar”',
      body: 'Sugar from Seed Union: 8.00 ETB per kg. Shop price: 10.00. You save 20%. Order by 15 January, 12:00.\nVillage',
      path: `/village/purchases/${purchaseId}?for=${member!.enterpriseId}`,
      headers: { ttl: String(10 * 86_400 + 3_600), urgency: 'high', topic: expect.stringMatching(/^[\w-]{32}$/) },
    });
    expect(await second!.next()).toMatchObject({ language: 'fr', body: expect.stringContaining('8,00') });
  });

  await step('only who has not answered is reminded, from their chosen hour, in place of the first one', async () => {
    const order = { purchaseId, termsVersion: 1, quantity: kg(20), maximumLandedUnitPrice: birr(8) };
    await other!.by.does('makeCommitment', { ...order, enterpriseId: other!.enterpriseId });
    await at(14, '12:10');
    const reminder = await first!.next();
    expect(reminder.title).toMatch(/^Reminder: .*Sugar/);
    expect(reminder.tag).toBe(first!.received[0]!.tag);
    await village.by.coordinator.does('sendNotice', { text: 'Bring bags.' });
    expect(await second!.next()).toMatchObject({ title: 'Avis', body: expect.stringContaining('Bring bags.') });
  });
});

test('Members are told of suggestions, splits, changed bookings and notices, but not of their own', async () => {
  const { village, devices, at } = await foundTown(2);
  const [own, others] = devices.map(({ inbox }) => inbox);
  const [author, reader] = village.members;
  const { coordinator } = village.by;
  await coordinator.doesApproved('changeRules', { membersMayStart: true });
  const suggest = (text: string) =>
    author!.by.does(
      'suggestJointAction',
      { enterpriseId: author!.enterpriseId, kind: 'PURCHASE', quantity: kg(5), text },
      'suggestionId',
    );

  await step('a suggestion', async () => {
    const { suggestionId } = await suggest('salt');
    const path = `/village/suggestions/${suggestionId}`;
    expect(await others!.next()).toMatchObject({ title: 'Presser 0 asks: who else needs salt?', path });
  });

  await step('what follows within a few minutes becomes one', async () => {
    for (const text of ['sacks', 'rope']) await suggest(text);
    await at(5, '11:04');
    expect(await others!.next()).toMatchObject({
      title: 'Presser 0 asks: who else needs rope?, and 1 more',
      body: 'Presser 0 asks: who else needs sacks?\nVillage',
      path: expect.stringContaining('/village/suggestions/'),
    });
  });

  await step('a notice, at once', async () => {
    await coordinator.does('sendNotice', { text: 'The <b>gate</b> is open.' });
    for (const inbox of [own, others])
      expect(await inbox!.next()).toMatchObject({ body: 'Almaz writes: The <b>gate</b> is open.\nVillage' });
  });

  await step('a split, without its amount', async () => {
    const rows = village.members.map(({ enterpriseId }) => ({ enterpriseId }));
    await at(5, '12:00');
    const split = await author!.by.does(
      'splitExpense',
      { ...rows[0], title: 'Tape', paid: birr(774), rows },
      'proposals { id }',
    );
    await coordinator.does('decide', verdict(split));
    expect(await others!.next()).toMatchObject({ title: 'Check your share of “Tape”', body: 'Village' });
  });

  await step('a booking that is lost', async () => {
    const assetId = await pressInService(village);
    await reader!.by.does('requestBooking', {
      assetId,
      enterpriseId: reader!.enterpriseId,
      ...slot(9, '09:00', '11:00'),
    });
    await village.by.inspector.does('reportDowntime', {
      assetId,
      cause: 'BREAKDOWN',
      expectedEndAt: '2026-01-10T08:00:00Z',
    });
    await at(5, '13:00');
    expect((await others!.next()).title).toMatch(/^Your booking of “.*” on 9 January is cancelled/);
  });
});

test('What happens at night waits until 7, and a new device gets nothing that was there before', async () => {
  const { server, service, village, devices, at } = await foundTown(1);
  const { inbox } = devices[0]!;
  const overseas = await found(server, 'overseas', 1, undefined, { timeZone: 'America/Lima' });
  const awake = await addDevice(server, service, overseas.members[0]!.by);
  await at(5, '22:00');
  await offerDeal(village);
  for (const text of ['Good afternoon.', 'It is still day here.']) {
    await overseas.by.coordinator.does('sendNotice', { text });
    expect((await awake.inbox.next()).body).toContain(text);
  }
  expect(inbox.received).toEqual([]);
  await at(6, '07:00');
  expect((await inbox.next()).title).toContain('Sugar');

  const later = await addDevice(server, service, village.members[0]!.by);
  await village.by.coordinator.does('sendNotice', { text: 'Bring bags.' });
  expect(await later.inbox.next()).toMatchObject({ title: 'Notice' });
});

test('The longest texts fit into a push', async () => {
  const { village, devices, at } = await foundTown(1);
  await at(5, '22:00');
  for (const letter of ['🌽', '"', '🥑']) await village.by.coordinator.does('sendNotice', { text: letter.repeat(150) });
  await offerDeal(village, '🥭'.repeat(50));
  await at(6, '07:00');
  const { bytes, title } = await devices[0]!.inbox.next();
  expect(title).toContain('and 3 more');
  expect(bytes).toBeLessThan(2_700);
});

test('A coordinator is told of each request to join and each split, and what follows closely only updates that', async () => {
  const { server, service, village, at } = await foundTown(2);
  const { coordinator } = village.by;
  await coordinator.doesApproved('changeRules', { membersMayStart: true });
  const link = await openLink(coordinator);
  const { inbox } = await addDevice(server, service, coordinator);
  const rows = village.members.map(({ enterpriseId }) => ({ enterpriseId }));
  const split = (title: string) =>
    village.members[0]!.by.does('splitExpense', { ...rows[0], title, paid: birr(30), rows }, 'proposals { id }');

  await step('a split that follows an approved one is told too', async () => {
    const tape = await split('Tape');
    await inbox.next();
    await coordinator.does('decide', verdict(tape));
    await village.members[0]!.by.does('suggestJointAction', {
      ...rows[0],
      kind: 'PURCHASE',
      quantity: kg(5),
      text: 'salt',
    });
    await at(5, '12:00');
    await inbox.next();
    const rope = await split('Rope');
    expect((await inbox.next()).title).toContain('Presser 0 wants to split');
    await coordinator.does('decide', verdict(rope));
  });

  await step('a request to join is told although the log has no event for it', async () => {
    await at(5, '13:00');
    await Applicant.asks(server, link, 'Dan Reed', 'Damson');
    const first = await inbox.next();
    expect(first).toMatchObject({ title: '1 person asks to join', path: '/village/members/requests', isQuiet: false });
    await Applicant.asks(server, link, 'Eve Moss', 'Elder');
    await at(5, '13:01');
    expect(await inbox.next()).toMatchObject({ title: '2 people ask to join', tag: first.tag, isQuiet: true });
  });
});

test('A member is told what others do with its bookings, and not of its own changes', async () => {
  const { village, devices, at } = await foundTown(1);
  const { inbox } = devices[0]!;
  const { by: member, enterpriseId } = village.members[0]!;
  const { coordinator, treasurer } = village.by;
  const assetId = await pressInService(village, { approval: 'REQUIRED' });
  const book = (day: number) =>
    member.does(
      'requestBooking',
      { assetId, enterpriseId, ...slot(day, '09:00', '11:00') },
      'bookingId proposals { id }',
    );
  const told = async (time: string) => {
    await at(5, time);
    return (await inbox.next()).title;
  };
  const own = await book(8);
  await member.does('releaseBooking', { bookingId: own['bookingId'] });
  const requested = await book(9);
  await coordinator.does('decide', verdict(requested));
  expect(await told('12:00')).toBe('Your booking of “Filter press” on 9 January is confirmed');

  const move = { bookingId: requested['bookingId'], evidence, ...slot(12, '09:00', '11:00') };
  await treasurer.does('decide', verdict(await coordinator.does('changeBooking', move, 'proposals { id }')));
  expect(await told('13:00')).toBe('Your booking of “Filter press” has a new time on 12 January');

  const { myBookings } = await member.ask('{ myBookings(first: 10) { nodes { id status } } }');
  const { id: bookingId } = myBookings.nodes.find(({ status }: { status: string }) => status === 'REQUESTED');
  await coordinator.does('releaseBooking', { bookingId, evidence });
  expect(await told('14:00')).toBe('Your booking of “Filter press” on 12 January was cancelled for you');
});

test('A lock screen shows that there is a bill, but not its amount, its purpose or that it is unpaid', async () => {
  const { server, service, village, devices, at } = await foundTown(1);
  const { treasurer } = village.by;
  const period = { periodStartsAt: '2025-12-31T21:00:00Z', periodEndsAt: '2026-12-31T21:00:00Z' };
  const dues = {
    title: 'Fine for Presser 0',
    ...period,
    rates: [{ amount: birr(774) }],
    dueAt: '2026-01-12T21:00:00Z',
  };
  await treasurer.doesApproved('proposeDues', dues);
  const { inbox } = devices[0]!;
  expect(await inbox.next()).toMatchObject({
    title: 'You have a new bill',
    body: 'The deadline is 12 January.\nVillage',
  });
  const officer = await addDevice(server, service, treasurer);
  await at(12, '09:00');
  expect(await inbox.next()).toMatchObject({ title: 'Reminder: Please check your account', body: 'Village' });
  await at(13, '09:00');
  expect(await inbox.next()).toMatchObject({ title: 'Please check your account', body: 'Village' });

  const { title, path } = await officer.inbox.next();
  const page = await (await signedIn(server, treasurer))(path);
  expect([title, page.status]).toEqual([expect.stringContaining('Record payments'), 200]);
});
