import * as domain from '@jointly/domain';
import { etb, memberId, Story, supplierId, treasurer } from '@jointly/domain/testing';
import { instant } from '@jointly/kernel';
import { foundBy, newPaper, wait } from '../findings.fixture';
import { review, spend } from './review.fixture';

const on = (story: Story, day: string) => (story.world.now = instant(`2027-${day}T08:00:00Z`));

/** Each line as its marks, its routine, or a dash. */
const verdictsIn = async (story: Story) =>
  (await review(story)).map(({ marks, routine }) => marks.join('+') || (routine ?? '-'));

/** Spends on each day, such as "01-03", or "01-03 350" for another amount than 300. Gives the days with a mark. */
async function markedDays(category: string, days: string): Promise<string[]> {
  const story = new Story();
  const evidence = newPaper();
  for (const [day = '', birr = '300'] of days.split(', ').map((payment) => payment.split(' '))) {
    on(story, day);
    spend(story, Number(birr), { category, evidence, reference: 'Lease 17' });
  }
  return (await review(story)).flatMap(({ marks, datedAt }) => (marks.length > 0 ? datedAt.slice(5, 10) : []));
}

describe('In the audit review, expenses that cite the same document', () => {
  it.each([
    ['monthly', '01-03, 02-03, 03-03, 04-03'],
    ['for two months so far', '01-03, 02-03'],
    ['at the end of each month', '01-31, 02-28, 03-31, 04-30'],
    ['once early', '01-03, 01-29, 03-03, 04-03'],
    ['late at first', '01-20, 02-01, 03-01'],
    ['once late', '01-03, 03-02, 03-05, 04-03'],
    ['for two months at once', '01-03, 03-03, 03-03, 04-03'],
    ['quarterly', '01-05, 04-05, 07-05, 10-05'],
    ['quarterly, early and late', '02-02, 03-28, 07-20, 10-01'],
  ])('count as routine if they are rent that is paid %s', async (_, days) => {
    expect(await markedDays('RENT', days)).toEqual([]);
  });

  it.each([
    ['twice in one month', '01-03, 02-03, 02-20, 03-03', ['02-20']],
    ['twice at the end of a month', '01-28, 02-27, 02-28, 03-28', ['02-28']],
    ['thirteen times, as if one were early', '01-03, 02-03, 02-26, 03-03, 04-03', ['03-03']],
    ['twice in one quarter', '01-05, 04-05, 04-20, 07-05, 10-05', ['04-20']],
    ['with another amount', '01-03, 02-03, 03-03 900, 04-03', ['03-03']],
    ['with a new amount from then on', '01-03, 02-03, 03-03, 04-03 330, 05-03 330, 06-03 330', ['04-03']],
  ])('get a warning on the irregular payment if they are rent that is paid %s', async (_, days, marked) => {
    expect(await markedDays('RENT', days)).toEqual(marked);
  });

  it('get one warning if they are office costs, even if they are paid monthly like rent', async () => {
    expect(await markedDays('OFFICE', '01-03, 02-03')).toEqual(['02-03']);
    expect(await markedDays('OFFICE', '01-03, 02-03, 03-03, 04-03')).toEqual(['02-03']);
  });

  it('are flagged as a possible duplicate if a utility bill is paid twice and never again', async () => {
    const story = new Story();
    const evidence = newPaper();
    for (const dayCount of [30, 120]) {
      spend(story, 300, { category: 'RENT', evidence });
      wait(story, dayCount);
    }
    spend(story, 40);
    expect(await verdictsIn(story)).toEqual(['-', 'PAPER_REUSED', '-']);
  });
});

