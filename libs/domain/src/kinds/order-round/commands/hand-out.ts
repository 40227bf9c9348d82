// Records what members took where it differs from the plan: weighed goods, leftovers and replacements. A member that
// takes more than its basket accepts signs a slip, or is asked to confirm the goods. The "plan" is each member's
// calculated share of the goods that arrived.
import { Type, type Static } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { accept, Decimal, described, named, optional, orThrow, type Refusal, type StreamState } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { getOrThrow } from '../../../framework/get-or-throw';
import { enterpriseIdSchema, nonEmptyListSchema, objectSchema } from '../../../framework/schemas';
import { enterpriseStream } from '../../../framework/streams';
import { withSameFigures } from '../../../framework/replacing';
import { isMember, type EnterpriseState } from '../../../party-states/enterprise/state';
import { evidenceSchema } from '../../../parts/evidence';
import { largeQuantityRefusal } from '../../../parts/item';
import { articleQuantitySchema, type ArticleQuantity } from '../events/billing';
import { listPriceOf, minorAt, lineAmountRefusal, type Article } from '../price-list/article';
import type { RoundEvent } from '../events';
import { getRoundArticles, sharesCharges } from '../extras/articles';
import { refusal } from '../refusals';
import { listTakenQuantities, sumTakenQuantities, getTakenQuantity } from '../rules/quantities';
import { findLineToSign } from '../rules/slips';
import { takingEvents } from '../rules/taking';
import { isInOrder, type Round } from '../state';
import {
  decimalsRefusal,
  isNotBusy,
  isReceived,
  linesRefusal,
  membersRefusal,
  overdrawnRefusal,
  roomRefusal,
  roundCommand,
  withRound,
  type RoundLookups,
  type RoundRule,
} from './round-command';
import { belowReturnedRefusal } from './returns';
import { listReturns } from '../rules/returns';
import { withHandOut, withTaker } from '../evolve-hand-outs';

/**
 * `most` limits the lines in one command, and `each` limits the articles of one member. `each` is so low that a
 * correction, which takes back and restates every line, still fits in one invoice.
 */
const handOutLimits = { most: 3000, each: 240 };

const takingSchema = named(
  'HandOut',
  'What a member took.',
  objectSchema({
    enterpriseId: described(enterpriseIdSchema, 'The member enterprise, as the register lists it. It needs no basket.'),
    lines: described(
      nonEmptyListSchema(articleQuantitySchema, handOutLimits.each),
      'Its quantities. Articles that are left out stay as they were.',
    ),
  }),
);
type Taking = Static<typeof takingSchema>;

const handOutSchema = objectSchema({
  members: described(nonEmptyListSchema(takingSchema, 150), 'The members, 150 at most at once.'),
  isAdded: optional(Type.Boolean(), 'True for leftovers: the quantities are added to what the members have taken.'),
  evidence: optional(
    evidenceSchema,
    'The signed slips. Required if a member takes more than its basket accepts, except for 10 % of weighed goods and an excess below `slipFrom`. Of several members, it counts for those that need a slip.',
  ),
  asksMember: optional(
    Type.Boolean(),
    'True to ask members for their yes where a slip is needed and missing. Those goods are billed once they have said it.',
  ),
});
type HandOut = Static<typeof handOutSchema>;
export type Enterprises = Readonly<Record<`enterprise:${string}`, StreamState<EnterpriseState>>>;
type HandOutRule = RoundRule<HandOut, Enterprises>;

/**
 * Lists each member's total quantities of the stated articles. With `isAdded`, these include what the member took
 * before.
 */
const listWholeTakings = (round: Round, { members, isAdded }: HandOut): Taking[] =>
  members.map(({ enterpriseId, lines }) => ({
    enterpriseId,
    lines: lines.map(({ article, quantity }) => ({
      article,
      quantity: isAdded ? Decimal.sum(quantity, getTakenQuantity(round, enterpriseId, article)).toFixed() : quantity,
    })),
  }));

/**
 * Each enterprise must be a member, unless it has a basket in the order or an earlier hand-out. So a former member
 * still gets what it ordered, and what it took can be corrected.
 */
const areMembers: HandOutRule = (round, { data: { members } }, known) =>
  membersRefusal(members, 'members', (id, field) => {
    if (isInOrder(round.baskets.get(id)) || round.handOuts.has(id)) return undefined;
    const enterprise = orThrow(known[`enterprise:${id}`], 'the enterprise of a hand-out');
    return isMember(enterprise.state) ? undefined : refusal('NOT_A_MEMBER', { field });
  }) ?? roomRefusal(round, members);

const isWithinLimits: HandOutRule = (round, { data: { members } }) => {
  const countArticles = ({ enterpriseId, lines }: Taking): number => {
    const basket = round.baskets.get(enterpriseId);
    const takenCodes = basket ? listTakenQuantities(round, basket).keys() : [];
    const unconfirmedCodes = round.asked?.get(enterpriseId)?.keys() ?? [];
    return uniq([...takenCodes, ...unconfirmedCodes, ...lines.map(({ article }) => article)]).length;
  };
  const isTooLong =
    members.flatMap(({ lines }) => lines).length > handOutLimits.most ||
    members.some((member) => countArticles(member) > handOutLimits.each);
  return isTooLong ? refusal('HAND_OUT_TOO_LONG', handOutLimits) : undefined;
};

