// Proposes other prices under the same terms: a whole list, or the present one with one article changed.
import type { Static } from '@sinclair/typebox';
import { chunk, clamp, isEqual } from 'es-toolkit';
import {
  articleCodeSchema,
  articleLimits,
  articleRefusal,
  articleSchema,
  codeIn,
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
import { described, ifSet, optional } from '@jointly/kernel';
import { bookIdOf, orderRounds, type SupplyVersionDocument } from '@jointly/read-models';
import { unknownId, type MutationHandler, type SendCommand } from '../../core/commands/handler';
import type { Identified } from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import { proposeTerms } from './propose-terms';
import { coordinatesBookOf, loadArticles, loadPriceList } from './reading';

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
    if (!(await coordinatesBookOf(viewer, agreementId)))
      throw new MalformedCommand([roundRefusal('NOT_PERMITTED', { who: 'somebody with the role coordinator' })]);
    const [agreement] = await models.orderRounds.agreementsById([agreementId]);
    if (!agreement) throw unknownId('supply agreement', 'agreementId');
    const versions = agreement.versions.filter(({ status }) => status === 'PROPOSED' || status === 'CURRENT');
    if (!versions[0]) throw new MalformedCommand([roundRefusal('AGREEMENT_ENDED')]);
    const { priceListId, terms, evidence, reason = null, pricesAloneAt: quotedAt, pricesAloneEvidence } = versions[0];
    const opened = ({ uri, sha256 }: SupplyVersionDocument['evidence']) => ({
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
        evidence: opened(evidence),
        ...ifSet({ reason: models.name(reason) ?? undefined }),
      },
      pricesAlone: quotedAt && pricesAloneEvidence && { quotedAt, evidence: opened(pricesAloneEvidence) },
      articles,
      unprovenArticles: versions[0].unprovenArticles ?? [],
      // Nobody has approved yet how a list that waits differs from its file.
      editedRows: versions[0].status === 'PROPOSED' ? editedRows : [],
      approvedArticles: await loadArticles(versions.at(-1)!.priceListId, models),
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

type Base = Awaited<ReturnType<typeof newestVersion.answer>>;

function withChange(base: Base, { article, withdraws = '' }: Input): Articles {
  // A request that is sent again finds the withdrawn article in the approved list only.
  const isListed = [base.articles, base.approvedArticles].some((list) => list.has(codeIn(list, withdraws)));
  if (!isListed && (withdraws || !article))
    throw new MalformedCommand([roundRefusal('ARTICLE_NOT_LISTED', { code: withdraws, field: 'withdraws' })]);
  const wrong = article && articleRefusal(article, base.proposal.terms.ceiling.currency, 1, 'article');
  if (wrong) throw new MalformedCommand([wrong]);
  const kept = base.articles.delete(codeIn(base.articles, withdraws));
  if (!article) return kept;
  const code = codeIn(kept, article.code);
  return kept.set(code, { ...ifSet({ aliases: kept.get(code)?.aliases }), ...article, code });
}

export const changePrices: MutationHandler = async (work, data) => {
  const change = data as Input;
  const base = await work.ask(newestVersion, { agreementId: change.agreementId });
  // No list is imported for terms that would be refused.
  await work.rehearsed().send(ProposeSupplyTerms, base.proposal);
  const { evidence, ...proposal } = base.proposal;
  const { priceListId: wholeList } = change;
  if (wholeList && (change.article ?? change.withdraws)) throw new MalformedCommand([roundRefusal('LIST_OR_ARTICLE')]);
  if (wholeList && bookIdOf(wholeList) !== bookIdOf(change.agreementId)) throw unknownId('price list', 'priceListId');
  const articles = wholeList ? await work.ask(articlesOfList, { id: wholeList }) : withChange(base, change);
  const priceListId = wholeList ?? (await importArticles(work.send, base, [...articles.values()]));
  // The old evidence is sent again only if it covers every price alone. Otherwise the agreement finds those that it covers.
  const isProven = articles.every(
    ({ priceAlone }, code) =>
      !priceAlone ||
      (isEqual(priceAlone, base.articles.get(code)?.priceAlone) && !base.unprovenArticles.includes(code)),
  );
  const papers = ifSet({
    evidence: wholeList ? undefined : evidence,
    pricesAlone: isProven ? base.pricesAlone : undefined,
  });
  return proposeTerms(work, { ...proposal, priceListId, ...papers });
};

/** Imports a list in parts, and returns its id. */
async function importArticles(send: SendCommand, base: Base, all: readonly Article[]): Promise<string> {
  if (all.length === 0) throw new MalformedCommand([roundRefusal('LAST_ARTICLE')]);
  const edited = chunk(base.editedRows, articleLimits.inRequest);
  // Each part of the edited rows needs a part of the articles to go with it.
  const parts = chunk(all, clamp(Math.floor(all.length / edited.length), 1, articleLimits.inRequest));
  const { supplierId } = base.proposal;
  const book = bookIdOf(base.proposal.priceListId) ?? undefined;
  let priceListId: string | undefined;
  for (const [place, articles] of parts.entries()) {
    const part = {
      ...ifSet({ book, priceListId, editedRows: edited[place] }),
      supplierId,
      articles,
      isLast: place === parts.length - 1,
    };
    const { commandId } = await send(ImportPriceList, part, String(place));
    priceListId ??= newPriceListId(commandId, book);
  }
  return priceListId!;
}
