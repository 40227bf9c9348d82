// Adds, changes or withdraws one article, as a new price list under the same terms.
import type { Static } from '@sinclair/typebox';
import { chunk, isEqual } from 'es-toolkit';
import {
  articleCodeSchema,
  articleLimits,
  articleRefusal,
  articleSchema,
  idSchema,
  ImportPriceList,
  newPriceListId,
  objectSchema,
  ProposeSupplyTerms,
  roundRefusal,
  type Article,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { described, ifSet, optional } from '@jointly/kernel';
import { orderRounds, type SupplyVersionDocument } from '@jointly/read-models';
import type { MutationHandler, SendCommand } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { loadArticles } from './reading';

const input = objectSchema({
  agreementId: described(idSchema, 'The agreement, as `supplyAgreements` lists it.'),
  article: optional(articleSchema, 'The article as it should be. It replaces the one with its code, or else is added.'),
  withdraws: optional(articleCodeSchema, 'The code of the article to take off the list.'),
});
type Input = Static<typeof input>;

export const ProposeArticleChange = {
  type: 'ProposeArticleChange',
  description:
    'A coordinator adds, changes or withdraws one article. This proposes a new version with the same terms. If a version waits already, the new one has its changes too.',
  input,
};

/** The articles of the newest version that waits or is in force, and the input that proposes its terms again. */
const newestVersion = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(viewer, { agreementId }: Pick<Input, 'agreementId'>, models) {
    if (!viewer.holds('COORDINATOR'))
      throw new MalformedCommand([roundRefusal('NOT_PERMITTED', { who: 'somebody with the role coordinator' })]);
    const [agreement] = await models.orderRounds.agreementsById([agreementId]);
    if (!agreement)
      throw new MalformedCommand([roundRefusal('NOT_FOUND', { thing: 'supply agreement', field: 'agreementId' })]);
    const versions = agreement.versions.filter(({ status }) => status === 'PROPOSED' || status === 'CURRENT');
    if (!versions[0]) throw new MalformedCommand([roundRefusal('AGREEMENT_ENDED')]);
    const { priceListId, terms, evidence, reason = null, pricesAloneAt: quotedAt, pricesAloneEvidence } = versions[0];
    const opened = ({ uri, sha256 }: SupplyVersionDocument['evidence']) => ({
      uri: models.name(uri) ?? 'urn:erased',
      sha256,
    });
    const { supplierId, code } = agreement;
    return {
      proposal: {
        supplierId,
        code,
        priceListId,
        terms,
        evidence: opened(evidence),
        ...ifSet({ reason: models.name(reason) ?? undefined }),
      },
      pricesAlone: quotedAt && pricesAloneEvidence && { quotedAt, evidence: opened(pricesAloneEvidence) },
      articles: await loadArticles(priceListId, models),
      approvedArticles: await loadArticles(versions.at(-1)!.priceListId, models),
    };
  },
});

export const changeArticle: MutationHandler = async (work, data) => {
  const { agreementId, article, withdraws = '' } = data as Input;
  const base = await work.ask(newestVersion, { agreementId });
  const { proposal, articles, approvedArticles } = base;
  // No list is imported for terms that would be refused.
  await work.rehearsed().send(ProposeSupplyTerms, proposal);
  // A request that is sent again finds its article in the approved list only.
  const isListed = articles.has(withdraws) || approvedArticles.has(withdraws);
  if (!isListed && (withdraws || !article))
    throw new MalformedCommand([roundRefusal('ARTICLE_NOT_LISTED', { code: withdraws, field: 'withdraws' })]);
  const wrong = article && articleRefusal(article, proposal.terms.ceiling.currency, 1, 'article');
  if (wrong) throw new MalformedCommand([wrong]);
  const kept = articles.delete(withdraws);
  const priceListId = await importArticles(work.send, proposal.supplierId, [
    ...(article ? kept.set(article.code, article) : kept).values(),
  ]);
  // The old evidence says nothing about a new price alone.
  const isProven = !article?.priceAlone || isEqual(article.priceAlone, articles.get(article.code)?.priceAlone);
  return work.send(ProposeSupplyTerms, {
    ...proposal,
    priceListId,
    ...ifSet({ pricesAlone: isProven ? base.pricesAlone : undefined }),
  });
};

/** Imports a list in parts, and returns its id. */
async function importArticles(send: SendCommand, supplierId: string, all: readonly Article[]): Promise<string> {
  if (all.length === 0) throw new MalformedCommand([roundRefusal('LAST_ARTICLE')]);
  const parts = chunk(all, articleLimits.inRequest);
  let priceListId: string | undefined;
  for (const [place, articles] of parts.entries()) {
    const part = { ...ifSet({ priceListId }), supplierId, articles, isLast: place === parts.length - 1 };
    const { commandId } = await send(ImportPriceList, part, String(place));
    priceListId ??= newPriceListId(commandId);
  }
  return priceListId!;
}
