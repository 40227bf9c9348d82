import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { appoint, birr, found } from '../../support/scenes/village';
import { hourly, local, personOf, press, slot } from '../../support/scenes/workshop';
import { choose, send, signIn } from '../driver';
import { approve, correct, openedForm, openInRow, shows } from './mending';

test('A member extends an overrun machine booking, and officers later correct the recorded use and its bill', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const user = members[0]!;
  const next = members[1]!;
  const neighbour = members[2]!;
  const [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, user.by]);
  const planer = press(village, await personOf(by.coordinator));
  const { assetId } = await by.coordinator.does('registerAsset', planer, 'assetId');
  await by.coordinator.does('recordAcquisition', { assetId, price: birr('10'), salvage: birr('0'), lifeYears: 10 });
  await by.coordinator.does('setTariff', { assetId, ...hourly, member: birr('50') });
  await by.coordinator.does('commissionAsset', { assetId });
  const address = `${server.url}/village/equipment/${assetId}`;
  const uses = `${address}/uses`;
  const book = ({ by: delegate, enterpriseId }: typeof user, from: string, until: string) =>
    delegate.does('requestBooking', { assetId, enterpriseId, ...slot(5, from, until) }, 'bookingId');

  await step('the member extends it after its end, until the next booking', async () => {
    const { bookingId } = await book(user, '12:00', '13:00');
    await book(next, '15:00', '16:00');
    await moveClock(server, local(5, '12:00'));
    await by.coordinator.does('recordHandOver', { bookingId, condition: 'GOOD' });
    await moveClock(server, local(5, '13:20'));
    await shows(member, address, 'Not returned yet');
    await choose(member, 'Extend');
    expect(await member.getByLabel('Keep it until').locator('option').allTextContents()).toEqual(['14:00', '15:00']);
    await member.getByLabel('Keep it until').selectOption('15:00');
    await send(member, 'Extend booking');
    await moveClock(server, local(5, '15:00'));
    await by.coordinator.does('recordReturn', { bookingId, condition: 'GOOD' });
    await moveClock(server, local(12, '12:00'));
  });

  await step('the form for other times states the new bill', async () => {
    await coordinator.goto(uses);
    await openInRow(coordinator, '12:00 – 15:00', 'Correct');
    expect(await correct(coordinator, { 'Returned at': '2026-01-05T14:00' })).toContain(
      'Presser 0 pays 100.00 ETB in place of 150.00 ETB',
    );
    await approve(treasurer, uses);
    await shows(member, uses, /100\.00\s+In place of 150\.00/);
  });

  await step('a delegate is asked to approve its move away from the treasurer’s firm', async () => {
    const officer = { personId: await personOf(by.treasurer), login: { subject: 'treasurer@village' } };
    await appoint(village, { ...user, ...officer }, { enterpriseId: user.enterpriseId, scopes: ['BOOK'] });
    await coordinator.goto(uses);
    await openInRow(coordinator, '12:00 – 14:00', 'Enter again');
    await openedForm(coordinator).getByLabel('Member').selectOption('Presser 1');
    await correct(coordinator, {});
    expect(await coordinator.getByRole('main').innerText()).toContain('The member is not billed or told yet');
    const waiting = '{ proposals { id } }';
    expect((await by.treasurer.ask(waiting)).proposals).toEqual([]);
    const [standIn] = await signIn(server, village, [neighbour.by]);
    await approve(standIn, `${server.url}/village/tasks`);
    await shows(coordinator, uses, /Presser 1\s+From the logbook/);
  });
});