describe('In the audit review, a month’s bank statement', () => {
  function withStatement() {
    const story = new Story().saves(1_000_000);
    const evidence = newPaper();
    const cites = (category: string, birr: number, more: object = {}) =>
      spend(story, birr, { category, evidence, ...more });
    const withdrawal = { amount: etb(500), from: 'BANK', to: 'CASH', reason: 'Change.', evidence } as const;
    const withdraws = () => story.confirm(story.does(domain.EnterTransfer, withdrawal, treasurer));
    return { story, cites, withdraws };
  }
  const marksIn = async (story: Story) => (await review(story)).flatMap(({ marks }) => marks);

  it('can be the evidence for several routine payments without a warning', async () => {
    const { story, cites, withdraws } = withStatement();
    for (const _ of [1, 2]) {
      withdraws();
      cites('BANK_FEES', 5, { reference: 'Statement 01/2027' });
      wait(story, 7);
    }
    cites('BANK_FEES', 30, { reference: 'Statement 01/2027' });
    cites('RENT', 300);
    expect(await marksIn(story)).toEqual([]);
    expect((await verdictsIn(story)).at(-1)).toBe('SAME_STATEMENT');
  });

  it.each([
    ['is routine on the list of each account', ['a', 'b'], []],
    ['is flagged if one list was imported into both', ['a', 'a'], ['REFERENCE_REUSED']],
  ])('can have the same fee as that of another account, which %s', async (_, lists, marks) => {
    const { story, cites } = withStatement();
    story.does(domain.SetBankAccount, { account: 'bank:savings', name: 'Savings' }, treasurer);
    for (const [index, bankAccount] of ['bank', 'bank:savings'].entries()) {
      const sha256 = lists[index]!.repeat(64);
      cites('BANK_FEES', 5, { bankAccount, reference: 'FEE', evidence: { uri: `evidence-list:${sha256}`, sha256 } });
    }
    expect(await marksIn(story)).toEqual(marks);
  });

  it.each([0, 1, 2])('does not excuse a fee of 80 times the usual one after %i other fees', async (place) => {
    const { story, cites } = withStatement();
    for (const birr of [15, 12].toSpliced(place, 0, 1_200)) cites('BANK_FEES', birr);
    const marked = (await review(story)).filter(({ marks }) => marks.length > 0);
    expect(marked).toMatchObject([{ amount: etb(1_200), marks: ['PAPER_REUSED'] }]);
  });

  it.each([
    ['the same fee again', 0, 'BANK_FEES', 15, {}],
    ['a fee far above the usual one', 1, 'BANK_FEES', 4_000, {}],
    ['a fee of a much later month', 90, 'BANK_FEES', 12, {}],
    ['a fee in cash', 1, 'BANK_FEES', 12, { through: 'CASH' }],
    ['an unusual expense', 1, 'TRAVEL', 900, {}],
  ])(
    'is flagged as reused evidence if it is cited for a bank fee and then for %s',
    async (_, dayCount, category, birr, more) => {
      const { story, cites } = withStatement();
      cites('BANK_FEES', 15);
      wait(story, dayCount);
      cites(category, birr, more);
      expect(await marksIn(story)).toEqual(['PAPER_REUSED']);
    },
  );
});

describe('In the audit review, equal instalments that cite one invoice', () => {
  it.each([
    ['stay within it', 3, 10, []],
    ['exceed it', 4, 10, ['PAPER_REUSED', 'REFERENCE_REUSED']],
    ['are paid on one day', 2, 0, ['PAPER_REUSED', 'REFERENCE_REUSED']],
  ])(
    'are flagged as duplicates only if they exceed the invoice or fall on one day: they %s',
    async (_, count, gapDays, expected) => {
      const story = new Story().saves(1_000_000);
      const invoice = { reference: 'INV-77', evidence: newPaper() };
      const bill = { account: 'expense:office', amount: etb(900), reason: 'A desk.', isUnpaid: true, supplierId };
      for (const cited of [invoice, { evidence: newPaper() }])
        story.confirm(
          story.does(domain.EnterIncomeOrExpense, { ...bill, ...cited, paidAt: story.world.now }, treasurer),
        );
      for (let paid = 0; paid < count; paid++) {
        wait(story, gapDays);
        story.pay(supplierId, 30_000, invoice);
      }
      expect((await review(story)).flatMap(({ marks }) => marks)).toEqual(expected);
    },
  );
});

describe('In the audit review, a payment of an officer’s own firm', () => {
  function paysOwn(story: Story, more: object): void {
    story.pay(memberId(1), 5_000, { reference: 'Dues', ...more });
    Object.assign(story.world.log.at(-1)!.metadata, { lookups: { withoutThirdOfficer: 'INTERESTED_OFFICER' } });
  }

  it.each(['BANK', 'MOBILE'])(
    'counts as routine and gives no finding if it goes through %s with evidence',
    async (through) => {
      const story = new Story();
      paysOwn(story, { through, evidence: newPaper() });
      expect([await verdictsIn(story), await foundBy('WITHOUT_THIRD_OFFICER', story)]).toEqual([['OWN_PAYMENT'], []]);
    },
  );

  it.each([
    ['NO_PAPER', {}],
    ['CASH', { through: 'CASH' }],
    ['CASH', { through: 'CASH', evidence: newPaper() }],
    ['CORRECTION', { correctedFrom: '5.00', evidence: newPaper() }],
  ])('is flagged as a conflict of interest for the reason %s if it is entered with %j', async (ownMatter, more) => {
    const story = new Story();
    paysOwn(story, more);
    expect(await review(story)).toMatchObject([
      { routine: null, markDetails: [{ mark: 'INTERESTED_OFFICER', ownMatter }] },
    ]);
    expect(await foundBy('WITHOUT_THIRD_OFFICER', story)).toMatchObject([{ count: 1 }]);
  });

  it('is flagged as a possible duplicate if its evidence is the slip of last month’s payment', async () => {
    const story = new Story();
    const evidence = newPaper();
    paysOwn(story, { evidence });
    wait(story, 30);
    paysOwn(story, { evidence });
    expect(await verdictsIn(story)).toEqual(['OWN_PAYMENT', 'PAPER_REUSED']);
  });
});
