// The field `order` of a round. It shows for each article what members want, what is ordered from the supplier, what
// arrived and what was invoiced. Until the order is placed, it is calculated from the baskets as they stand.
// Suppliers sell whole cases. So each basket line has a quantity that the member wants, and a larger or equal quantity
// that it accepts to help fill a case. The part of the order that no member accepts is the `rest`.
import { Type } from '@sinclair/typebox';
import {
  articleSchema,
  listCountingBaskets,
  sumArticleDemands,
  depositsOn,
  combineRecordedInvoices,
  linesByArticle,
  listPriceOf,
  createMemberPriceLookup,
  minorAt,
  mostToOrder,
  calculateRoundOrder,
  orderRefusal,
  getReceivedQuantity,
  sharesCharges,
  sumTakenQuantities,
  unitPriceSchema,
  withCodes,
  withLeftOut,
  type Article,
  type ArticleDemand,
  type Articles,
  type OrderFigures,
  type Round,
} from '@jointly/domain';
import {
  oncePerState,
  Decimal,
  described,
  indexBy,
  money,
  moneySchema,
  nullable,
  quantityValueSchema,
  sumMinor,
  type EnterpriseId,
} from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { defineField } from '../../core/fields/define-field';
import { OrderArgs } from './round.args';
import { asMoney, calculateProvenSavingOnLines, calculateSavingOnLines } from './basket-view';
import { invoicedFields } from './papers.fields';
import { loadAgreement, loadRound, seesOrder, type LoadedRound } from './reading';

const invoicedShape = defineDocument('InvoicedArticle', 'An article over all invoices and credit notes.', {
  ...invoicedFields,
  amount: described(moneySchema, 'The invoiced quantity at that price.'),
});

const restFields = {
  rest: described(quantityValueSchema, 'The part of the order that no member accepts.'),
  restCost: described(moneySchema, 'What that rest costs the association without tax, unless members take it later.'),
};

const fullCaseShape = defineDocument('FullCase', 'The order of an article if it is rounded up to a full case.', {
  quantity: described(quantityValueSchema, 'What is then ordered, in the article’s unit.'),
  ...restFields,
});

const lineShape = defineDocument('OrderedArticle', 'One article of a round, from the baskets to the invoice.', {
  article: described(articleSchema, 'The article, as the supplier’s price list has it.'),
  wanted: described(quantityValueSchema, 'What the baskets want.'),
  accepted: described(quantityValueSchema, 'The most that they accept.'),
  cases: described(quantityValueSchema, 'The cases that are ordered. Zero if the baskets fill none.'),
  quantity: described(quantityValueSchema, 'What is ordered from the supplier: whole cases, in the article’s unit.'),
  toFillCase: described(
    quantityValueSchema,
    'How much more members have to accept for one more case. Zero if all is ordered, or the article’s limit allows no more.',
  ),
  ...restFields,
  fullCase: nullable(
    fullCaseShape,
    'What `roundUp` would order. Null if all that is wanted or that the limit allows is ordered, and after the order.',
  ),
  unitPrice: described(unitPriceSchema, 'The agreed price: the tier that the order reaches.'),
  amount: described(moneySchema, 'The ordered quantity at that price.'),
  received: nullable(quantityValueSchema, 'What arrived. Null before the receipt.'),
  free: nullable(quantityValueSchema, 'The part of it that costs nothing. Null if there is none.'),
  taken: nullable(quantityValueSchema, 'What members take. Null before the receipt.'),
  left: nullable(quantityValueSchema, 'What arrived and no member takes. Null before the receipt.'),
  membersPrice: nullable(
    unitPriceSchema,
    'What members pay for one unit: at most the list price. Null before the receipt.',
  ),
  invoiced: nullable(invoicedShape, 'What is invoiced. Null before the invoice, and if it has no such line.'),
});

