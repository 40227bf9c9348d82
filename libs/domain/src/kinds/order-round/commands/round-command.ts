// The helpers that define commands on an order round, and the rules that several commands share. A rule returns a
// refusal, or undefined if the command may go on. "Lookups" are the other streams that a command reads, and `known` has
// their states.
import { Decimal, type EnterpriseId, type Refusal, type StreamId } from '@jointly/kernel';
import type { AssociationLookups, MemberLookups } from '../../../authority';
import { commandsOn, type ActionRule } from '../../../joint-action/commands-on';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { withAssociation, withEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { orderRoundStream, priceListStream } from '../../../framework/streams';
import type { RoundEvent } from '../events';
import { withCodes } from '../price-list/aliases';
import type { Article } from '../price-list/article';
import type { Articles, PriceListLookups } from '../price-list/price-list';
import { refusal } from '../refusals';
import { getReceivedQuantity } from '../rules/quantities';
import { mostToTake } from '../rules/weighing';
import { isBusy, isCalledOff, type Basket, type Round } from '../state';

type OfMember = Pick<Basket, 'enterpriseId'>;
export type RoundLookups = AssociationLookups & PriceListLookups;
export type RoundRule<Data = unknown, FurtherLookups = unknown> = ActionRule<
  Round,
  Data,
  RoundLookups & FurtherLookups
>;

/**
 * The type of a function that names a command's lookups. The functions below return only the streams that follow from
 * the input. They are cast, so that their type also has the streams that `lookupsOf` adds from the round's state.
 */
type Lookups<Lookup extends (request: never) => unknown, Names extends PropertyKey> = (
  ...request: Parameters<Lookup>
) => Record<Names, StreamId>;
export const withRound = withAssociation as Lookups<
  typeof withAssociation,
  keyof RoundLookups | 'agreement' | 'account' | 'supplier'
>;
export const withRoundMember = withEnterprise as Lookups<typeof withEnterprise, keyof (RoundLookups & MemberLookups)>;

const notFound = noSuch('order round', 'roundId');

export const {
  command: roundCommand,
  approval: roundApproval,
  memberCommand: memberRoundCommand,
  leavingCommand,
} = commandsOn<Round, RoundEvent, 'roundId', PriceListLookups>({
  id: 'roundId',
  idDescription: 'The round, as `orderRounds` lists it.',
  stream: orderRoundStream,
  notFound,
  lookupsOf: ({ priceListId }, association) => ({ priceList: priceListStream(association, priceListId) }),
  resolve: resolveAliases,
  // This rule runs before a command's own rules, and refuses commands on a round that has ended.
  isUnderway: (round, { association }, known) => {
    // The price list was not looked up if the round was opened in the same moment.
    if (!('priceList' in (known as object))) return notFound;
    // The former list was looked up if the round took a newer one in the same moment.
    if ((known as PriceListLookups).priceList.stream !== priceListStream(association, round.priceListId))
      return refusal('ROUND_BUSY');
    return isCalledOff(round) ? refusal('ROUND_CALLED_OFF') : undefined;
  },
});

export const isNotOrdered: RoundRule = ({ order }) => (order ? refusal('ROUND_ORDERED') : undefined);

export const isReceived: RoundRule = ({ receipt }) => (receipt ? undefined : refusal('ROUND_NOT_RECEIVED'));

/** A round is busy while it records a large change in batches, such as the invoices of all members. */
export const isNotBusy: RoundRule = (round) => (isBusy(round) ? refusal('ROUND_BUSY') : undefined);

/** Checks that each line names a known article, and that no article is repeated. Then it applies `lineRefusal`. */
export function linesRefusal<Line extends { readonly article: string }>(
  articles: Articles,
  lines: readonly Line[],
  listField: string,
  lineRefusal: (line: Line, article: Article, field: string) => Refusal | undefined,
): Refusal | undefined {
  const seenKeys = new Set<string>();
  return findFirstRefusal(lines, (line, index) => {
    const code = line.article;
    const article = articles.get(line.article);
    const field = `${listField}.${index}`;
    if (!article) return refusal('ARTICLE_NOT_LISTED', { code, field: `${field}.article` });
    if (seenKeys.has(code)) return refusal('ARTICLE_REPEATED', { code, row: index + 1, field: `${field}.article` });
    seenKeys.add(code);
    return lineRefusal(line, article, field);
  });
}

/** Refuses a quantity with more decimals than its article has. Counted or weighed goods need not be whole steps. */
export const decimalsRefusal = (
  { quantity = '0' }: { readonly quantity?: string },
  { unitDecimals: decimals }: Article,
  field: string,
) =>
  new Decimal(quantity).decimalPlaces() > decimals
    ? refusal('QUANTITY_TOO_FINE', { decimals, field: `${field}.quantity` })
    : undefined;

/** Checks that no member is named twice, and applies `memberRefusal` to each member. */
export function membersRefusal(
  entries: readonly OfMember[],
  list: string,
  memberRefusal: (member: EnterpriseId, field: string) => Refusal | undefined,
): Refusal | undefined {
  const seenKeys = new Set<string>();
  return findFirstRefusal(entries, ({ enterpriseId }, index) => {
    const field = `${list}.${index}.enterpriseId`;
    if (seenKeys.has(enterpriseId)) return refusal('MEMBER_REPEATED', { field });
    seenKeys.add(enterpriseId);
    return memberRefusal(enterpriseId, field);
  });
}

const mostBaskets = 2000;

/** Refuses if the round would have too many baskets once each of these members has one. */
export const roomRefusal = ({ baskets }: Round, entries: readonly OfMember[]): Refusal | undefined =>
  baskets.size + entries.filter(({ enterpriseId }) => !baskets.has(enterpriseId)).length > mostBaskets
    ? refusal('ROUND_FULL', { most: mostBaskets })
    : undefined;

/** The refusal if members take more than arrived. */
export function overdrawnRefusal(round: Round, article: Article, taken: Decimal): Refusal | undefined {
  const { code, name, unit } = article;
  const received = getReceivedQuantity(round, article.code);
  if (taken.lte(mostToTake(article, received))) return undefined;
  const figures = { taken: { value: taken.toFixed(), unit }, received: { value: received, unit } };
  return refusal('MORE_THAN_RECEIVED', { code, name, ...figures });
}

/** A command may name an article by an alias. The rules see only its code. */
export function resolveAliases<Data>(data: Data, known: unknown): Data {
  const list = (known as Partial<PriceListLookups>).priceList?.state;
  return list?.status === 'COMPLETE' ? withCodes(list.articles, data) : data;
}
