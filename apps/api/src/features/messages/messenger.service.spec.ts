import { setImmediate as turn } from 'node:timers/promises';
import { ProjectionStatus } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { CodeDeliveries } from './code-deliveries.service';
import { Messenger } from './messenger.service';

it('A server stops at once while its messages wait for read models that are being prepared', async () => {
  const status = new ProjectionStatus(readModels, undefined, undefined, { endAtStart: 9n, count: () => 9 });
  const clock = { now: () => '2026-01-12T09:00:00.000Z' };
  const models = { status, clock, contacts: ['EMAIL'], head: () => Promise.resolve(9n) };
  const log = { error: jest.fn() };
  const installation = { models, channels: {}, health: { others: [] } };
  const codes = new CodeDeliveries(installation as never, log as never);
  const messenger = new Messenger(installation as never, log as never, {} as never, {} as never, codes, {
    readAll: () => Promise.resolve(),
  } as never);
  messenger.start();
  await turn();
  const stopped = messenger.onModuleDestroy().then(() => 'stopped');
  expect(await Promise.race([stopped, turn('waits')])).toBe('stopped');
  expect(log.error).not.toHaveBeenCalled();
});
