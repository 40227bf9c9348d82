// Proposes other prices under the same terms: a whole list, or the present one with one article changed.
import type { Static } from '@sinclair/typebox';
import { chunk, clamp, isEqual } from 'es-toolkit';
import {
  articleCodeSchema,
  articleLimits,
  articleRefusal,
  articleSchema,
  resolveArticleCode,
  idSchema,
  ImportPriceList,
  newPriceListId,
  objectSchema,
  ProposeSupplyTerms,
  roundRefusal,
  type Article,
  type Articles,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { described, ifSet, optional, orThrow } from '@jointly/kernel';
import { bookIdOf, orderRounds, type SupplyVersionDocument } from '@jointly/read-models';
import { unknownId, type MutationHandler, type SendCommand } from '../../core/commands/handler';
import type { Identified } from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import { proposeTerms } from './propose-terms';
import { isCoordinatorOfBook, loadArticles, loadPriceList } from './reading';

const input = objectSchema({
  agreementId: described(idSchema, 'The agreement, as `supplyAgreements` lists it.'),
  priceListId: optional(idSchema, 'A whole new list. The file that it was imported from is its evidence.'),
  article: optional(articleSchema, 'The article as it should be. It replaces the one with its code, or else is added.'),
  withdraws: optional(articleCodeSchema, 'The code of the article to take off the list.'),
});
type Input = Static<typeof input>;

export const ProposePriceChange = {
  type: 'ProposePriceChange',
  description:
    'A coordinator proposes a new version with the same terms: with a new list, or with one article added, changed or withdrawn. If a version waits already, the new one builds on it.',
  input,
};

/** The articles of the newest version that waits or is in force, and the input that proposes its terms again. */
const newestVersion = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(viewer, { agreementId }: Pick<Input, 'agreementId'>, models) {
    if (!(await isCoordinatorOfBook(viewer, agreementId)))
      throw new MalformedCommand([roundRefusal('NOT_PERMITTED', { who: 'somebody with the role coordinator' })]);
    const [agreement] = await models.orderRounds.agreementsById([agreementId]);
    if (!agreement) throw unknownId('supply agreement', 'agreementId');
    const versions = agreement.versions.filter(({ status }) => status === 'PROPOSED' || status === 'CURRENT');
    // The newest version comes first.
    const [newest] = versions;
    if (!newest) throw new MalformedCommand([roundRefusal('AGREEMENT_ENDED')]);
    const { priceListId, terms, evidence, reason = null, pricesAloneAt: quotedAt, pricesAloneEvidence } = newest;
    const oldest = versions.at(-1) ?? newest;
    const unsealEvidence = ({ uri, sha256 }: SupplyVersionDocument['evidence']) => ({
      uri: models.name(uri) ?? 'urn:erased',
      sha256,
    });
    const { supplierId, code } = agreement;
    const { articles, editedRows = [] } = await loadPriceList(priceListId, models);
    return {
      proposal: {
        supplierId,
        code,
        priceListId,
        terms,
        evidence: unsealEvidence(evidence),
        ...ifSet({ reason: models.name(reason) ?? undefined }),
      },
      pricesAlone: quotedAt && pricesAloneEvidence && { quotedAt, evidence: unsealEvidence(pricesAloneEvidence) },
      articles,
      unprovenArticles: newest.unprovenArticles ?? [],
      // Nobody has approved yet how a list that waits differs from its file.
      editedRows: newest.status === 'PROPOSED' ? editedRows : [],
      approvedArticles: await loadArticles(oldest.priceListId, models),
    };
  },
});

const articlesOfList = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(_viewer, { id }: Identified, models) {
    const [list] = await models.orderRounds.priceListsById([id]);
    if (!list) throw unknownId('price list', 'priceListId');
    return loadArticles(id, models);
  },
});

type BaseVersion = Awaited<ReturnType<typeof newestVersion.answer>>;

