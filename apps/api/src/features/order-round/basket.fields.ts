// The fields that show the baskets of an order round, as far as the viewer may see them. A basket is what one member
// orders in a round.
import { basketLinesSchema, basketRefusal, withCodes, type Basket, type BasketLine } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Type, type Static } from '@sinclair/typebox';
import { compact, mapAsync, sortBy } from 'es-toolkit';
import { inputRefusals, orThrow, type EnterpriseId } from '@jointly/kernel';
import { directory, enterpriseShape, orderRounds, orderRoundShape, wholeList } from '@jointly/read-models';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { domainData } from '../../core/graphql/types/input';
import { userError } from '../../core/graphql/types/mutation-payload';
import { MemberArgs, type IdArgs } from '../../core/fields/general.args';
import { defineCacheId } from '../../core/fields/cache-id';
import { defineField } from '../../core/fields/define-field';
import { orderMembersByName, pageByName } from '../../core/lists/by-member';
import { pageToConnection, withNodes } from '../../core/lists/paging';
import { pageOfAll, pageAmong } from '../../core/lists/sorting';
import type { Viewer } from '../../core/rights/viewer';
import { BasketsArgs, LinesArgs } from './round.args';
import { basketDraftShape, basketShape } from './basket-shapes';
import { basketContents, basketStatus, draftBasket, toShownSums } from './basket-view';
import { loadLineChanges } from './line-changes';
import { nothingAhead, loadPaidAheadFinder } from './paid-ahead';
import { isAtAskedPlace, loadPlaces, rankOfPlace } from './places';
import { loadRound, requireListedArticle, seesBaskets, type LoadedRound } from './reading';

const waitsFor = [orderRounds, directory];

/**
 * Builds the baskets of these members as the API shows them. A member's credit, its bill and the reason why its basket
 * was left out are shown only to a viewer who may see that member's account.
 */
export async function describeBaskets(
  loadedRound: LoadedRound,
  members: readonly EnterpriseId[],
  viewer: Viewer,
  models: ReadModels,
) {
  const { round } = loadedRound;
  const computeContent = basketContents(loadedRound);
  const ownEnterprises = await viewer.ownEnterprises();
  const answers = await models.orderRounds.roundAnswers(round.roundId, members);
  const loadPaidAhead = await loadPaidAheadFinder(round, models);
  const findPlace = await loadPlaces(round, models);
  // `words` are the baskets on signed paper that wait for a second person.
  const membersWithPaper = new Set(round.words.valueSeq().map(({ enterpriseId }) => enterpriseId));
  return mapAsync(members, async (enterpriseId) => {
    const basket = round.baskets.get(enterpriseId);
    const seesAccount = viewer.seesMembers || ownEnterprises.includes(enterpriseId);
    const content = computeContent(basket);
    const bill = seesAccount ? round.bills.get(enterpriseId) : undefined;
    const paidAhead = seesAccount ? await loadPaidAhead(enterpriseId, content) : nothingAhead;
    const answer = seesAccount ? answers.find((candidate) => candidate.enterpriseId === enterpriseId) : undefined;
    // The figures of `content` are getters. `Object.assign` keeps them lazy, while a spread would compute them all.
    return Object.assign(content, {
      roundId: round.roundId,
      enterpriseId,
      status: basketStatus(basket),
      ...findPlace(enterpriseId),
      priceChanges: await loadLineChanges(loadedRound, basket, models),
      paperWaits: membersWithPaper.has(enterpriseId),
      ...paidAhead,
      number: viewer.seesTotals && basket?.number ? basket.number : null,
      leftOutReason: answer?.leftOutReason ?? null,
      bill: bill ? toShownSums(bill.sums, round.currency) : null,
    });
  });
}

type OneMemberArgs = IdArgs & MemberArgs;

/**
 * Chooses the member whose basket is shown. If the arguments name no member, that is the viewer's own enterprise.
 * Returns undefined if they name a member whose basket the viewer may not see.
 */
