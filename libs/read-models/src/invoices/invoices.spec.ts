import { VoidInvoice } from '@jointly/domain';
import {
  ConsortiumStory,
  memberId,
  morning,
  PurchaseStory,
  testAssociation,
  theCompany,
  treasurer,
} from '@jointly/domain/testing';
import { daysAfter, logStream } from '@jointly/kernel';
import { Reader } from '../reader';
import { lookAt } from '../testing/look-at';

describe('The read model of members’ invoices', () => {
  it('numbers a credit note in a new series after the log was restored from a backup', async () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
    story.world.tell(logStream(testAssociation), { type: 'LogRestored', data: { epoch: 47 } });
    story.does(VoidInvoice, { invoiceId: story.purchase.invoices.keySeq().first()!, reason: 'Wrong.' }, treasurer);
    const { entries } = await lookAt(story, ({ memberInvoices }) =>
      memberInvoices.list({ first: 9 }, { enterpriseId: memberId(2) }),
    );
    expect(entries).toMatchObject([
      { number: '1B-000002', kind: 'CREDIT_NOTE', correctsNumber: '000002', total: story.money(-19_000_00) },
      {
        number: '000002',
        kind: 'INVOICE',
        correctsNumber: null,
        total: story.money(19_000_00),
        cancelledByNumber: '1B-000002',
      },
    ]);
  });

  it('gives an invoice that replaces a voided one the original due date, and a later due date for the increase', async () => {
    const story = new PurchaseStory().order().deliver('600');
    const invoiceId = story.invoice([{ kind: 'GOODS', minor: 48_000_00 }]);
    story.wait(130).does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    const { entries } = await lookAt(story, ({ memberInvoices }) =>
      memberInvoices.list({ first: 1 }, { enterpriseId: memberId(1) }),
    );
    const increase = { amount: story.money(1_000_00), dueAt: daysAfter(morning, 160) };
    expect(entries).toMatchObject([{ total: story.money(9_000_00), dueAt: daysAfter(morning, 30), increase }]);
    expect(entries[0]).not.toHaveProperty('cancelledByNumber');
  });

  it('finds the invoice numbers of any number of account items with one query', async () => {
    await lookAt(new PurchaseStory({ wants: ['100', '200'] }).charge(), async ({ accounts, memberInvoices }) => {
      const { entries } = await accounts.items({ first: 9 }, { kinds: ['CHARGE'] });
      const ids = entries.map(({ id }) => id);
      const read = jest.spyOn(Reader.prototype, 'textByIds');
      const numbers = await memberInvoices.numbersOfItems([...ids, `${ids[0]}_2`, 'unknown']);
      const queries = read.mock.calls.length;
      read.mockRestore();
      expect([numbers, queries]).toEqual([['000001', '000002', '000001', undefined], 1]);
    });
  });

  it('gives a consortium that issues invoices the seller’s details of its registered company', async () => {
    const story = new ConsortiumStory();
    const [seller, company] = await lookAt(story, ({ memberInvoices }) =>
      Promise.all([story.id, theCompany].map((id) => memberInvoices.details(id))),
    );
    expect(seller?.name).toBeTruthy();
    expect(seller).toEqual(company);
  });
});
