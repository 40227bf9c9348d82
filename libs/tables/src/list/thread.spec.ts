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

  it('yields the reason if it cannot be read', async () => {
    await expect(read('%PDF-1.7')).rejects.toMatchObject({ reason: 'OTHER_FORMAT' });
  });
});
