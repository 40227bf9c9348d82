// A coordinator turns the members' baskets into one order to the supplier. The ordered goods are then shared
// ("allotted") among the baskets.
import { accept, described, money, named, optional, refuse, type Instant, type Refusal } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { listSchema, memberIdSchema, nameSchema, objectSchema, type FieldValues } from '../../../framework/schemas';
import { supplyAgreementStream } from '../../../framework/streams';
import { systemOnly } from '../../../framework/system-only';
import { orderedInLastYear, type Agreement, type AgreementLookups } from '../agreement/state';
import type { RoundEvent } from '../events';
import { listComparedListIds, lookUpLists, repricingEvents } from '../newer-prices/repricing';
import { articleCodeSchema } from '../price-list/article';
import { getRoundArticles } from '../extras/articles';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { isBilled } from '../required-parts';
import { allotmentEvents } from '../rules/allotment';
import { memberBillEvents } from '../rules/member-documents';
import { sumArticleDemands, calculateRoundOrder, type OrderFigures } from '../rules/order';
import { roundSpendingRefusal } from '../rules/spending';
import { isBusy, isInOrder, withLeftOut, type Round } from '../state';
import {
  isNotOrdered,
  membersRefusal,
  roundCommand,
  withRound,
  type RoundLookups,
  type RoundRule,
} from './round-command';
import { withOrder } from '../evolve';
import { coordinatorsOnly } from '../../../authority';

const leftOutSchema = named(
  'LeftOutBasket',
  'A basket that is left out of an order. This does not count against the member.',
  objectSchema({
    enterpriseId: memberIdSchema,
    reason: described(nameSchema, 'Why, such as a payment that is missing.'),
  }),
);
const orderingFields = {
  leftOut: optional(listSchema(leftOutSchema, 300), 'Baskets to leave out, 300 at most.'),
  roundUp: optional(
    listSchema(articleCodeSchema, 200),
    'Articles that are rounded up to a full case, although members accept too little of it. The association bears the rest.',
  ),
};

/** The baskets must be final: the deadline has passed, and no basket waits to be repriced or confirmed. */
export const basketsAreBinding: RoundRule = ({ status, words: unconfirmedBaskets, repricing }) => {
  if (repricing) return refusal('ROUND_BUSY');
  if (status === 'OPEN') return refusal('BASKETS_STILL_OPEN');
  return unconfirmedBaskets.isEmpty() ? undefined : refusal('PAPER_BASKETS_WAIT');
};

const namesBasketsAndArticles: RoundRule<FieldValues<typeof orderingFields>> = ({ baskets }, { data }, known) =>
  membersRefusal(data.leftOut ?? [], 'leftOut', (member, field) =>
    isInOrder(baskets.get(member)) ? undefined : refusal('NO_BASKET', { field }),
  ) ??
  findFirstRefusal(data.roundUp ?? [], (code, index) =>
    articlesOf(known).has(code) ? undefined : refusal('ARTICLE_NOT_LISTED', { code, field: `roundUp.${index}` }),
  );

/** Refuses an order that is empty, below the supplier's minimum, or above what the agreement allows in 365 days. */
export function orderRefusal(
  { terms }: Round,
  { goods, freight }: OrderFigures,
  agreement: Agreement,
  now: Instant,
): Refusal | undefined {
  const { minimumOrder: minimum } = terms;
  if (!agreement.approved) return refusal('AGREEMENT_ENDED');
  if (goods.minor === 0) return refusal('NOTHING_TO_ORDER');
  if (minimum && goods.minor < minimum.minor) return refusal('BELOW_MINIMUM_ORDER', { goods, minimum });
  const { ceiling } = agreement.approved.terms;
  const total = money(orderedInLastYear(agreement, now) + goods.minor + freight.minor, goods.currency);
  return total.minor > ceiling.minor ? refusal('ABOVE_CEILING', { total, ceiling }) : undefined;
}

export const PlaceRoundOrder = roundCommand<RoundLookups & AgreementLookups, typeof orderingFields>({
  type: 'PlaceRoundOrder',
  description:
    'A coordinator places the order, within 14 days after the deadline. Whole cases are ordered and shared among the baskets. One person is enough: it carries out what members agreed to.',
  fields: orderingFields,
  lookups: withRound,
  lookupsOf: ({ agreementId }, association) => ({ agreement: supplyAgreementStream(association, agreementId) }),
  allowed: coordinatorsOnly,
  rules: [isNotOrdered, basketsAreBinding, namesBasketsAndArticles],
  // The order's figures are checked here and not in `rules`. They depend on which baskets are left out, so a form can't
  // check them in advance.
  decide: ({ data: { roundId, leftOut = [], roundUp }, now }, withAllBaskets, known) => {
    const round = withLeftOut(
      withAllBaskets,
      leftOut.map(({ enterpriseId }) => enterpriseId),
    );
    const order = calculateRoundOrder(round, articlesOf(known), sumArticleDemands(round), roundUp);
    const orderedRound = withOrder(round, order, now);
    const figuresRefusal =
      orderRefusal(round, order, requireExisting(known.agreement.state), now) ??
      roundSpendingRefusal(round, orderedRound, known);
    if (figuresRefusal) return refuse(figuresRefusal);
    return accept<RoundEvent>(
      ...leftOut.map((basket) => ({ type: 'BasketLeftOut' as const, data: { roundId, ...basket } })),
      { type: 'RoundOrderPlaced', data: { roundId, agreementId: round.agreementId, ...order } },
      ...allotmentEvents(orderedRound, articlesOf(known)),
    );
  },
});

/**
 * Records the next batch of a large change. One append to the log has a limited size, so a large round records its
 * repriced baskets, its allotments and its members' invoices in batches. The round is "busy" until the last batch.
 */
export const ContinueRound = roundCommand({
  type: 'ContinueRound',
  description:
    'The system records the next repriced baskets, allotments or members’ invoices of a decision that needs several appends.',
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ association }, round, known: RoundLookups) => {
    if (!isBusy(round)) return accept();
    if (round.repricing)
      return accept(...repricingEvents(round, lookUpLists(known, association, listComparedListIds(round))));
    const articles = getRoundArticles(round, known);
    if (round.allotting) return accept(...allotmentEvents(round, articles));
    return isBilled(round) ? accept(...memberBillEvents(round, articles)) : accept();
  },
});