async function chooseMember({ enterpriseId }: OneMemberArgs, seesAll: boolean, viewer: Viewer) {
  const ownEnterprises = await viewer.ownEnterprises();
  if (!enterpriseId) return ownEnterprises[0];
  const namedMember = enterpriseId as EnterpriseId;
  const maySee = seesAll || ownEnterprises.includes(namedMember);
  return maySee ? namedMember : undefined;
}

export const basket = defineField(orderRoundShape, 'basket', {
  description: 'One member’s basket; by default the viewer’s own. Null if the viewer may not see it.',
  type: basketShape,
  nullable: true,
  args: MemberArgs,
  cost: 100,
  waitsFor,
  async answer(viewer, args, models) {
    const loadedRound = await loadRound(args.id, models);
    const member = await chooseMember(args, seesBaskets(viewer, loadedRound.round), viewer);
    if (!member) return null;
    const [membersBasket] = await describeBaskets(loadedRound, [member], viewer, models);
    return orThrow(membersBasket, 'the basket of a member');
  },
});

export const basketId = defineCacheId<Static<typeof basketShape>>(
  basketShape,
  'basket',
  ({ roundId, enterpriseId }) => [roundId, enterpriseId],
);

export const openBaskets = defineField(enterpriseShape, 'baskets', {
  description:
    'Its basket in each round that is open, also if it has not answered, the earliest deadline first. Only for coordinators, treasurers and its delegates.',
  type: [basketShape],
  nullable: true,
  cost: 500,
  waitsFor,
  async answer(viewer, { id: enterpriseId }, models) {
    if (!(await viewer.sees(enterpriseId))) return null;
    const [enterprise] = await models.directory.enterprisesById([enterpriseId]);
    if (enterprise?.membership !== 'MEMBER') return [];
    const { entries } = await models.orderRounds.rounds(wholeList, { phase: 'OPEN' });
    const loadBasket = async ({ id }: IdArgs) => basket.answer(await viewer.within(id), { id, enterpriseId }, models);
    return compact(await mapAsync(sortBy(entries, ['closesAt']), loadBasket));
  },
});

/**
 * Returns a page of the members that have answered, by default in the order of their baskets. With the status
 * NO_ANSWER, it lists the members of the round's cluster that have not answered.
 */
async function listMembers(
  { round }: LoadedRound,
  args: BasketsArgs,
  viewer: Viewer,
  models: ReadModels,
): Promise<Connection<EnterpriseId>> {
  const ownEnterprises = await viewer.ownEnterprises();
  const findPlace = await loadPlaces(round, models);
  const maySee = (member: EnterpriseId): boolean => seesBaskets(viewer, round) || ownEnterprises.includes(member);
  const isListed = (member: EnterpriseId): boolean => maySee(member) && isAtAskedPlace(args, findPlace(member));
  if (args.status === 'NO_ANSWER') {
    const filter = { clusterId: round.clusterId, membership: 'MEMBER' } as const;
    const { entries } = await models.directory.enterprises(wholeList, filter);
    const membersWithoutAnswer = entries.filter(({ id }) => isListed(id) && !round.baskets.has(id));
    const order = args.orderBy ? await orderMembersByName(membersWithoutAnswer, args, models) : undefined;
    return pageToConnection(pageAmong(membersWithoutAnswer, args, order), ({ id }) => id);
  }
  const matchesFilters = (candidate: Basket): boolean => {
    if (!isListed(candidate.enterpriseId)) return false;
    if (args.status && basketStatus(candidate) !== args.status) return false;
    return args.withHandOut ? round.handOuts.has(candidate.enterpriseId) : true;
  };
  const byPlace = ({ enterpriseId }: Basket) => (args.byPlace ? rankOfPlace(round, findPlace(enterpriseId)) : 0);
  // A basket that never had lines has no number, and comes last.
  const byNumber = ({ number }: Basket) => number || Infinity;
  const matchingBaskets = [...round.baskets.values()].filter(matchesFilters);
  const sortedBaskets = sortBy(matchingBaskets, [byPlace, byNumber, 'enterpriseId']);
  const members = sortedBaskets.map(({ enterpriseId }) => enterpriseId);
  return args.orderBy
    ? pageToConnection(await pageByName(members, args, models), ({ id }) => id)
    : pageOfAll(members, args);
}

