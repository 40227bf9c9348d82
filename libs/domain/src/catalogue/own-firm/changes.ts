// A command that favours its sender's firm waits for an approver, who is shown the command's input. This file adds
// details of the invoice or the joint run (a shared use of an asset) that the input names only by its id.
// For each command, `effects` returns the added values, and `before` returns the values that the command replaces.
import { pick } from 'es-toolkit';
import type { JsonObject, Money } from '@jointly/kernel';
import type { Values } from '../../framework/changes';
import type { AnyProposals } from '../../framework/proposals';
import { valueReturnedGoods } from '../../kinds/bulk-purchase/rules/contract';
import type { Invoice, Purchase } from '../../kinds/bulk-purchase/state/purchase';
import { valueReturnedArticles } from '../../kinds/order-round/commands/returns';
import { describeFormerPrices } from '../../kinds/order-round/proposals';
import { withoutPaper, type Round } from '../../kinds/order-round/state';
import type { Asset } from '../../kinds/shared-asset/state/asset';

type FindInvoice<Action> = (
  action: Action,
  id: string,
) => { readonly number: string; readonly total: Money } | undefined;

/** Shows the number and the total of the invoice that a credit note credits, or that a correction replaces. */
const describeInvoices = <Action>(
  findInvoice: FindInvoice<Action>,
  describeReturn: (action: Action, input: JsonObject) => Values,
) => ({
  effects(input: JsonObject, action: Action) {
    const { credits = '', corrects = '' } = input;
    const correctedInvoice = findInvoice(action, corrects as string);
    const creditedInvoice = findInvoice(action, credits as string);
    return {
      ...describeReturn(action, input),
      creditedNumber: creditedInvoice?.number,
      creditedTotal: creditedInvoice?.total,
      correctedNumber: correctedInvoice?.number,
      formerTotal: correctedInvoice?.total,
    };
  },
});

const describePurchaseReturn = (purchase: Purchase, { returned }: JsonObject): Values => ({
  returnedNet: valueReturnedGoods(purchase, returned as unknown as Invoice['returned']),
});

const describeRoundReturn = (round: Round, input: JsonObject): Values => ({
  returnedGross: valueReturnedArticles(withoutPaper(round, input['corrects'] as string), input),
});

/** Shows a joint run by its start, its estimated cost and its participants. Setting `runId` to undefined hides it. */
const runDescription = {
  effects({ runId }: JsonObject, { runs }: Asset) {
    const { start, estimatedCost, participants = [] } = runs.get(runId as string) ?? {};
    const sharedAmong = [...participants].map(([enterpriseId, { quantity }]) => ({ enterpriseId, quantity }));
    return { runId: undefined, start, estimatedCost, sharedAmong };
  },
};

export const ownFirmProposals: AnyProposals = {
  changesOfPapers: {
    CompleteRun: runDescription,
    CancelRun: runDescription,
    CorrectRunCost: {
      ...runDescription,
      before: ({ runId }: JsonObject, { runs }: Asset) => ({ cost: runs.get(runId as string)?.bill?.cost }),
    },
    RecordInvoice: describeInvoices(({ invoices }: Purchase, id) => invoices.get(id), describePurchaseReturn),
    RecordRoundInvoice: {
      ...describeInvoices(
        ({ invoices }: Round, id) => invoices.find(({ owed }) => owed.invoiceId === id)?.owed,
        describeRoundReturn,
      ),
      // The input has the freight only if it changes.
      before: (input: JsonObject, round: Round) => pick(describeFormerPrices(input, round), Object.keys(input)),
    },
  },
};
