import { readListInThread } from '..';
import { prices } from '../price-list/kind';

const read = (text: string) => readListInThread(prices, { content: Buffer.from(text), known: { currency: 'EUR' } });

describe('A file that is read in a thread', () => {
  it('gives its rows', async () => {
    expect((await read('Code,Name,Price,VAT\nA1,Oats,5.00,7')).rows).toMatchObject([{ value: { name: 'Oats' } }]);
  });

  it('gives the reason why it cannot be read', async () => {
    await expect(read('%PDF-1.7')).rejects.toMatchObject({ reason: 'OTHER_FORMAT' });
  });
});
