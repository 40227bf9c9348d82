// Proposes a new version of a supply agreement with other prices and the same terms. The prices come from a whole new
// price list, or from the present list with one article added, changed or withdrawn. A price list never changes, so a
// change to one article is imported as a new list.
// A "price alone" is what a member would pay without the association. A "book" is the set of accounts that an agreement
// belongs to: the association's, or a consortium's.
import { Type, type Static } from '@sinclair/typebox';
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
  replacesLimit: optional(
    Type.Boolean(),
    'True if an article without a `limit` loses its limit. Otherwise it keeps it, unless its unit changes.',
  ),
  withdraws: optional(articleCodeSchema, 'The code of the article to take off the list.'),
});
type Input = Static<typeof input>;

export const ProposePriceChange = {
  type: 'ProposePriceChange',
  description:
    'A coordinator proposes a new version with the same terms: with a new list, or with one article added, changed or withdrawn. If a version waits already, the new one builds on it.',
  input,
};

/**
 * Loads the version that the change builds on: the newest one that waits for approval or is in force. In the result,
 * `proposal` is the input that would propose the same version again.
 */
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
    const [latestVersion] = versions;
    if (!latestVersion) throw new MalformedCommand([roundRefusal('AGREEMENT_ENDED')]);
    const { priceListId, terms, evidence, reason = null, pricesAloneAt: quotedAt, pricesAloneEvidence } = latestVersion;
    const approvedVersion = versions.at(-1) ?? latestVersion;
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
      unprovenArticles: latestVersion.unprovenArticles ?? [],
      // Edited rows are those that differ from the supplier's file. If the list still waits for approval, they are
      // carried over to the new list, so that the approver sees them.
      editedRows: latestVersion.status === 'PROPOSED' ? editedRows : [],
      approvedArticles: await loadArticles(approvedVersion.priceListId, models),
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

/**
 * The articles of the base version, with one of them added, changed or withdrawn. `Articles` is an Immutable.js map, so
 * `delete` and `set` return a new map.
 */
function withChange(base: BaseVersion, { article, replacesLimit, withdraws = '' }: Input): Articles {
  // The approved list is searched too. If a withdrawal is sent again, the base version already lacks the article.
  const isListed = [base.articles, base.approvedArticles].some((list) => list.has(resolveArticleCode(list, withdraws)));
  const onlyAddsOrChanges = Boolean(article) && withdraws === '';
  // The input is refused if it withdraws an unknown article, or if it names no article at all.
  if (!onlyAddsOrChanges && !isListed)
    throw new MalformedCommand([roundRefusal('ARTICLE_NOT_LISTED', { code: withdraws, field: 'withdraws' })]);
  const { currency } = base.proposal.terms.ceiling;
  const rowNumber = 1;
  const refusal = article ? articleRefusal(article, currency, rowNumber, 'article') : undefined;
  if (refusal) throw new MalformedCommand([refusal]);
  const remainingArticles = base.articles.delete(resolveArticleCode(base.articles, withdraws));
  if (!article) return remainingArticles;
  const code = resolveArticleCode(remainingArticles, article.code);
  const { aliases, limit, unit } = remainingArticles.get(code) ?? {};
  const keepsLimit = !replacesLimit && unit === article.unit;
  const keptFields = ifSet({ aliases, limit: keepsLimit ? limit : undefined });
  return remainingArticles.set(code, { ...keptFields, ...article, code });
}

/**
 * Whether the evidence of the base version covers every price alone of these articles. A price alone counts in results
 * only with evidence.
 */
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
  // A dry run comes first, so that no list is imported for terms that would be refused.
  await work.rehearsed().send(ProposeSupplyTerms, base.proposal);
  const { evidence, ...proposal } = base.proposal;
  const { priceListId: wholeListId } = change;
  const changesOneArticle = Boolean(change.article ?? change.withdraws);
  if (wholeListId && changesOneArticle) throw new MalformedCommand([roundRefusal('LIST_OR_ARTICLE')]);
  if (wholeListId && bookIdOf(wholeListId) !== bookIdOf(change.agreementId))
    throw unknownId('price list', 'priceListId');

  const articles = wholeListId ? await work.ask(articlesOfList, { id: wholeListId }) : withChange(base, change);
  const priceListId = wholeListId ?? (await importArticles(work.send, base, [...articles.values()]));
  // The old evidence for prices alone is sent again only if it covers all of them. Otherwise the agreement's own rules
  // work out which prices the old evidence still covers.
  const isProven = arePricesAloneProven(articles, base);
  const evidenceFields = ifSet({
    evidence: wholeListId ? undefined : evidence,
    pricesAlone: isProven ? base.pricesAlone : undefined,
  });
  return proposeTerms(work, { ...proposal, priceListId, ...evidenceFields });
};

/** Imports a list in parts, and returns its id. */
async function importArticles(send: SendCommand, base: BaseVersion, allArticles: readonly Article[]): Promise<string> {
  if (allArticles.length === 0) throw new MalformedCommand([roundRefusal('LAST_ARTICLE')]);
  const editedParts = chunk(base.editedRows, articleLimits.inRequest);
  // Each command needs at least one article, so there must be at least as many parts of articles as of edited rows.
  // Without edited rows, the division gives Infinity, and the parts are as large as a request allows.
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
    const idempotencyKeySuffix = String(index);
    const { commandId } = await send(ImportPriceList, part, idempotencyKeySuffix);
    // The first part creates the list, and the others name it.
    priceListId ??= newPriceListId(commandId, book);
  }
  return orThrow(priceListId, 'the id of the imported list');
}
