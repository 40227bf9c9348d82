import type { LogStatus } from '@jointly/event-store';
import { LogProbe } from './log-health';

const answering = () => Promise.resolve(7n);
const silent = () => new Promise<bigint>(() => undefined);

const running: LogStatus = { state: 'running', progressAt: Date.now() - 60_000, failedAttempts: 0 };
const held = (fruitless: number): LogStatus => ({
  state: 'retrying',
  progressAt: Date.now() - 60_000,
  failedAttempts: fruitless,
  error: 'The disk is full.',
});

describe('the health of the log', () => {
  it('is good while the log answers and is running', async () => {
    const probe = new LogProbe({ head: answering, status: () => running });
    expect(await probe.check()).toEqual({ ready: true, state: 'running', lag: 0 });
  });

  it('stays good if copying the log fails once, and turns bad after repeated failures without progress', async () => {
    const check = (fruitless: number) => new LogProbe({ head: answering, status: () => held(fruitless) }).check();
    expect(await check(4)).toEqual({ ready: true, state: 'retrying', lag: 60, error: 'The disk is full.' });
    expect(await check(5)).toMatchObject({ ready: false, lag: 60, error: 'The disk is full.' });
  });

  it('is bad once copying the log has stopped, and gives the reason', async () => {
    const stopped: LogStatus = { ...held(1), state: 'stopped', error: 'The copy is damaged.' };
    for (const head of [answering, () => Promise.reject(new Error('The log takes no more events.'))]) {
      const probe = new LogProbe({ head, status: () => stopped });
      expect(await probe.check()).toMatchObject({ ready: false, state: 'stopped', error: 'The copy is damaged.' });
    }
  });

  it('is bad if the log does not answer in time, and includes the status of the copy', async () => {
    const probe = new LogProbe({ head: silent, status: () => held(2) }, 20);
    expect(await probe.check()).toEqual({
      ready: false,
      state: 'retrying',
      lag: 60,
      error: 'The event log has given no answer for 0.02 s. The disk is full.',
    });
  });

  it('is bad if the log refuses the request', async () => {
    const head = () => Promise.reject(new Error('The event log does not answer.'));
    expect(await new LogProbe({ head, status: () => running }).check()).toMatchObject({
      ready: false,
      error: 'The event log does not answer.',
    });
  });

  it('sends only one probe to a log that does not answer, however often health is checked', async () => {
    let asked = 0;
    const head = () => (asked++, silent());
    const probe = new LogProbe({ head, status: () => running }, 5);
    await Promise.all([probe.check(), probe.check()]);
    await probe.check();
    expect(asked).toBe(1);
  });
});
