import { joinWithCommas } from '../../texts/join';
import type { Visit } from '../../visit';
import { padToCurrencyDigits } from '../money/amounts';
import { beforeTax } from '../money/registered';

type Amount = Readonly<Record<'amount' | 'currency', string>>;

interface Line {
  /** An article or a grade. The one line of a purchase has no name. */
  readonly name: string;
  readonly quantity: Readonly<Record<'value' | 'unit', string>>;
  readonly price?: Amount | null;
  readonly isBeforeTax?: boolean | null;
}

interface Order {
  readonly lines: readonly Line[];
  readonly amount?: Amount | null | undefined;
  readonly start?: string | null | undefined;
  readonly end?: string | null | undefined;
}

function describeLine(visit: Visit, line: Line): string {
  const { name, quantity, price } = line;
  const { t, format } = visit;
  const limit =
    price &&
    t(name ? 'phone.atLeast' : 'phone.atMost', {
      price: `${format.exact(padToCurrencyDigits(price))} ${price.currency}`,
      unit: quantity.unit,
    });
  return joinWithCommas(`${name && `${name}: `}${format.quantity(quantity)}`, limit && beforeTax(visit, line, limit));
}

/** Writes what a member said by phone, for pages and messages. */
export function describePhoneOrder(visit: Visit, { lines, amount, start, end }: Order): string {
  const { t, format } = visit;
  if (start && end) return `${format.dayAndTime(start)} – ${format.dayAndTime(end)}`;
  if (amount) return format.money(amount);
  return lines.map((line) => describeLine(visit, line)).join('; ') || t('round.answer.EMPTY');
}
