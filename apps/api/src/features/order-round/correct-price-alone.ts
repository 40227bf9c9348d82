// Finds what the correction of a mistyped price alone reaches: the versions that copied the mistake, and their rounds.
import { partition } from 'es-toolkit';
import {
  CorrectPriceAlone,
  hasPriceAlone,
  listChanges,
  listCorrectedLists,
  nameSchema,
  resolveArticleCode,
  type FieldChange,
  type PriceAloneCorrection,
  type SupplierPriceList,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, type RecordedEvent } from '@jointly/kernel';
import { orderRounds, wholeList, type SupplyVersionDocument } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { isCoordinatorOfBook, loadAgreement, loadArticles, loadPriceList } from './reading';

type Input = Omit<PriceAloneCorrection, 'wrongPrice'>;

/** Whether the later list took over the article's price alone. It did not if a correction only made the two equal. */
function keepsPrice(earlier: SupplierPriceList, later: SupplierPriceList, code: string): boolean {
  const { priceAlone, unit } = earlier.articles.get(code) ?? {};
  const article = later.articles.get(code);
  const isCorrectedApart = (later.corrections?.get(code) ?? 0) > (earlier.corrections?.get(code) ?? 0);
  return priceAlone !== undefined && hasPriceAlone(article, priceAlone) && article?.unit === unit && !isCorrectedApart;
}

/**
 * Follows an article from one version through the others, and returns the first one with another price alone. Versions
 * that never applied are passed over, and so are those in which the article was sold out.
 */
async function findChange(
  start: SupplyVersionDocument,
  others: readonly SupplyVersionDocument[],
  code: string,
  models: ReadModels,
) {
  let previous = await loadPriceList(start.priceListId, models);
  for (const { version, status, priceListId } of others) {
    if (status === 'REJECTED' || status === 'LAPSED') continue;
    const list = await loadPriceList(priceListId, models);
    if (!list.articles.has(code)) continue;
    const isKept = version > start.version ? keepsPrice(previous, list, code) : keepsPrice(list, previous, code);
    if (!isKept) return version;
    previous = list;
  }
  return undefined;
}

/** Finds the fields that the client leaves out. It finds none for an input that the command is going to refuse. */
const mistakeOf = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(viewer, input: Input, models): Promise<Partial<PriceAloneCorrection>> {
    if (!(await isCoordinatorOfBook(viewer, input.agreementId))) return {};
    const [agreement] = await models.orderRounds.agreementsById([input.agreementId]);
    const newestFirst = agreement?.versions ?? [];
    const index = newestFirst.findIndex(({ priceListId }) => priceListId === input.priceListId);
    const start = newestFirst[index];
    if (!start) return {};
    const articles = await loadArticles(start.priceListId, models);
    const article = resolveArticleCode(articles, input.article);
    const changeBefore = await findChange(start, newestFirst.slice(index + 1), article, models);
    const changeAfter = await findChange(start, newestFirst.slice(0, index).toReversed(), article, models);
    // Without an end, the range also has the versions that copy the mistake while the correction waits.
    const { fromVersion = (changeBefore ?? 0) + 1, untilVersion = changeAfter && changeAfter - 1 } = input;
    return { article, fromVersion, ...ifSet({ untilVersion, wrongPrice: articles.get(article)?.priceAlone }) };
  },
});

export const correctPriceAlone: MutationHandler = async ({ ask, send }, data) => {
  const input = data as Input;
  return send(CorrectPriceAlone, { ...input, wrongPrice: input.priceAlone, ...(await ask(mistakeOf, input)) });
};

/** Names the article of a waiting correction, and the rounds that have its wrong price, for the person who decides. */
export async function reachOfCorrectedPrice({ data }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (data['command'] !== CorrectPriceAlone.type) return [];
  const correction = data['said'] as PriceAloneCorrection;
  const { agreementId, priceListId, article: code, wrongPrice } = correction;
  const findArticle = async (listId: string) => (await loadArticles(listId, models)).get(code);
  const listIds = listCorrectedLists(await loadAgreement(agreementId, models), correction);
  const wrongListIds = await filterAsync(listIds, async (id) => hasPriceAlone(await findArticle(id), wrongPrice));
  const { entries: rounds } = await models.orderRounds.rounds(wholeList, { agreement: agreementId });
  const reachedRounds = rounds.filter((round) => wrongListIds.includes(round.priceListId) && !round.calledOffAt);
  const { name, unit } = (await findArticle(priceListId)) ?? {};
  const byProof = partition(reachedRounds.toReversed(), ({ unprovenArticles }) => !unprovenArticles?.includes(code));
  const [comparedRounds, unprovenRounds] = byProof.map((group) => group.map(({ reference }) => reference));
  return listChanges({}, { name, unit, comparedRounds, unprovenRounds }, { name: nameSchema, unit: nameSchema });
}
