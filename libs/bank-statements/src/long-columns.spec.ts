import { range } from 'es-toolkit';
import { readStatement } from './read.fixture';

describe.each([40, 500])('In a statement of %i rows', (count) => {
  it.each(range(15))('a column of fees is kept if only entry %i has a fee', async (place) => {
    const rows = range(count).map((index) => `2025-12-13;Payer ${index};-5.00;${index === place ? '0.50' : 'waived'}`);
    const content = ['Date;Text;Amount;Fee', ...rows].join('\n');
    const { columns } = await readStatement(content, { currency: 'EUR', decimals: 2 });
    expect(columns.map(({ meaning }) => meaning)).toEqual(['day', 'text', 'amount', 'fee']);
  });
});