/** The articles of the base version, with one of them added, changed or withdrawn. */
function withChange(base: BaseVersion, { article, withdraws = '' }: Input): Articles {
  // A request that is sent again finds the withdrawn article in the approved list only.
  const isListed = [base.articles, base.approvedArticles].some((list) => list.has(resolveArticleCode(list, withdraws)));
  if (!isListed && (withdraws || !article))
    throw new MalformedCommand([roundRefusal('ARTICLE_NOT_LISTED', { code: withdraws, field: 'withdraws' })]);
  const refusal = article && articleRefusal(article, base.proposal.terms.ceiling.currency, 1, 'article');
  if (refusal) throw new MalformedCommand([refusal]);
  const remaining = base.articles.delete(resolveArticleCode(base.articles, withdraws));
  if (!article) return remaining;
  const code = resolveArticleCode(remaining, article.code);
  return remaining.set(code, { ...ifSet({ aliases: remaining.get(code)?.aliases }), ...article, code });
}

/** A price alone is what a member would pay without the association. It counts in results only with evidence. */
function arePricesAloneProven(articles: Articles, base: BaseVersion): boolean {
  return articles.every(({ priceAlone }, code) => {
    if (!priceAlone) return true;
    const isUnchanged = isEqual(priceAlone, base.articles.get(code)?.priceAlone);
    return isUnchanged && !base.unprovenArticles.includes(code);
  });
}

export const changePrices: MutationHandler = async (work, data) => {
  const change = data as Input;
  const base = await work.ask(newestVersion, { agreementId: change.agreementId });
  // No list is imported for terms that would be refused.
  await work.rehearsed().send(ProposeSupplyTerms, base.proposal);
  const { evidence, ...proposal } = base.proposal;
  const { priceListId: wholeListId } = change;
  if (wholeListId && (change.article ?? change.withdraws))
    throw new MalformedCommand([roundRefusal('LIST_OR_ARTICLE')]);
  if (wholeListId && bookIdOf(wholeListId) !== bookIdOf(change.agreementId))
    throw unknownId('price list', 'priceListId');

  const articles = wholeListId ? await work.ask(articlesOfList, { id: wholeListId }) : withChange(base, change);
  const priceListId = wholeListId ?? (await importArticles(work.send, base, [...articles.values()]));
  // The old evidence is sent again only if it covers every price alone. If it does not, the agreement itself finds the
  // prices that it covers.
  const isProven = arePricesAloneProven(articles, base);
  const papers = ifSet({
    evidence: wholeListId ? undefined : evidence,
    pricesAlone: isProven ? base.pricesAlone : undefined,
  });
  return proposeTerms(work, { ...proposal, priceListId, ...papers });
};

/** Imports a list in parts, and returns its id. */
async function importArticles(send: SendCommand, base: BaseVersion, allArticles: readonly Article[]): Promise<string> {
  if (allArticles.length === 0) throw new MalformedCommand([roundRefusal('LAST_ARTICLE')]);
  const editedParts = chunk(base.editedRows, articleLimits.inRequest);
  // Each part of the edited rows needs a part of the articles to go with it.
  // Without edited rows, the quotient is infinite, and the parts are as large as a request allows.
  const partSize = clamp(Math.floor(allArticles.length / editedParts.length), 1, articleLimits.inRequest);
  const parts = chunk(allArticles, partSize);
  const { supplierId } = base.proposal;
  const book = bookIdOf(base.proposal.priceListId) ?? undefined;
  let priceListId: string | undefined;
  for (const [index, articles] of parts.entries()) {
    const part = {
      ...ifSet({ book, priceListId, editedRows: editedParts[index] }),
      supplierId,
      articles,
      isLast: index === parts.length - 1,
    };
    const { commandId } = await send(ImportPriceList, part, String(index));
    // The first part creates the list, and the others name it.
    priceListId ??= newPriceListId(commandId, book);
  }
  return orThrow(priceListId, 'the id of the imported list');
}
