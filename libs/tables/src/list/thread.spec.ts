import { readListInThread } from '..';
import { prices } from '../price-list/kind';

const read = (text: string) => readListInThread(prices, { content: Buffer.from(text), known: { currency: 'EUR' } });

describe('A file that is read in a worker thread', () => {
  it('yields its rows to the caller', async () => {
    expect((await read('Code,Name,Price,VAT\nA1,Oats,5.00,7')).rows).toMatchObject([{ value: { name: 'Oats' } }]);
  });

  it('yields only its own rows after other files were read, whether those could be read or not', async () => {
    const names = ['Rye', 'Barley', '', 'Teff'];
    const files = names.map((name) => (name ? `Code,Name,Price,VAT\nA1,${name},5.00,7` : '%PDF-1.4'));
    const readings = await Promise.all(files.map((file) => read(file).catch(() => undefined)));
    expect(readings.map((reading) => reading?.rows[0]?.value?.name ?? '')).toEqual(names);
  });

  it.each([
    [1, 'READ'],
    [20, 'TOO_LARGE'],
  ])('and has had %i s of processor time after 30 s ends as %s', async (seconds, outcome) => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setTimeout', 'clearTimeout', 'performance'] });
    const usage = jest.spyOn(process, 'cpuUsage').mockReturnValue({ user: seconds * 1e6, system: 0 });
    const reading = read(`Code,Name,Price,VAT\nA${seconds},Millet,5.00,7`);
    // The task begins in a later microtask.
    await Promise.resolve();
    jest.advanceTimersByTime(30_000);
    jest.useRealTimers();
    usage.mockRestore();
    expect(await reading.then(() => 'READ').catch(({ reason }: { reason: string }) => reason)).toBe(outcome);
  });

  it('yields the reason if it cannot be read', async () => {
    await expect(read('%PDF-1.7')).rejects.toMatchObject({ reason: 'OTHER_FORMAT' });
  });
});
