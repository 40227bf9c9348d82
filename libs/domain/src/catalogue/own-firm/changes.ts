// What the approver of a waiting change needs beside its input: the invoice that it changes, or the run that it ends.
import { pick } from 'es-toolkit';
import type { JsonObject, Money } from '@jointly/kernel';
import type { AnyProposals } from '../../framework/proposals';
import type { Purchase } from '../../kinds/bulk-purchase/state/purchase';
import { describeFormerPrices } from '../../kinds/order-round/proposals';
import type { Round } from '../../kinds/order-round/state';
import type { Asset } from '../../kinds/shared-asset/state/asset';

type FindInvoice<Action> = (
  action: Action,
  id: string,
) => { readonly number: string; readonly total: Money } | undefined;

const namingInvoices = <Action>(find: FindInvoice<Action>) => ({
  effects({ credits = '', corrects = '' }: JsonObject, action: Action) {
    const wrong = find(action, corrects as string);
    const { number: creditedNumber, total: creditedTotal } = find(action, credits as string) ?? {};
    return { creditedNumber, creditedTotal, correctedNumber: wrong?.number, formerTotal: wrong?.total };
  },
});

const describingRun = {
  effects({ runId }: JsonObject, { runs }: Asset) {
    const { start, estimatedCost, participants = [] } = runs.get(runId as string) ?? {};
    const sharedAmong = [...participants].map(([enterpriseId, { quantity }]) => ({ enterpriseId, quantity }));
    return { runId: undefined, start, estimatedCost, sharedAmong };
  },
};

export const ownFirmProposals: AnyProposals = {
  changesOfPapers: {
    CompleteRun: describingRun,
    CancelRun: describingRun,
    CorrectRunCost: {
      ...describingRun,
      before: ({ runId }: JsonObject, { runs }: Asset) => ({ cost: runs.get(runId as string)?.bill?.cost }),
    },
    RecordInvoice: namingInvoices(({ invoices }: Purchase, id) => invoices.get(id)),
    RecordRoundInvoice: {
      ...namingInvoices(({ invoices }: Round, id) => invoices.find(({ owed }) => owed.invoiceId === id)?.owed),
      // The input has the freight only if it changes.
      before: (said: JsonObject, round: Round) => pick(describeFormerPrices(said, round), Object.keys(said)),
    },
  },
};
