import * as domain from '@jointly/domain';
import {
  delegateOf,
  etb,
  idIn,
  memberId,
  Story,
  supplierId,
  testAssociation,
  treasurer,
} from '@jointly/domain/testing';
import { days, later, systemActor } from '@jointly/kernel';
import { awarded, newPaper, wait } from '../findings.fixture';
import { linesOf, reverseOwn, review, spend } from './review.fixture';

const member = memberId(1);

describe('In the audit review, an expense', () => {
  it('is listed once it is approved, with a warning if it has no evidence', async () => {
    const story = new Story();
    spend(story, 500);
    spend(story, 600, { reference: 'V-1' });
    spend(story, 70, { category: 'SHORTFALL' });
    story.confirm(
      story.does(domain.EnterTransfer, { amount: etb(80), from: 'CASH', to: 'LOSS', reason: 'Gone.' }, treasurer),
    );
    const waiting = {
      category: 'RENT',
      amount: etb(9),
      paidAt: story.world.now,
      reason: 'Rent',
      reference: 'V-2',
    } as const;
    story.does(domain.EnterExpense, waiting, treasurer);
    story.saves(5_000).pay(member, 4_000);
    expect(await linesOf(story)).toEqual([
      'EXPENSE 500',
      'EXPENSE 600 NO_PAPER',
      'SHORTFALL 70 NO_PAPER',
      'SHORTFALL 80 NO_PAPER',
    ]);
    expect((await review(story))[0]).toMatchObject({ purpose: 'Paper and ink.' });
  });

  it('is flagged as a possible duplicate if its evidence is a supplier’s invoice of an earlier year', async () => {
    const story = awarded(new Story()).charge();
    const invoice = story.world.log.findIndex(({ type }) => type === 'InvoiceRecorded');
    const start = wait(story, 800);
    spend(story, 4_000, { evidence: story.world.log[invoice]!.data['evidence'] });
    expect(await review(story, start)).toMatchObject([{ marks: ['PAPER_REUSED'], repeats: invoice + 1 }]);
  });

  it('is flagged as a possible duplicate if the association and a consortium both use its evidence', async () => {
    const story = new Story();
    const evidence = newPaper();
    spend(story, 300, { evidence });
    const [entered, posted] = story.world.log.slice(-2);
    const book = 'consortium_mill';
    const inOtherBook = { book, itemId: 'item_other', amount: etb(450) };
    story.world.tell(
      domain.accountStream(testAssociation, book, book),
      ...[entered!, posted!].map(({ type, data }) => ({ type, data: { ...data, ...inOtherBook } })),
    );
    expect(await linesOf(story)).toEqual(['EXPENSE 300', 'EXPENSE 450 PAPER_REUSED']);
  });

  it('is flagged as a possible duplicate if it reuses an earlier voucher’s number, however that is spelt', async () => {
    const story = new Story();
    for (const [birr, reference] of [
      [100, 'V-2041'],
      [200, ' v 2041'],
      [300, 'Rent 2026'],
      [300, 'Rent 2026'],
      [400, 'V-17'],
      [500, 'ｖ17'],
    ] as const) {
      spend(story, birr, { reference: reference.trim(), evidence: newPaper() });
      wait(story, 30);
    }
    expect(await linesOf(story)).toEqual([
      'EXPENSE 100',
      'EXPENSE 200 REFERENCE_REUSED',
      'EXPENSE 300',
      'EXPENSE 300',
      'EXPENSE 400',
      'EXPENSE 500 REFERENCE_REUSED',
    ]);
  });

  it('is not flagged as a duplicate for reusing the evidence of an expense that stays reversed', async () => {
    const story = new Story();
    const evidence = newPaper();
    const reversalId = reverseOwn(story, spend(story, 900, { evidence }));
    spend(story, 90, { evidence });
    expect(await linesOf(story)).toEqual(['EXPENSE 900', 'REVERSAL 900', 'EXPENSE 90']);
    reverseOwn(story, reversalId);
    expect(await linesOf(story)).toContain('EXPENSE 90 PAPER_REUSED');
  });

  it('is flagged as backdated if it is entered 300 days after its date', async () => {
    const story = new Story();
    const dated = wait(story, 1);
    const between = wait(story, 100);
    const entered = wait(story, 200);
    spend(story, 700, { paidAt: dated, evidence: newPaper() });
    spend(story, 60, { paidAt: later(entered, -days(60)), evidence: newPaper() });
    expect(await linesOf(story, dated, between)).toEqual(['EXPENSE 700 BACKDATED']);
    expect(await linesOf(story, between, later(between, days(30)))).toEqual([]);
    expect(await linesOf(story, entered)).toEqual(['EXPENSE 700 BACKDATED', 'EXPENSE 60']);
  });
});

