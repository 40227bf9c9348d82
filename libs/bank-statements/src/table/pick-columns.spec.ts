import { readList } from '@jointly/tables';
import { bank } from '../kind';

const read = (headings: string, cells: string) =>
  readList(bank, {
    content: `Date;Text;Amount;${headings}\n2026-01-13;Alder;30.00;${cells}`,
    known: { currency: 'EUR', decimals: 2, isUnattended: true },
  });

describe('A program’s bank statement with two columns for one meaning', () => {
  it.each([
    ['Transaction date', '2026-01-12'],
    ['Booking date;Posting date', '2026-01-13;2026-01-11'],
    ['Balance;Saldo', '130.00;120.00'],
    ['Currency;Account currency', 'EUR;€'],
    ['Status;State', 'Completed;Booked'],
    ['Amount USD', '33.00'],
  ])('is read without a question with %s', async (headings, cells) => {
    expect((await read(headings, cells)).rows).toMatchObject([{ value: { day: '2026-01-13', amount: '30' } }]);
  });

  it.each([
    ['Currency;Account currency', 'EUR;USD', 'currency'],
    ['Status;State', 'Completed;Pending', 'status'],
    ['Amount EUR', '33.00', 'amount'],
  ])('gets a question if %s could misread money', async (headings, cells, meaning) => {
    const { questions } = await read(headings, cells);
    expect(questions.filter(({ answer }) => !answer)).toMatchObject([{ code: `COLUMN:${meaning}` }]);
  });
});
