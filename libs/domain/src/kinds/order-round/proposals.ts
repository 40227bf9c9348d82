// Says which events open and close a proposal for a second person, and what that person is shown: the values `before`
// it, and its `effects`. This covers versions of a supply agreement, baskets that officers enter, and suppliers'
// invoices. A "paper" of a round is a supplier's invoice or credit note. `changesOfPapers` is about something else:
// commands that wait for confirmation, by their type. A field that is set to `undefined` there is not shown.
import { indexBy, money, type EnterpriseId, type JsonObject } from '@jointly/kernel';
import type { Values } from '../../framework/changes';
import { absoluteAmount, type ProposalsOf } from '../../framework/proposals';
import type { MovedBetween } from '../../joint-action/moving';
import type { AgreementEvent } from './agreement/events';
import { versionIdOf, type Agreement } from './agreement/state';
import { valueReturnedArticles } from './commands/returns';
import type { RoundEvent } from './events';
import { describeEmptiedBasket } from './rules/emptied-basket';
import { describeMovedBasket } from './rules/moved-basket';
import { getPayableQuantity } from './rules/quantities';
import { calculateInvoiceNet, standingPapers } from './rules/invoice';
import type { Round } from './state';

export const agreementProposals: ProposalsOf<AgreementEvent, Agreement> = {
  opened: {
    SupplyTermsProposed: ({ agreementId, version, supplierId, terms }) => ({
      id: versionIdOf({ agreementId, version }),
      kind: 'AWARD',
      subjectId: agreementId,
      supplierId,
      amount: terms.ceiling,
      data: { agreementId, version },
      approve: 'ApproveSupplyTerms',
      reject: 'RejectSupplyTerms',
    }),
  },
  changes: {
    SupplyTermsProposed: {
      before: (_data, { approved }) => ({ priceListId: approved?.priceListId, terms: approved?.terms }),
    },
  },
  changesOfPapers: {
    // The API adds the article's name and the rounds, which the agreement's state does not contain.
    CorrectPriceAlone: {
      effects: ({ priceAlone, untilVersion }, { versions }) => ({
        priceListId: undefined,
        wrongPrice: undefined,
        priceAlone: undefined,
        untilVersion: untilVersion ?? versions,
        shopPrice: priceAlone,
      }),
      before: ({ wrongPrice }) => ({ shopPrice: wrongPrice }),
    },
  },
  approved: {
    SupplyTermsApproved: (data) =>
      data.approvalsOutstanding === 0 ? versionIdOf(data) : { partly: versionIdOf(data) },
  },
  rejected: { SupplyTermsRejected: versionIdOf },
  lapsed: { SupplyTermsLapsed: versionIdOf },
};

/** Shows the member's saved basket as the value before the change, beside the basket that an officer entered. */
const savedBasket = {
  before: ({ enterpriseId }: { readonly enterpriseId?: unknown }, { baskets }: Round) => ({
    lines: baskets.get(enterpriseId as EnterpriseId)?.lines,
  }),
};

/** Names the invoice that a waiting credit note is for, and the wrong paper that a waiting correction replaces. */
function describeRelatedPapers({ invoices }: Round, credits: string | undefined): Values {
  const replacedPaper = invoices.at(-1)?.replaces?.paper.owed;
  return {
    credits: invoices.find(({ owed }) => owed.invoiceId === credits)?.owed.number,
    replacedNumber: replacedPaper?.number,
    replacedTotal: replacedPaper?.total,
  };
}

/**
 * Returns the figures that a paper's lines are compared with. For a credit note, they are those of the invoice that it
 * `credits`. For an invoice, they are the received quantities and the prices of the order.
 */
export function describeFormerPrices(
  { lines = [], credits = '' }: { readonly lines?: readonly { readonly article: string }[]; readonly credits?: string },
  round: Round,
): Values {
  const creditedInvoice = standingPapers(round).get(credits);
  const invoiced = indexBy(creditedInvoice?.lines ?? [], 'article');
  return {
    lines: lines.map(({ article }) => ({
      article,
      quantity: invoiced.get(article)?.quantity ?? getPayableQuantity(round, article),
      unitPrice: (invoiced.get(article) ?? round.order?.lines.get(article))?.unitPrice,
    })),
    freight: creditedInvoice ? money(creditedInvoice.freight, round.currency) : round.order?.freight,
  };
}

