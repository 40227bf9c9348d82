import { setImmediate as nextTurn } from 'node:timers/promises';
import { range } from 'es-toolkit';
import { TransientFault, type CommandRequest, type Outcome } from '@jointly/event-store';
import type { RecordedEvent } from '@jointly/kernel';
import { Portions, type AwaitReadModels } from './portions';
import { createManagerProcess } from './process';

interface Scene {
  readonly awaitReadModels?: AwaitReadModels;
  /** The error of the first command. */
  readonly fault?: Error;
  readonly areUnrelated?: boolean;
}

const requests = range(200).map((number) => ({ data: { number } }) as unknown as CommandRequest);

/** Sends 200 commands at once. Each records one event. */
function send({ awaitReadModels, fault, areUnrelated }: Scene) {
  const executed: number[] = [];
  const execute = ({ data }: CommandRequest): Promise<Outcome> => {
    const number = Number(data['number']);
    if (fault && number === 0) return Promise.reject(fault);
    executed.push(number);
    const events = [{ metadata: { correlationId: areUnrelated ? `${number}` : 'dues' } }];
    return Promise.resolve({ events, position: BigInt(executed.length) } as unknown as Outcome);
  };
  const portions = new Portions(execute, awaitReadModels);
  return { executed, done: Promise.allSettled(requests.map((request) => portions.execute(request))) };
}

describe('Hundreds of consequences', () => {
  it('are executed in their order, and leave turns for others', async () => {
    const { executed, done } = send({});
    await nextTurn();
    expect(executed).toHaveLength(50);
    await done;
    expect(executed).toEqual(range(200));
  });

  it('pause while the read models are two portions behind', async () => {
    const awaitReadModels = jest.fn(() => new Promise<void>(() => undefined));
    const { executed } = send({ awaitReadModels });
    for (let turn = 0; turn < 10; turn++) await nextTurn();
    expect(executed).toHaveLength(100);
    expect(awaitReadModels.mock.calls).toEqual([[50n]]);
  });

  it('don’t wait for the read models if they follow from different commands', async () => {
    const awaitReadModels = jest.fn(() => Promise.resolve());
    await send({ awaitReadModels, areUnrelated: true }).done;
    expect(awaitReadModels).not.toHaveBeenCalled();
  });

  it.each([
    ['end with the portion of a command that will be sent again', new TransientFault('The log is busy.'), 50],
    ['go on after a command that has failed for good', new Error('The input is wrong.'), 200],
  ])('%s', async (_title, fault, end) => {
    const { executed, done } = send({ fault });
    await done;
    expect(executed).toEqual(range(1, end));
  });

  it('fail in their order while the log is busy, so that they are sent again in that order', async () => {
    const portions = new Portions(() => Promise.reject(new TransientFault('The log is busy.')));
    const failed: number[] = [];
    await Promise.all(requests.map((request, number) => portions.execute(request).catch(() => failed.push(number))));
    expect(failed).toEqual(range(200));
  });

  it('have all ended when their event fails, so that none is left when the server stops', async () => {
    const execute = jest.fn().mockResolvedValue({ events: [], position: 0n });
    const portions = new Portions(execute.mockRejectedValueOnce(new Error('The input is wrong.')));
    const dues = createManagerProcess({ name: 'dues', react: () => requests }, (request) => portions.execute(request));
    await expect(dues.handle({ metadata: {} } as RecordedEvent)).rejects.toThrow('The input is wrong.');
    expect(execute).toHaveBeenCalledTimes(200);
  });
});