describe('In the audit review, a payment', () => {
  it('is flagged as a possible duplicate if it repeats the reference or the receipt of an earlier payment', async () => {
    const story = awarded(new Story()).charge().saves(1_000_000);
    const evidence = newPaper();
    story.pay(member, 5_000, { reference: 'QK7 1AB9' });
    story.pay(member, 6_000, { reference: 'Cash', evidence });
    story.pay(supplierId, 7_000, { reference: 'TX-77' });
    wait(story, 3);
    story.pay(member, 5_000, { reference: 'qk71ab9' });
    story.pay(member, 6_000, { reference: 'Receipt', evidence });
    const start = wait(story, 90);
    story.pay(supplierId, 7_000, { reference: 'tx 77' });
    expect(await linesOf(story)).toEqual([
      'OTHER 50 REFERENCE_REUSED',
      'OTHER 60 PAPER_REUSED',
      'OTHER 70 REFERENCE_REUSED',
    ]);
    expect(await linesOf(story, start)).toEqual(['OTHER 70 REFERENCE_REUSED']);
  });

  it('is not marked as a duplicate if it is a standing order, shares a bank statement with others, or repeats a rejected entry', async () => {
    const story = new Story();
    const statement = newPaper();
    const list = { ...newPaper(), uri: 'evidence-list:1' };
    story.reject(story.enter(member, 5_000, { reference: 'Member 17' }));
    for (const _ of [1, 2]) {
      for (const id of story.members) story.pay(id, 5_000, { reference: 'Member 17', evidence: statement });
      for (const birr of [11, 12]) spend(story, birr, { reference: 'Fee 01', evidence: list });
      wait(story, 28);
    }
    expect((await review(story)).flatMap(({ marks }) => marks)).toEqual([]);
  });

  it('is flagged if it was approved by an officer with a conflict of interest', async () => {
    const story = new Story();
    story.pay(member, 5_000);
    Object.assign(story.world.log.at(-1)!.metadata, { lookups: { withoutThirdOfficer: 'INTERESTED_OFFICER' } });
    expect(await linesOf(story)).toEqual(['OTHER 50 INTERESTED_OFFICER']);
  });
});

describe('In the audit review, a write-off', () => {
  /** The member owes 1,000 on each bill, and they are overdue after 40 days. */
  function billed(count = 1, dayCount = 40) {
    const story = new Story();
    const party = { kind: 'MEMBER', id: member } as const;
    const ids = Array.from({ length: count }, (_, place) => `bill_${place}`);
    for (const itemId of ids) {
      const bill = { party, itemId, amount: etb(1_000), action: { kind: 'dues', id: 'batch_1' } as const };
      story.does(domain.PostObligation, { ...bill, dueAt: later(story.world.now, days(30)) }, systemActor);
    }
    wait(story, dayCount);
    const report = (birr: number) =>
      story.does(
        domain.ReportPayment,
        {
          party,
          itemId: 'bill_0',
          amount: etb(birr),
          paidAt: story.world.now,
          through: 'CASH',
        },
        delegateOf(member),
      );
    return { story, party, report };
  }
  const writeOffsIn = async (story: Story) => (await linesOf(story)).filter((line) => line.startsWith('WRITE_OFF'));

  it('gets no warning if the bill is overdue and every payment that the member reported was entered', async () => {
    const { story, report } = billed();
    report(700);
    story.pay(member, 70_000);
    story.writeOff(member, 'bill_0');
    expect(await linesOf(story)).toEqual(['WRITE_OFF 300']);
  });

  it('is flagged as premature if it is made before the bill’s due date', async () => {
    const { story, party } = billed(1, 5);
    story.confirm(story.does(domain.WriteOff, { party, itemId: 'bill_0', reason: 'Ill.', beforeDue: true }, treasurer));
    expect(await linesOf(story)).toEqual(['WRITE_OFF 1000 BEFORE_DUE']);
  });

  it('is flagged as suspicious if a payment of the same bill was reversed before', async () => {
    const { story } = billed(2);
    story.reverse(member, idIn(story.pay(member, 100_000, { obligationId: 'bill_0' }), 'itemId'));
    for (const id of ['bill_0', 'bill_1']) story.writeOff(member, id);
    expect(await linesOf(story)).toEqual(['REVERSAL 1000', 'WRITE_OFF 1000 AFTER_REVERSAL', 'WRITE_OFF 1000']);
  });

  it('is flagged as suspicious if a payment of its bill was corrected to a lower amount', async () => {
    const { story } = billed();
    story.pay(member, 70_000, { replaces: idIn(story.pay(member, 100_000), 'itemId') });
    story.writeOff(member, 'bill_0');
    expect(await linesOf(story)).toEqual(['REVERSAL 700', 'WRITE_OFF 300 AFTER_REVERSAL']);
  });

  it.each([[[70_000]], [[40_000, 30_000]]])(
    'is flagged as suspicious if the member reported paying 1,000, but only %j cents were entered',
    async (parts) => {
      const { story, report } = billed();
      report(1_000);
      for (const minor of parts) story.pay(member, minor);
      story.writeOff(member, 'bill_0');
      expect(await writeOffsIn(story)).toEqual(['WRITE_OFF 300 LESS_THAN_REPORTED']);
    },
  );

  it('is flagged as suspicious if the first of two payments was entered lower than the member reported', async () => {
    const { story, report } = billed();
    for (const minor of [20_000, 50_000]) {
      report(500);
      story.pay(member, minor, { obligationId: 'bill_0' });
    }
    story.writeOff(member, 'bill_0');
    expect(await writeOffsIn(story)).toEqual(['WRITE_OFF 300 LESS_THAN_REPORTED']);
  });

  it('is flagged on each of two bills if their joint payment was entered lower than the member reported', async () => {
    const { story, report } = billed(2);
    report(2_000);
    story.pay(member, 70_000);
    for (const id of ['bill_0', 'bill_1']) story.writeOff(member, id);
    expect(await writeOffsIn(story)).toEqual(['WRITE_OFF 300 LESS_THAN_REPORTED', 'WRITE_OFF 1000 LESS_THAN_REPORTED']);
  });
});
