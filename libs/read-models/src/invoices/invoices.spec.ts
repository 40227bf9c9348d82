import { VoidInvoice } from '@jointly/domain';
import {
  ConsortiumStory,
  memberId,
  PurchaseStory,
  testAssociation,
  theCompany,
  treasurer,
} from '@jointly/domain/testing';
import { logStream } from '@jointly/kernel';
import { Reader } from '../reader';
import { lookAt } from '../testing/look-at';

describe('The read model of members’ invoices', () => {
  it('shows a credit note after a restore in a new series, with the number of the invoice from before', async () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).charge();
    story.world.tell(logStream(testAssociation), { type: 'LogRestored', data: { epoch: 47 } });
    story.does(VoidInvoice, { invoiceId: story.purchase.invoices.keySeq().first()!, reason: 'Wrong.' }, treasurer);
    const { entries } = await lookAt(story, ({ memberInvoices }) =>
      memberInvoices.list({ first: 9 }, { enterpriseId: memberId(2) }),
    );
    expect(entries).toMatchObject([
      { number: '1B-000002', kind: 'CREDIT_NOTE', correctsNumber: '000002', total: story.money(-19_000_00) },
      { number: '000002', kind: 'INVOICE', correctsNumber: null, total: story.money(19_000_00) },
    ]);
  });

  it('finds the numbers of any number of items with two queries', async () => {
    await lookAt(new PurchaseStory({ wants: ['100', '200'] }).charge(), async ({ accounts, memberInvoices }) => {
      const { entries } = await accounts.items({ first: 9 }, { kinds: ['CHARGE'] });
      const ids = entries.map(({ id }) => id);
      const read = jest.spyOn(Reader.prototype, 'textByIds');
      const numbers = await memberInvoices.numbersOfItems([...ids, `${ids[0]}_2`, 'unknown']);
      const queries = read.mock.calls.length;
      read.mockRestore();
      expect([numbers, queries]).toEqual([['000001', '000002', '000001', undefined], 2]);
    });
  });

  it('names a consortium as the seller by its record among the enterprises', async () => {
    const story = new ConsortiumStory();
    const [seller, company] = await lookAt(story, ({ memberInvoices }) =>
      Promise.all([story.id, theCompany].map((id) => memberInvoices.details(id))),
    );
    expect(seller?.name).toBeTruthy();
    expect(seller).toEqual(company);
  });
});
