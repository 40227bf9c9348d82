import { foundOnSharedServer } from '../scenes/shared-server';
import { caughtUp } from './caught-up';
import { enterWith, codesFor } from './sign-in';
import { eventsAfter } from './starting-over';
import { trialHeader } from './trials';

test('A trial of a form records nothing, although the same form is saved otherwise', async () => {
  const { server, village, home } = await foundOnSharedServer(1);
  const { me } = await village.by.treasurer.ask('{ me { person { id } } }');
  const [halves] = await codesFor(village, [me.person.id]);
  const cookie = (await enterWith(server, halves!.join(''))).headers.getSetCookie()[0]!.replace(/;.*/, '');
  // The API sends a command of its own for each payment of a list.
  const body = new URLSearchParams({
    do: 'enterPayments',
    idempotencyKey: 'first payment',
    'payments.0.party.kind': 'MEMBER',
    'payments.0.party.id': village.members[0]!.enterpriseId,
    'payments.0.direction': 'IN',
    'payments.0.amount.amount': '5',
    'payments.0.amount.currency': 'ETB',
    'payments.0.paidAt.start': '2026-01-05',
    'payments.0.reference': 'Slip 1',
  });
  const countEvents = () => caughtUp(server).then(async () => (await eventsAfter(server.directory)).length);
  const send = async (furtherHeaders: Record<string, string>) => {
    const countBefore = await countEvents();
    const headers = { cookie, origin: server.url, ...furtherHeaders };
    const answer = await fetch(`${home}/money`, { method: 'POST', redirect: 'manual', headers, body });
    await answer.text();
    return { isAccepted: answer.status === 303, isRecorded: (await countEvents()) > countBefore };
  };

  expect(await send({ [trialHeader]: 'true' })).toEqual({ isAccepted: false, isRecorded: false });
  expect(await send({})).toEqual({ isAccepted: true, isRecorded: true });
});