/** Shows the paper's own details in place of its id. */
function describeVoidedPaper({ invoiceId }: JsonObject, { invoices }: Round): Values {
  const paper = invoices.find(({ owed }) => owed.invoiceId === invoiceId);
  const { supplierId, number, total, invoicedAt } = paper?.owed ?? {};
  return { invoiceId: undefined, supplierId, number, total, invoicedAt, returned: paper?.returned };
}

export const roundProposals: ProposalsOf<RoundEvent, Round> = {
  opened: {
    PhoneOrderRecorded: ({ roundId, wordId, enterpriseId, goods }) => ({
      id: wordId,
      kind: 'PHONE_ORDER',
      subjectId: roundId,
      roundId,
      enterpriseId,
      amount: goods,
      data: { roundId, enterpriseId, wordId },
      approve: 'ConfirmOrderRoundWord',
      reject: 'TurnDownOrderRoundWord',
    }),
    RoundInvoiceRecorded: ({ roundId, invoiceId, supplierId, total, grounds: reasonsForApproval }) => {
      if (reasonsForApproval.length === 0) return undefined;
      return {
        id: invoiceId,
        kind: 'INVOICE',
        subjectId: roundId,
        roundId,
        supplierId,
        amount: absoluteAmount(total),
        data: { roundId, invoiceId },
        approve: 'ApproveRoundInvoice',
        reject: 'VoidRoundInvoice',
      };
    },
  },
  changes: {
    PhoneOrderRecorded: savedBasket,
    RoundInvoiceRecorded: {
      leftOut: ['agreementId', 'beyondOrder', 'excess', 'corrects'],
      // `invoiced` is the sum of all papers of the round, and `difference` is how far it is above the agreed sum.
      effects: ({ freight, excess, agreed, ...paper }, round) => {
        const { currency } = agreed;
        const difference = excess?.minor ?? calculateInvoiceNet({ ...paper, freight: freight.minor }) - agreed.minor;
        const sums = { invoiced: money(agreed.minor + difference, currency), difference: money(difference, currency) };
        const returnedGross = valueReturnedArticles({ ...round, invoices: round.invoices.slice(0, -1) }, paper);
        return { ...sums, returnedGross, ...describeRelatedPapers(round, paper.credits) };
      },
      // The waiting paper is the last of the round's invoices. It is left out, so that it is not compared with itself.
      before: (paper, round) => describeFormerPrices(paper, { ...round, invoices: round.invoices.slice(0, -1) }),
    },
  },
  changesOfPapers: {
    SetBasket: {
      ...savedBasket,
      effects: ({ enterpriseId, lines }, round) => {
        const emptiesBasket = Array.isArray(lines) && lines.length === 0;
        const emptiedBasket = emptiesBasket ? describeEmptiedBasket(round, enterpriseId as EnterpriseId) : {};
        return { version: undefined, ...emptiedBasket };
      },
    },
    // The API lists the lines with their prices, which the round's state does not contain.
    AnswerNewPrices: { effects: () => ({ version: undefined, accepts: undefined }) },
    CorrectBasket: savedBasket,
    // The API adds the refund and all deposits that the member holds, which need the price list.
    RecordRoundEmpties: { effects: () => ({ heldElsewhere: undefined, isFromEarlierRounds: undefined }) },
    MoveRoundBasket: { effects: (input, round) => describeMovedBasket(input as unknown as MovedBetween, round) },
    VoidRoundInvoice: { effects: describeVoidedPaper },
  },
  approved: { RoundInvoiceApproved: 'invoiceId' },
  rejected: { RoundInvoiceVoided: 'invoiceId' },
  calledOff: { OrderRoundCancelled: 'roundId', OrderRoundFailed: 'roundId' },
};
