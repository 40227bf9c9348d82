// The fields from which the forms for a supplier's invoices, credit notes and returned empties are filled in
// beforehand.
import { Type } from '@sinclair/typebox';
import {
  agreedLine,
  articleSchema,
  awaitsInvoice,
  isByDeposit,
  deliveredArticles,
  calculateInvoiceGross,
  memberIdSchema,
  getReceivedQuantity,
  standingPapers,
  uninvoiced,
  unitPriceSchema,
  type Articles,
  type Round,
} from '@jointly/domain';
import { described, indexBy, money, moneySchema, oncePerState, quantityValueSchema } from '@jointly/kernel';
import { defineDocument, orderRounds, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { DraftArgs } from './round.args';
import { loadRound, seesBaskets } from './reading';
import { roundsShownTo } from './round.fields';

const article = described(articleSchema, 'The article, as the supplier’s price list has it.');

export const invoicedFields = {
  quantity: described(quantityValueSchema, 'How much, in the unit of the goods.'),
  unitPrice: described(unitPriceSchema, 'The price without tax.'),
  taxRate: described(quantityValueSchema, 'The tax as a fraction of the net price: "0.15" is 15 %.'),
};

const draftLineShape = defineDocument('InvoiceDraftLine', 'An article as the next paper would state it.', {
  article,
  ...invoicedFields,
  received: described(quantityValueSchema, 'How much of it has arrived in all.'),
});

const draftShape = defineDocument('InvoiceDraft', 'What `recordRoundInvoice` assumes where nothing else is stated.', {
  lines: described(Type.Array(draftLineShape), 'Its articles. Those that are invoiced already have the quantity zero.'),
  freight: described(moneySchema, 'The freight without tax.'),
  total: described(moneySchema, 'Lines, deposits and freight with tax.'),
});

/**
 * Builds the draft of the supplier's next invoice from the goods and freight that are not invoiced yet. The draft of a
 * credit note is the invoice that it reduces, as that invoice stands after earlier credit notes.
 * @param credits for a credit note: the id of the invoice that it reduces
 */
function buildDraft(round: Round, articles: Articles, credits?: string) {
  const draft = credits ? standingPapers(round).get(credits) : uninvoiced(round, articles);
  if (!draft) return null;
  // An invoice lists every delivered article, so each first gets a line with the quantity zero. `indexBy` keeps the
  // last line of an article, so the draft's own lines replace these empty ones.
  const deliveredArticleList = credits ? [] : deliveredArticles(round, articles);
  const emptyLines = deliveredArticleList.map((deliveredArticle) => ({
    ...agreedLine(round, deliveredArticle),
    quantity: '0',
  }));
  const lines = indexBy([...emptyLines, ...draft.lines], 'article');
  return {
    lines: [...lines].map(([code, line]) => ({
      ...line,
      article: articles.get(code),
      received: getReceivedQuantity(round, code),
    })),
    freight: money(draft.freight, round.currency),
    total: money(calculateInvoiceGross(round, draft), round.currency),
  };
}

/** Every page of a round asks for the draft's total, so it is built only once for each state of the round. */
const nextDraft = oncePerState(buildDraft);

export const invoiceDraft = defineField(orderRoundShape, 'invoiceDraft', {
  description: 'The supplier’s next invoice, or an invoice as it stands. Null before the receipt, and for members.',
  type: draftShape,
  nullable: true,
  args: DraftArgs,
  cost: 500,
  waitsFor: [],
  async answer(viewer, { id, credits }, models) {
    const { round, articles } = await loadRound(id, models);
    if (!viewer.seesTotals || !round.receipt) return null;
    return credits ? buildDraft(round, articles, credits) : nextDraft(round, articles);
  },
});

export const otherUninvoicedRounds = defineField(orderRoundShape, 'otherUninvoicedRounds', {
  description: 'The supplier’s other rounds that await an invoice, 30 at most. Empty for members.',
  type: [orderRoundShape],
  cost: 1_000,
  waitsFor: [orderRounds],
  async answer(viewer, { id }, models) {
    if (!viewer.seesTotals) return [];
    // `work: 'WAITS'` selects the rounds in which officers still have something to do.
    const filter = { agreement: (await loadRound(id, models)).round.agreementId, work: 'WAITS' };
    const { entries } = await models.orderRounds.rounds({ first: 30 }, filter);
    const otherRounds = entries.filter((entry) => entry.id !== id && entry.receivedAt);
    const loadedRounds = await Promise.all(otherRounds.map((entry) => loadRound(entry.id, models)));
    const roundsAwaitingInvoice = loadedRounds.filter(({ round, articles }) => awaitsInvoice(round, articles));
    const roundIds = roundsAwaitingInvoice.map(({ round }) => round.roundId);
    return roundsShownTo(viewer, roundIds, models);
  },
});

const emptiesShape = defineDocument('ReturnedEmpties', 'The empties of one article that a member returned.', {
  enterpriseId: memberIdSchema,
  article,
  quantity: invoicedFields.quantity,
});

export const empties = defineField(orderRoundShape, 'empties', {
  description: 'The empties that members returned in this round. Empty if the viewer may not see all baskets.',
  type: [emptiesShape],
  cost: 200,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    if (!seesBaskets(viewer, round) || !round.empties) return [];
    return [...round.empties].flatMap(([enterpriseId, lines]) =>
      [...lines].map(([code, { quantity }]) => ({ enterpriseId, article: articles.get(code), quantity })),
    );
  },
});

export const depositArticles = defineField(orderRoundShape, 'depositArticles', {
  description: 'The articles of its price list, and its own ones, that have a deposit.',
  type: [articleSchema],
  cost: 200,
  waitsFor: [],
  async answer(_viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    return [...articles.values()].filter(
      ({ code, deposit }) => deposit && !round.extras?.get(code)?.basedOn && !isByDeposit(round, code),
    );
  },
});