const orderShape = defineDocument('RoundOrder', 'The order of a round. Until it is placed: as the baskets stand.', {
  lines: described(
    Type.Array(lineShape),
    'The articles that are wanted, received or invoiced, in the order of the list.',
  ),
  basketCount: described(Type.Integer(), 'The number of baskets in it.'),
  goods: described(moneySchema, 'The sum of the lines.'),
  freight: described(moneySchema, 'The part of the total that pays for transport.'),
  deposits: described(moneySchema, 'The deposits on the goods, without tax.'),
  tax: described(moneySchema, 'The part of the total that is tax, as a sum of money.'),
  total: described(moneySchema, 'The sum of these four.'),
  savingOnGoods: nullable(moneySchema, 'What the goods cost less than alone. Null if none has a price alone.'),
  provenSavingOnGoods: nullable(
    moneySchema,
    'The same for the prices alone that have evidence, which count in results. Null if none has.',
  ),
  refusal: nullable(userErrorShape, 'Why these figures can’t be ordered. Null if they can, or are.'),
});

const noDemand: ArticleDemand = { wanted: new Decimal(0), accepted: new Decimal(0) };

const withRestCost = ({ quantity, rest, unitPrice }: Omit<OrderFigures['lines'][number], 'article'>) => ({
  quantity,
  rest,
  restCost: money(minorAt(unitPrice, rest), unitPrice.currency),
});

const withAmount = (line: ReturnType<typeof combineRecordedInvoices>['lines'][number] | undefined) =>
  line ? { ...line, amount: money(minorAt(line.unitPrice, line.quantity), line.unitPrice.currency) } : null;

/** Whether members want more than is ordered, and the article's limit allows another case. */
const mayOrderMore = (article: Article, wanted: Decimal, ordered: string): boolean =>
  wanted.gt(ordered) && mostToOrder(article).gt(ordered);

/** How much more members have to accept until one more case is ordered, in whole steps of the article. */
function calculateToFillCase(article: Article, { wanted, accepted }: ArticleDemand, ordered: string, round: Round) {
  // A further case is ordered once members accept the share `fillFrom` of that case. For example, 24 units are ordered
  // in cases of 12, and `fillFrom` is 0.75. Members then have to accept 24 + 9 units for a third case.
  const missingQuantity = mayOrderMore(article, wanted, ordered)
    ? new Decimal(article.caseSize).times(round.terms.fillFrom).plus(ordered).minus(accepted)
    : 0;
  return Decimal.max(0, missingQuantity).toNearest(article.step, Decimal.ROUND_UP).toFixed();
}

/** What arrived of an article, and what members take of it. `takenByArticle` is undefined before the receipt. */
function describeReceipt(
  round: Round,
  code: string,
  takenByArticle: ReturnType<typeof sumTakenQuantities> | undefined,
) {
  if (!takenByArticle) return { received: null, free: null, taken: null, left: null };
  const received = getReceivedQuantity(round, code);
  const taken = takenByArticle.get(code) ?? new Decimal(0);
  const leftoverQuantity = Decimal.max(0, new Decimal(received).minus(taken));
  const free = round.receipt?.free?.get(code)?.quantity ?? null;
  return { received, free, taken: taken.toFixed(), left: leftoverQuantity.toFixed() };
}

