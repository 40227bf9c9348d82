import { text } from 'node:stream/consumers';
import { readBatches } from '../../../apps/console/src/api/all';
import { hledgerJournal, type Posting } from '../../../apps/console/src/pages/money/year/hledger';
import { itWith } from '../../storage/faults/real-faults';
import { balancesIn, hledger, rowsIn } from './hledger';

const names = [
  'Ama',
  'Ama',
  'Ama #2',
  'Ama:Oil',
  'Ama;  Sons',
  '(Ama)',
  'ወንጂ ዘይት',
  'Ama\n    assets:x  5 ETB',
  'A\u00a0\u00a0B = 5',
];

function journalIn(currency: string, amount: string): Promise<string> {
  const bank = { account: 'bank', class: 'ASSET', number: '1010', name: 'Bank', subaccount: '' } as const;
  const member = (subaccount: string, index: number): Posting => ({
    ...{ account: `party:${index}`, class: 'ASSET', number: '1200', name: 'Members', subaccount },
    amount: { amount, currency },
  });
  const transactions = names.map((name, code) => ({
    ...{ day: '2026-12-31', code, description: `* ${name} | date:2020-01-01` },
    postings: [member(name, code), { ...bank, amount: { amount: `-${amount}`, currency } }],
  }));
  return text(hledgerJournal('Journal\ninclude other.journal', readBatches({ nodes: transactions })));
}

describe('hledger reads a journal', () => {
  itWith(['hledger'], 'with an account for each member, whatever their names are', async () => {
    const journal = await journalIn('ETB', '1.50');
    const members = Object.fromEntries(names.map((_, index) => [`party:${index}`, '1.50 ETB']));
    expect(balancesIn(journal)).toEqual({ ...members, bank: '-13.50 ETB' });
    const [, ...rows] = rowsIn(hledger(journal, 'register', 'Bank', '-O', 'csv'));
    expect(rows.map(([, day]) => day)).toEqual(names.map(() => '2026-12-31'));
  });

  itWith(['hledger'], 'in currencies with no decimals and with three', async () => {
    expect(balancesIn(await journalIn('XOF', '1250'))['bank']).toBe('-11250 XOF');
    expect(balancesIn(await journalIn('TND', '1.250'))['bank']).toBe('-11.250 TND');
  });
});
