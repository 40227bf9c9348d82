import { range } from 'es-toolkit';
import { currencyDigits } from '@jointly/kernel';
import type { AssociationDocument } from '@jointly/read-models';
import { pastActions, readList } from '@jointly/tables';
import { ArchiveLists } from '../../../apps/api/src/features/archive/lists/lists';
import { opening } from '../../../apps/console/src/pages/money/dues-and-opening-lists/opening-rows';

const elm = { kind: 'MEMBER', id: 'elm', name: 'Elm', memberNumber: '2' } as const;
const listsIn = (currency: string) => new ArchiveLists({ currency } as AssociationDocument, new Map());

describe('The lists of an archive', () => {
  it.each([
    ['XOF', '1250', '2500'],
    ['EUR', '12.50', '25'],
    ['TND', '1.250', '2.5'],
  ])('state amounts in %s that every language reads without a question', async (currency, amount, alone) => {
    const lists = listsIn(currency);
    await lists.add('opening', ['Name', 'Debit', 'Credit'], [[['Elm', lists.amount(1250), '']]]);
    const action = ['2026-01-02', 'Purchase', 'Oil', 'Elm', lists.amount(1250), lists.amount(2500)];
    await lists.add('actions', ['Date', 'Kind', 'Title', 'Member', 'Amount', 'Amount alone'], [[action]]);
    const [debts = '', actions = ''] = lists.files.map(({ text }) => text);
    for (const language of ['en', 'fr', 'es', 'es-MX']) {
      const known = { parties: [elm], currency, language };
      const { rows } = await readList(opening, { content: debts, known, choices: {} });
      expect(rows).toMatchObject([{ value: { kind: 'RECEIVABLE', amount } }]);
    }
    const known = { currency, decimals: currencyDigits(currency), members: [elm], suppliers: [] };
    const { summary } = await readList(pastActions, { content: actions, known, choices: {} });
    expect(summary).toMatchObject([{ parts: [{ amount: `${Number(amount)}`, alone }] }]);
  });

  it('keep the savings of a member that is named Total', async () => {
    const lists = listsIn('EUR');
    const rows = [
      ['Elm', '2'],
      ['Total', '3'],
    ].map((member) => ['2026-01-02', 'Purchase', 'Oil', ...member, '10']);
    await lists.add('actions', ['Date', 'Kind', 'Title', 'Member', 'Member number', 'Amount'], [rows]);
    const members = [elm, { id: 'total', name: 'Total', memberNumber: '3' }];
    const known = { currency: 'EUR', decimals: 2, members, suppliers: [] };
    const { summary } = await readList(pastActions, { content: lists.files[0]!.text, known, choices: {} });
    expect(summary).toMatchObject([{ parts: [{ amount: '10' }, { amount: '10' }] }]);
  });

  it.each(['Elm', 'Ash, Elm, Oak, Fir & Sons', '+Plus / Minus', 'All', 'Oak (North)', 'Total'])(
    'name %s as the member that is owed',
    async (name) => {
      const lists = listsIn('EUR');
      const debt = ['2026-01-02', 'Open debt', 'Earlier debts 1', 'Elm', '2', '10', `${name} (3/1)`];
      await lists.add('debts', ['Date', 'Kind', 'Title', 'Member', 'Member number', 'Amount', 'Paid by'], [[debt]]);
      const members = [elm, { id: 'payer', name, memberNumber: '3/1' }];
      const known = { currency: 'EUR', decimals: 2, members, suppliers: [] };
      const { summary } = await readList(pastActions, { content: lists.files[0]!.text, known, choices: {} });
      expect(summary).toMatchObject([{ isDebtOnly: true, payers: [{ memberId: 'payer' }] }]);
    },
  );

  it('are divided at an import’s limit, but not within a group of rows', async () => {
    const lists = listsIn('EUR');
    const groups = [2, 1, 2, 2].map((length, group) => range(length).map(() => [group]));
    await lists.add('list', ['Group'], groups, 3);
    expect(lists.files).toEqual([
      { name: 'list.csv', text: '\uFEFFGroup\r\n0\r\n0\r\n1\r\n' },
      { name: 'list-part-2.csv', text: '\uFEFFGroup\r\n2\r\n2\r\n' },
      { name: 'list-part-3.csv', text: '\uFEFFGroup\r\n3\r\n3\r\n' },
    ]);
  });
});