/** Builds a line for each article that is wanted, received, taken or invoiced, in the order of the price list. */
function listOrderLines(
  { round, articles }: LoadedRound,
  demands: ReadonlyMap<string, ArticleDemand>,
  order: OrderFigures,
) {
  const ordered = indexBy(order.lines, 'article');
  const invoiced = linesByArticle(combineRecordedInvoices(round));
  // Before the order, each line also shows what rounding it up to a full case would order.
  const allWantedCodes = [...demands.keys()];
  const roundedUpLines = round.order ? [] : calculateRoundOrder(round, articles, demands, allWantedCodes).lines;
  const fullCases = indexBy(roundedUpLines, 'article');
  const findMembersPrice = round.receipt ? createMemberPriceLookup(round) : undefined;
  const taken = round.receipt ? sumTakenQuantities(round) : undefined;
  const isShown = (code: string) =>
    demands.has(code) || invoiced.has(code) || taken?.has(code) || round.receipt?.differences.has(code);
  // Only the goods of the delivery share its charges. Others, such as goods from the shelf, do not.
  const isPartOfDelivery = (code: string) => sharesCharges(round, code);
  return [...articles.values()]
    .filter(({ code }) => isShown(code) && isPartOfDelivery(code))
    .map((article) => {
      const { code, caseSize } = article;
      const demand = demands.get(code) ?? noDemand;
      const { wanted, accepted } = demand;
      const { quantity, rest, unitPrice } = ordered.get(code) ?? {
        quantity: '0',
        rest: '0',
        unitPrice: listPriceOf(article),
      };
      const fullCase = fullCases.get(code);
      return {
        article,
        ...withRestCost({ quantity, rest, unitPrice }),
        fullCase: fullCase && mayOrderMore(article, wanted, quantity) ? withRestCost(fullCase) : null,
        unitPrice,
        wanted: wanted.toFixed(),
        accepted: accepted.toFixed(),
        cases: new Decimal(quantity).div(caseSize).toFixed(),
        toFillCase: calculateToFillCase(article, demand, quantity, round),
        amount: money(minorAt(unitPrice, quantity), round.currency),
        ...describeReceipt(round, code, taken),
        membersPrice: findMembersPrice?.(article).unitPrice ?? null,
        invoiced: withAmount(invoiced.get(code)),
      };
    });
}

/**
 * Returns the placed order, or calculates it from the baskets. `roundUp` names the articles to round up to a full case.
 */
function computeOrder(round: Round, articles: Articles, roundUp: readonly string[]) {
  const demands = sumArticleDemands(round);
  const figures = round.order
    ? { ...round.order, lines: [...round.order.lines.values()] }
    : calculateRoundOrder(round, articles, demands, withCodes(articles, { roundUp }).roundUp);
  return { figures, lines: listOrderLines({ round, articles }, demands, figures) };
}

/** The order without rounding up. It is cached for each state of the round, since every page of a round shows it. */
const plainOrder = oncePerState((round: Round, articles: Articles) => computeOrder(round, articles, []));

export const order = defineField(orderRoundShape, 'order', {
  description: 'The order, with what arrived and was invoiced. Null if the viewer may not see totals.',
  type: orderShape,
  nullable: true,
  args: OrderArgs,
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, { id, without, roundUp }, models) {
    const { round: roundWithAllBaskets, articles } = await loadRound(id, models);
    if (!seesOrder(viewer, roundWithAllBaskets)) return null;
    // `without` previews the order without some members' baskets. It needs the right to see each member's figures,
    // since the difference to the whole order reveals the lines of those baskets.
    const mayPreview = !roundWithAllBaskets.order && viewer.seesMembers;
    const leavesOutBaskets = mayPreview && Boolean(without?.length);
    const round = leavesOutBaskets ? withLeftOut(roundWithAllBaskets, without as EnterpriseId[]) : roundWithAllBaskets;
    const { figures, lines } = roundUp?.length ? computeOrder(round, articles, roundUp) : plainOrder(round, articles);
    const agreement = await loadAgreement(round.agreementId, models);
    const refusal = round.order ? undefined : orderRefusal(round, figures, agreement, models.clock.now());
    const { goods, freight, total } = figures;
    const deposits = sumMinor(depositsOn(articles, figures.lines));
    const tax = total.minor - goods.minor - freight.minor - deposits;
    return {
      lines,
      goods,
      freight,
      total,
      basketCount: listCountingBaskets(round).length,
      ...asMoney({ deposits, tax }, round.currency),
      savingOnGoods: calculateSavingOnLines(lines, round.currency),
      provenSavingOnGoods: calculateProvenSavingOnLines(lines, round),
      refusal: refusal ? userError(refusal) : null,
    };
  },
});
