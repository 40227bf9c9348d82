import { readList } from '@jointly/tables';
import { bank } from './kind';

const lists = {
  account: '2026-03-02,Dues,5.00\n2026-03-03,Rent,-7.00',
  card: '2026-03-02,Cafe,5.00\n2026-03-03,Payment received thank you,-7.00',
};

it.each([
  ['account', 'IN', 'IN'],
  ['account', 'OUT', undefined],
  ['card', 'OUT', 'OUT'],
  ['card', 'IN', undefined],
] as const)(
  'Importing a statement of the kind "%s", where unsigned amounts meant %s last time, preselects the answer %s',
  async (kind, earlier, answer) => {
    const list = { content: `Date,Text,Amount\n${lists[kind]}`, known: { currency: 'EUR', decimals: 2 } };
    const { layout = '' } = await readList(bank, list);
    const remembered = [{ layout, columns: [], answers: [{ question: 'PLAIN_AMOUNTS', answer: earlier }] }];
    expect((await readList(bank, { ...list, remembered })).questions).toMatchObject([
      { code: 'PLAIN_AMOUNTS', answer },
    ]);
  },
);
