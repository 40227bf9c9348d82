// Reads what an order by phone says, from the event that entered it.
import { Type, type Static } from '@sinclair/typebox';
import {
  idSchema,
  instantSchema,
  memberIdSchema,
  unitPriceSchema,
  type BasketLine,
  type UnitPrice,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import {
  described,
  moneySchema,
  nullable,
  optional,
  quantitySchema,
  type Instant,
  type Money,
  type Quantity,
} from '@jointly/kernel';
import { defineDocument, type ProposalDocument } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import { loadPurchaseTax } from '../../core/queries/states';
import { loadRound } from '../order-round/reading';

const lineShape = defineDocument('PhoneOrderLine', 'One quantity in an order by phone.', {
  code: described(Type.String(), 'The article’s code, or the grade. Empty in a bulk purchase.'),
  name: described(Type.String(), 'The article’s name, or the grade. Empty in a bulk purchase.'),
  quantity: described(quantitySchema, 'What the member buys or sells of it.'),
  price: nullable(unitPriceSchema, 'The most that the member pays, or the least that it sells for.'),
  isBeforeTax: optional(Type.Boolean(), 'In a bulk purchase: whether the association adds tax on top of the price.'),
});

export const phoneOrderShape = defineDocument(
  'PhoneOrder',
  'What a member said by phone. A withdrawal has no figures.',
  {
    proposalId: described(idSchema, 'Its proposal, whose status says whether it binds.'),
    enterpriseId: memberIdSchema,
    lines: described(Type.Array(lineShape), 'The goods of a basket, a commitment or a promise.'),
    amount: nullable(moneySchema, 'For a pledge: the most that the member contributes.'),
    start: nullable(instantSchema, 'For a booking: when it begins.'),
    end: nullable(instantSchema, 'For a booking: when it ends.'),
    pieces: nullable(Type.Integer(), 'For a booking: how many pieces it takes. Null for one.'),
  },
);

/**
 * What the member said. An order round has `lines`, a bulk purchase a `quantity` with its maximum price, and a joint
 * sale the `promised` grades. A pledge has an `amount`, and a booking has `start` and `end`.
 */
interface Said {
  readonly lines?: readonly BasketLine[];
  readonly quantity?: Quantity;
  readonly maximumLandedUnitPrice?: UnitPrice;
  readonly promised?: readonly { grade: string; quantity: Quantity; leastPrice?: UnitPrice }[];
  readonly amount?: Money;
  readonly start?: Instant;
  readonly end?: Instant;
  readonly pieces?: number;
}

/** `since` is the number of the proposal's event. That event has the order in `said`, or else as its own fields. */
export function readSaid({ since }: ProposalDocument, models: ReadModels): Said {
  const { data } = eventAt(since, models).event;
  return (data['said'] ?? data) as Said;
}

async function listLines(said: Said, actionId: string, models: ReadModels): Promise<Static<typeof lineShape>[]> {
  const { lines, promised = [], maximumLandedUnitPrice = null } = said;
  if (said.quantity) {
    const isBeforeTax = (await loadPurchaseTax(actionId, models)) !== null;
    return [{ code: '', name: '', quantity: said.quantity, price: maximumLandedUnitPrice, isBeforeTax }];
  }
  if (!lines)
    return promised.map(({ grade, quantity, leastPrice = null }) => ({
      code: grade,
      name: grade,
      quantity,
      price: leastPrice,
    }));
  const { articles } = await loadRound(actionId, models);
  return lines.map(({ article: code, quantity: value }) => {
    // Newer prices may have dropped the article.
    const { name = code, unit = '' } = articles.get(code) ?? {};
    return { code, name, quantity: { value, unit }, price: null };
  });
}

export async function readPhoneOrder(proposal: ProposalDocument, models: ReadModels) {
  const { id: proposalId, enterpriseId, subjectId } = proposal;
  const said = readSaid(proposal, models);
  const { amount = null, start = null, end = null, pieces = null } = said;
  return { proposalId, enterpriseId, amount, start, end, pieces, lines: await listLines(said, subjectId, models) };
}
