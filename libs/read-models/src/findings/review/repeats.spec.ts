import * as domain from '@jointly/domain';
import { etb, Story, supplierId, treasurer } from '@jointly/domain/testing';
import { awarded, newPaper, wait } from '../findings.fixture';
import { linesOf, reverseOwn, spend } from './review.fixture';

const spendAs = (story: Story, birr: number, reference: string) =>
  spend(story, birr, { reference, evidence: newPaper() });

describe('In the audit review, an expense', () => {
  it('is flagged as a possible duplicate if it cites the number of a supplier’s old invoice', async () => {
    const story = awarded(new Story()).charge();
    Object.assign(story.world.log.find(({ type }) => type === 'InvoiceRecorded')!.data, { number: 'INV-77' });
    const start = wait(story, 800);
    spendAs(story, 4_000, 'inv 77');
    expect(await linesOf(story, start)).toEqual(['EXPENSE 4000 REFERENCE_REUSED']);
  });

  it('is flagged as a possible duplicate if it has the reference and amount of an expense of last year', async () => {
    const story = new Story();
    for (const reference of ['GAR-5501', 'V-1']) spendAs(story, 500, reference);
    const start = wait(story, 400);
    spendAs(story, 500, 'GAR-5501');
    spendAs(story, 70, 'V-1');
    expect(await linesOf(story, start)).toEqual(['EXPENSE 500 REFERENCE_REUSED', 'EXPENSE 70']);
  });

  it('is flagged as a possible duplicate if it reuses the reference of last year’s payment to a supplier', async () => {
    const story = awarded(new Story()).charge().saves(1_000_000);
    for (const reference of ['FT-9001', 'FT-9002']) story.pay(supplierId, 7_000, { reference });
    const start = wait(story, 400);
    spendAs(story, 70, 'FT-9002');
    story.pay(supplierId, 7_000, { reference: 'FT-9001' });
    expect(await linesOf(story, start)).toEqual(['EXPENSE 70 REFERENCE_REUSED', 'OTHER 70 REFERENCE_REUSED']);
  });

  it('stays flagged for missing evidence in its own period if it is reversed only after that period', async () => {
    const story = new Story();
    const itemId = spend(story, 900, { reference: 'None' });
    const end = wait(story, 3);
    reverseOwn(story, itemId);
    expect(await linesOf(story, null, end)).toEqual(['EXPENSE 900 NO_PAPER']);
    expect(await linesOf(story)).toEqual(['EXPENSE 900', 'REVERSAL 900']);
  });

  it('is marked as backdated if it replaces a much smaller expense entered 300 days earlier', async () => {
    const story = new Story();
    const paidAt = story.world.now;
    const replaces = spend(story, 10);
    const start = wait(story, 300);
    const raised = { account: 'expense:office', amount: etb(4_000), paidAt, reason: 'Ink.', replaces };
    story.confirm(story.does(domain.EnterIncomeOrExpense, raised, treasurer));
    expect(await linesOf(story, start)).toEqual(['EXPENSE 4000 BACKDATED']);
  });
});