export const baskets = defineField(orderRoundShape, 'baskets', {
  description: 'The baskets that the viewer may see, in the order of their numbers.',
  type: connectionType(basketShape),
  args: BasketsArgs,
  cost: 3_000,
  waitsFor,
  async answer(viewer, args, models): Promise<Connection<object>> {
    const loadedRound = await loadRound(args.id, models);
    const page = await listMembers(loadedRound, args, viewer, models);
    return withNodes(page, await describeBaskets(loadedRound, page.nodes, viewer, models));
  },
});

export const lastBasket = defineField(orderRoundShape, 'lastBasket', {
  description: 'The member’s last basket with this supplier, at today’s prices. Null if it had none.',
  type: basketDraftShape,
  nullable: true,
  args: MemberArgs,
  cost: 200,
  waitsFor,
  async answer(viewer, args, models) {
    const member = await chooseMember(args, viewer.seesMembers, viewer);
    const [round] = await models.orderRounds.roundsById([args.id]);
    if (!member || !round) return null;
    const filter = { agreement: round.agreementId, status: ['FILLED', 'LEFT_OUT'] };
    // A member's answers are listed newest first, so the page after this round begins with an earlier round.
    const earlierAnswers = await models.orderRounds.memberAnswers(member, { first: 1, after: round.since }, filter);
    const [lastAnswer] = earlierAnswers.entries;
    if (!lastAnswer) return null;
    // A role can be limited to some joint actions, so the viewer's rights in the earlier round are checked too.
    const viewerInLastRound = await viewer.within(lastAnswer.roundId);
    if (!(await viewerInLastRound.sees(member))) return null;
    const [current, earlier] = await Promise.all([loadRound(args.id, models), loadRound(lastAnswer.roundId, models)]);
    return { roundId: lastAnswer.roundId, ...copyBasket(member, { current, earlier }), refusal: null };
  },
});

/**
 * Copies a member's basket from an earlier round into a draft for the current round. A line is copied only if its
 * article still has the same unit, and the current round accepts the line.
 */
function copyBasket(member: EnterpriseId, { current, earlier }: Record<'current' | 'earlier', LoadedRound>) {
  const canBeCopied = (line: BasketLine): boolean => {
    const earlierUnit = requireListedArticle(earlier.articles, line.article).unit;
    const currentUnit = current.articles.get(line.article)?.unit;
    if (currentUnit !== earlierUnit) return false;
    const refusal = basketRefusal(current.round, current.articles, [line]);
    return refusal === undefined;
  };
  const { lines } = orThrow(earlier.round.baskets.get(member), 'the basket of a member that answered');
  const missingArticles = lines.filter((line) => !canBeCopied(line)).map(({ article }) => article);
  const missingArticleNames = missingArticles.map((code) => requireListedArticle(earlier.articles, code).name);
  return { ...draftBasket(current, lines.filter(canBeCopied)), missingArticles, missingArticleNames };
}

const linesArgument = Type.Object({ lines: basketLinesSchema });

/**
 * Converts a query's argument `lines` to the domain's form. `malformed` is the first refusal, if the lines are invalid.
 */
export function parseLines(args: { readonly lines?: readonly object[] | null }) {
  const data = domainData(linesArgument, args);
  return { lines: data['lines'] as unknown as BasketLine[], malformed: inputRefusals(linesArgument, data)[0] };
}

export const basketQuote = defineField(orderRoundShape, 'basketQuote', {
  description: 'What a basket with these lines would cost.',
  type: basketDraftShape,
  args: LinesArgs,
  cost: 200,
  waitsFor: [],
  async answer(_viewer, args, models) {
    const loadedRound = await loadRound(args.id, models);
    // `withCodes` replaces each alias of an article with the article's code.
    const { lines, malformed } = withCodes(loadedRound.articles, parseLines(args));
    const refusal = malformed ?? basketRefusal(loadedRound.round, loadedRound.articles, lines);
    return {
      roundId: null,
      ...draftBasket(loadedRound, refusal ? [] : lines),
      missingArticles: [],
      missingArticleNames: [],
      refusal: refusal ? userError(refusal) : null,
    };
  },
});
