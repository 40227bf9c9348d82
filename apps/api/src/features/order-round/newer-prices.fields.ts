// What changes if a round takes the newest approved version of its agreement, and whose answers it then waits for.
import { Type } from '@sinclair/typebox';
import { sortBy, sum } from 'es-toolkit';
import {
  listBasketChanges,
  keepsFreight,
  linesAwaitingYes,
  listComparedListIds,
  needsYes,
  buildListChange,
  supplyTermsSchema,
  termsAfter,
  takingRefusal,
  versionNumberSchema,
  type LineChange,
  type Lists,
} from '@jointly/domain';
import { described, groupBy, moneySchema, nullable, orThrow } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { userError, userErrorShape } from '../../core/graphql/types/mutation-payload';
import { changeFields } from './basket-shapes';
import { loadLists } from './line-changes';
import { changeCountFields, compareLists, countChanges } from './list-changes.fields';
import { loadAgreement, loadRound } from './reading';

const maxArticles = 100;

const orderedChangeShape = defineDocument('OrderedArticleChange', 'A change to an article that baskets have.', {
  ...changeFields,
  basketCount: described(Type.Integer(), 'In how many baskets this happens.'),
});

const newerPricesShape = defineDocument('NewerPrices', 'What `takeNewerPrices` would change in a round.', {
  version: described(versionNumberSchema, 'The newest approved version of the agreement.'),
  ...changeCountFields,
  terms: described(supplyTermsSchema, 'The terms that the round would have.'),
  freightNotPassedOn: nullable(
    moneySchema,
    'The freight of the newer version, if its terms could cost a member more. The round then keeps its own terms of freight.',
  ),
  changedBasketCount: described(Type.Integer(), 'The number of baskets whose lines change. Their members are told.'),
  askedBasketCount: described(Type.Integer(), 'How many of these members have to accept a line anew.'),
  orderedArticles: described(
    Type.Array(orderedChangeShape),
    'The changes to the baskets, 100 at most. Those that need an answer come first.',
  ),
  refusal: nullable(userErrorShape, 'What has to be done first, because of the articles of the newer list.'),
});

/**
 * Combines equal changes in several baskets into one row. The rows that members have to accept come first, and then
 * those that concern the most baskets.
 */
function summarizeByArticle(changes: readonly LineChange[], lists: Lists, newListId: string) {
  const groups = groupBy(changes, ({ priceListId, outcome, article }) => `${priceListId} ${outcome} ${article}`);
  const rows = [...groups.values()].map((group) => {
    const { article, outcome, priceListId } = orThrow(group[0], 'the first change of a group');
    return {
      outcome,
      before: lists.get(priceListId)?.get(article),
      after: lists.get(newListId)?.get(article) ?? null,
      basketCount: group.length,
    };
  });
  return sortBy(rows, [(row) => (needsYes(row) ? 0 : 1), (row) => -row.basketCount]).slice(0, maxArticles);
}

export const newerPrices = defineField(orderRoundShape, 'newerPrices', {
  description:
    'What the newest approved prices would change. Null if the round has them or is ordered, and for viewers who see no totals.',
  type: newerPricesShape,
  nullable: true,
  cost: 3_000,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    if (!viewer.seesTotals) return null;
    const { round, articles } = await loadRound(id, models);
    // `repricing` is set while the server is still applying a newer list to the baskets.
    if ((round.status !== 'OPEN' && round.status !== 'CLOSED') || round.repricing) return null;
    const { approved } = await loadAgreement(round.agreementId, models);
    if (!approved || approved.version <= round.version) return null;
    const lists = await loadLists([...listComparedListIds(round), approved.priceListId], models);
    const listChange = buildListChange(round, approved, lists);
    const changesByBasket = [...round.baskets.values()].map((basket) => listBasketChanges(basket, listChange));
    const refusal = takingRefusal(round, approved, lists);
    return {
      version: approved.version,
      ...countChanges(compareLists(articles, lists.get(approved.priceListId) ?? articles)),
      terms: termsAfter(round, approved.terms),
      freightNotPassedOn: keepsFreight(round, approved.terms) ? approved.terms.freight : null,
      changedBasketCount: changesByBasket.filter((lines) => lines.length > 0).length,
      askedBasketCount: changesByBasket.filter((lines) => lines.some(needsYes)).length,
      orderedArticles: summarizeByArticle(changesByBasket.flat(), lists, approved.priceListId),
      refusal: refusal ? userError(refusal) : null,
    };
  },
});

const awaitedShape = defineDocument(
  'AwaitedAnswers',
  'What drops out of a round unless members accept its new prices.',
  {
    basketCount: described(Type.Integer(), 'The number of members that have not answered.'),
    lineCount: described(Type.Integer(), 'The number of their lines that wait.'),
  },
);

export const awaitedAnswers = defineField(orderRoundShape, 'awaitedAnswers', {
  description:
    'The lines that wait for their members’ yes to higher prices. Null after the order, and for viewers who see no totals.',
  type: awaitedShape,
  nullable: true,
  cost: 100,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round } = await loadRound(id, models);
    if (!viewer.seesTotals || (round.status !== 'OPEN' && round.status !== 'CLOSED')) return null;
    const waitingLineCounts = [...round.baskets.values()].map((basket) => linesAwaitingYes(basket).length);
    return { basketCount: waitingLineCounts.filter((count) => count > 0).length, lineCount: sum(waitingLineCounts) };
  },
});
