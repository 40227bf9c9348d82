// What the approver of a waiting credit note or correction needs beside its input: the invoice that it changes.
import type { JsonObject, Money } from '@jointly/kernel';
import type { AnyProposals } from '../../framework/proposals';
import type { Purchase } from '../../kinds/bulk-purchase/state/purchase';
import type { Round } from '../../kinds/order-round/state';

type FindInvoice<Action> = (
  action: Action,
  id: string,
) => { readonly number: string; readonly total: Money } | undefined;

const namingInvoices = <Action>(find: FindInvoice<Action>) => ({
  effects({ credits = '', corrects = '' }: JsonObject, action: Action) {
    const wrong = find(action, corrects as string);
    const creditedNumber = find(action, credits as string)?.number;
    return { creditedNumber, correctedNumber: wrong?.number, formerTotal: wrong?.total };
  },
});

export const ownFirmProposals: AnyProposals = {
  changesOfPapers: {
    RecordInvoice: namingInvoices(({ invoices }: Purchase, id) => invoices.get(id)),
    RecordRoundInvoice: namingInvoices(
      ({ invoices }: Round, id) => invoices.find(({ owed }) => owed.invoiceId === id)?.owed,
    ),
  },
};
