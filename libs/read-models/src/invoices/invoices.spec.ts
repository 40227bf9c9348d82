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

  it('names a consortium as the seller by its record among the enterprises', async () => {
    const story = new ConsortiumStory();
    const [seller, company] = await lookAt(story, ({ memberInvoices }) =>
      Promise.all([story.id, theCompany].map((id) => memberInvoices.details(id))),
    );
    expect(seller?.name).toBeTruthy();
    expect(seller).toEqual(company);
  });
});
