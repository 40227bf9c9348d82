import { Outbox } from './outbox';

it.each([
  [false, 'Not delivered.'],
  [true, undefined],
])('A failed message is a fault until its association is erased (erased: %s)', async (isErased, fault) => {
  const clock = { now: () => '2026-01-12T09:00:00.000Z' };
  const models = {
    clock,
    of: (association: string) => ({ association, clock, load: async () => ({ state: {} }), isErased: () => isErased }),
    status: { position: () => 1n },
    acrossAssociations: { associationIds: async () => ['village'] },
  };
  const outbox = new Outbox('PHONE', { installation: { models } } as never);
  outbox.fault = 'Not delivered.';
  outbox['schedule']['retrying'].add('village' as never);
  await outbox.listDue(1n);
  await outbox.sendAll([]);
  expect(outbox.fault).toBe(fault);
});