/** Refuses a quantity that has too many decimals, is too large, or is worth too much. */
export function quantityRefusal({ quantity }: ArticleQuantity, article: Article, field: string): Refusal | undefined {
  const { unit, priceAlone = listPriceOf(article) } = article;
  return (
    decimalsRefusal({ quantity }, article, field) ??
    largeQuantityRefusal({ value: quantity, unit }, `${field}.quantity`) ??
    lineAmountRefusal(
      Math.max(minorAt(priceAlone, quantity), minorAt(listPriceOf(article), quantity)),
      `${field}.quantity`,
    )
  );
}

const hasValidLines: HandOutRule = (round, { data }, known) =>
  findFirstRefusal(listWholeTakings(round, data), ({ lines }, index) =>
    linesRefusal(getRoundArticles(round, known), lines, `members.${index}.lines`, quantityRefusal),
  );

/**
 * Refuses added leftovers if members would then take more than arrived. Other hand-outs are checked only at the
 * billing, since goods can pass from one member to another in two separate entries.
 */
const addsOnlyWhatIsLeft: HandOutRule = (round, { data: { members, isAdded } }, known) => {
  if (!isAdded) return undefined;
  const takenByCode = sumTakenQuantities(round);
  // The receipt counts only the goods of this round's delivery, which are those that share its charges.
  const isOfDelivery = ({ article }: ArticleQuantity) => sharesCharges(round, article);
  const addedLines = members.flatMap(({ lines }) => lines).filter(isOfDelivery);
  for (const { article, quantity } of addedLines)
    takenByCode.set(article, Decimal.sum(quantity, takenByCode.get(article) ?? 0));
  return findFirstRefusal(addedLines, ({ article }) =>
    overdrawnRefusal(round, getOrThrow(getRoundArticles(round, known), article), getOrThrow(takenByCode, article)),
  );
};

/**
 * Refuses a hand-out that needs a signed slip and has none. With several members, the refusal points to the line, so
 * that the officer sees who has to sign.
 */
const hasSlips: HandOutRule = (round, { data }, known) => {
  if (data.evidence || data.asksMember) return undefined;
  return findFirstRefusal(listWholeTakings(round, data), ({ enterpriseId, lines }, index) => {
    const articles = getRoundArticles(round, known);
    const line = findLineToSign(round, articles, enterpriseId, lines);
    if (!line) return undefined;
    const field = data.members.length > 1 ? `members.${index}.lines.${lines.indexOf(line)}.quantity` : 'evidence';
    const { code, name } = getOrThrow(articles, line.article);
    return refusal('SLIP_NEEDED', { code, name, field });
  });
};

const coversReturns: HandOutRule = (round, { data, actor }) => {
  if (listReturns(round).length === 0) return undefined;
  let roundAfter = round;
  for (const taking of listWholeTakings(round, data))
    roundAfter = withHandOut(withTaker(roundAfter, taking.enterpriseId), { roundId: round.roundId, ...taking }, actor);
  return belowReturnedRefusal(roundAfter);
};

/** Checks a hand-out that `RecordRoundExtra` records together with an article that is not on the price list. */
export const handOutRefusal: HandOutRule = (round, command, known) =>
  findFirstRefusal([areMembers, isWithinLimits, hasValidLines, hasSlips], (rule) => rule(round, command, known));

export function handOutEvents(round: Round, data: HandOut, known: RoundLookups): RoundEvent[] {
  const { members, evidence, isAdded } = data;
  const articles = getRoundArticles(round, known);
  return listWholeTakings(round, data).flatMap(({ enterpriseId, lines }) => {
    // Among several members, the evidence counts only for those that need a slip.
    const needsSlip = () => findLineToSign(round, articles, enterpriseId, lines) !== undefined;
    const isOnlyMember = members.length === 1;
    const isSigned = evidence !== undefined && (isOnlyMember || needsSlip());
    const events = takingEvents(round, articles, { enterpriseId, lines, isSigned, evidence, isAdded });
    // `reliesOn` names the lookups that an event depends on. It leaves out the enterprises of the other members.
    return events.map((event) => ({ ...event, reliesOn: ['association', 'priceList', `enterprise:${enterpriseId}`] }));
  });
}

export const RecordRoundHandOut = roundCommand<RoundLookups & Enterprises, typeof handOutSchema.properties>({
  type: 'RecordRoundHandOut',
  description:
    'A coordinator or an inspector records what members took, where it differs from the plan: weighed goods, leftovers and replacements, also after the billing. Another person bills it. It takes two people.',
  fields: handOutSchema.properties,
  lookups: ({ association, data }) => ({
    ...withRound({ association, data }),
    ...Object.fromEntries(
      data.members.map(({ enterpriseId: id }) => [`enterprise:${id}`, enterpriseStream(association, id)]),
    ),
  }),
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [
    isReceived,
    isNotBusy,
    areMembers,
    isWithinLimits,
    hasValidLines,
    addsOnlyWhatIsLeft,
    coversReturns,
    hasSlips,
  ],
  replacesWaiting: withSameFigures,
  decide: ({ data }, round, known) => accept(...handOutEvents(round, data, known)),
});
