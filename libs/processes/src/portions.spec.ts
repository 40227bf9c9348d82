import { setImmediate as nextTurn } from 'node:timers/promises';
import { range } from 'es-toolkit';
import { TransientFault, type CommandRequest, type Outcome } from '@jointly/event-store';
import { Portions, type AwaitReadModels } from './portions';

interface Scene {
  readonly awaitReadModels?: AwaitReadModels;
  /** The error of the first command. */
  readonly fault?: Error;
  readonly areUnrelated?: boolean;
}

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
  const requests = range(200).map((number) => ({ data: { number } }) as unknown as CommandRequest);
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
});
