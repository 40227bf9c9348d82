import { joinWithCommas } from '../../texts/join';
import type { Visit } from '../../visit';
import { beforeTax } from '../money/registered';
import type { Money, Quantity } from '../../texts/formatter';

interface Line {
  /** An article or a grade. The one line of a purchase has no name. */
  readonly name: string;
  readonly quantity: Quantity;
  readonly price?: Money | null;
  readonly isBeforeTax?: boolean | null;
}

/**
 * A booking has `start` and `end`, a pledge has an `amount`, and an order of goods or a promise to sell has `lines`.
 */
interface Order {
  readonly lines: readonly Line[];
  readonly amount?: Money | null | undefined;
  readonly start?: string | null | undefined;
  readonly end?: string | null | undefined;
  readonly pieces?: number | null | undefined;
}

function describeLine(visit: Visit, line: Line): string {
  const { name, quantity, price } = line;
  const { t, format } = visit;
  // With a grade's name, the price is the least that the member sells for. Without, it is the most that it pays.
  const limit =
    price &&
    t(name ? 'phone.atLeast' : 'phone.atMost', {
      price: format.money(price),
      unit: quantity.unit,
    });
  return joinWithCommas(`${name && `${name}: `}${format.quantity(quantity)}`, limit && beforeTax(visit, line, limit));
}

/** Writes what a member said by phone, for pages and messages. */
export function describePhoneOrder(visit: Visit, { lines, amount, start, end, pieces }: Order): string {
  const { t, format } = visit;
  const count = pieces ? t('equipment.pieces.count', { pieces }) : undefined;
  if (start && end) return joinWithCommas(`${format.dayAndTime(start)} – ${format.dayAndTime(end)}`, count);
  if (amount) return format.money(amount);
  return lines.map((line) => describeLine(visit, line)).join('; ') || t('round.answer.EMPTY');
}
