// Calculates the amounts of one action from the figures that its rows state, and checks them against each other.
// `whole` has the figures of the whole action, and `parts` those of each participant. A participant without a
// `memberId` is an outsider. `first` is the action's first row, which gets all questions, warnings and refusals.
// `amount` is for the goods, `costs` is freight, and `total` may include the freight or not. `price` is for one unit.
// `alone` and `priceAlone` are the amount and the price that a member would have had without the others.
// `line.ask` returns the person's answer for the whole list. Without one it throws, and the row waits. `doubt` only
// adds a warning. The `verify` functions do nothing to a row that fits. Otherwise the person chooses whether to correct
// or to accept it.
import { Decimal } from 'decimal.js';
import { unlessUnanswered } from '../list/report';
import { chooseSize, withComparison } from './comparison';
import { settleCost, verifySum } from './cost';
import { addUp, isAbout, isSumOfShares, largestFigure, multiply, sumOf } from './figures';
import type { Figures, Line, ListedAction, Part, ReadLine } from './meanings';
import { addUpByMember } from './repeats';
import type { Stated } from './scope';
import type { Bearer } from './shared-costs';
import { forSheet } from './subjects';
import { mentions } from './words';

type Amounts = Pick<ListedAction, 'amount' | 'costs' | 'tax' | 'grant' | 'priceAlone' | 'parts'> &
  Pick<Bearer, 'goods' | 'membersPart'>;

/** Freight adds to the total of a purchase, and lowers that of a sale. */
const signedCosts = ({ value }: ReadLine, { costs }: Figures) =>
  addUp([costs]).times(value.head.kind === 'SALE' ? -1 : 1);

const hasCostsInTotal = (line: Line): boolean => line.ask('TOTAL_WITH_COSTS', ['YES', 'NO'], 'total') === 'YES';

/** Asks together with the questions about names and kinds, which saves the person a preview. */
export function askEarlyAboutTotal(line: Line, { total, costs, amount, price }: Figures): void {
  if (total && costs && !amount && !price) unlessUnanswered(() => hasCostsInTotal(line));
}

/** Returns the amount without freight that a column "Total" gives. */
function amountInTotal(first: ReadLine, figures: Figures): string | undefined {
  const { total, costs } = figures;
  if (!total || !costs) return total;
  const withoutCosts = new Decimal(total).minus(signedCosts(first, figures)).toFixed();
  const byPrice = multiply(figures.price, figures.quantity);
  if (byPrice === total || byPrice === withoutCosts) return byPrice;
  return hasCostsInTotal(first) ? withoutCosts : total;
}

/** Gives each part the amounts that follow from its own figures. */
const completeParts = (first: ReadLine, { whole, parts }: Stated): Part[] =>
  parts.map((part) => {
    // If no member has an amount, the action's price is left for `findAmount`, and the cost is shared later.
    const price = part.price ?? (parts.some(({ amount }) => amount) ? whole.price : undefined);
    const amount =
      part.amount ?? amountInTotal(first, { price: whole.price, ...part }) ?? multiply(price, part.quantity);
    return { ...part, amount, alone: part.alone ?? multiply(part.priceAlone, part.quantity) };
  });

/** Returns what the goods cost without freight. The list's totals must agree with that. */
function findAmount(first: ReadLine, { whole, parts }: Stated, decimals: number): string {
  const quantity = sumOf(parts, 'quantity');
  const byPrice = quantity.isZero() ? undefined : multiply(whole.price, quantity);
  const byParts = parts.every(({ amount }) => amount)
    ? sumOf(parts, 'amount')
        .plus(whole.grant ?? 0)
        .toFixed()
    : undefined;
  const statedBesideTotal = byParts ?? whole.amount ?? byPrice;
  const amount = statedBesideTotal ?? amountInTotal(first, whole);
  if (!amount || Number(amount) <= 0 || Number(amount) >= largestFigure) throw first.refuse('NO_ACTION_AMOUNT');

  const fits = (figure: Decimal.Value) => isSumOfShares(amount, figure, decimals, parts.length);
  if (whole.quantity && !quantity.isZero())
    verifySum(first, 'TOTAL_COLUMN', quantity.eq(whole.quantity), 'quantity', quantity.toFixed());
  // If a share was calculated as the rest of the cost, the sum of the shares proves nothing.
  if (first.value.hasDerivedShare) return amount;
  if (whole.amount && byParts) verifySum(first, 'SHARES', fits(whole.amount), 'amount', amount);
  if (whole.total && statedBesideTotal) {
    const fitsTotal = fits(whole.total) || fits(new Decimal(whole.total).minus(signedCosts(first, whole)));
    verifySum(first, byParts ? 'SHARES' : 'TOTAL_COLUMN', fitsTotal, 'total', amount);
  }
  return amount;
}

/**
 * A column "Paid" (`outlay`) may have part payments in place of costs. Without a price, this shows in a member who paid
 * over 2 % less for a unit than another, such as 10.00 for 10 kg beside 20.00 for 10 kg.
 */
function checkPaidAmounts({ table }: ReadLine, { parts }: Stated): void {
  if (table.has('price') || !mentions(table.headingFor('amount'), 'outlay')) return;
  const highestPrice = Math.max(...parts.map(({ amount, quantity }) => Number(amount) / Number(quantity) || 0));
  for (const { line, amount, quantity } of parts) {
    const cost = highestPrice * Number(quantity);
    if (line && Number(amount) < cost * 0.98) line.verifyOrDoubt('PRICE', false, 'amount', cost.toFixed(2));
  }
}

/** Checks each member's cost against its price and total, or else the action's cost against its price. */
function withSettledCosts(first: ReadLine, stated: Stated, decimals: number): Stated {
  const { whole, parts, priceFactor } = stated;
  const { price, costs, grant } = withoutIncludedCosts(first, stated, decimals);
  const settledParts = parts.map((part) => {
    const { amount, total } = settleCost(part.line ?? first, { price, costs, grant, ...part }, decimals, priceFactor);
    return { ...part, amount, total };
  });
  const hasCostsOfMembers = parts.some(({ amount, total }) => amount ?? total);
  if (hasCostsOfMembers) return { whole, parts: settledParts };
  const quantity = sumOf(parts, 'quantity').toFixed();
  const { amount } = settleCost(
    first,
    { price, quantity, grant: grant ?? sumOf(parts, 'grant').toFixed(), amount: whole.amount },
    decimals,
    priceFactor,
  );
  return { whole: { ...whole, amount }, parts };
}

/**
 * If goods of 90 and a freight of 10 stand beside members' amounts of 60 and 40, these include the freight. The
 * action's own amount, price and freight are then dropped, so that the freight is not added again.
 */
function withoutIncludedCosts(first: ReadLine, { whole, parts }: Stated, decimals: number): Figures {
  if (!whole.costs || !parts.every(({ amount }) => amount)) return whole;
  const isSum = (figure: Decimal.Value) => isAbout(sumOf(parts, 'amount'), figure, decimals, parts.length);
  const areIncluded = whole.amount
    ? isSum(signedCosts(first, whole).plus(whole.amount))
    : whole.total && isSum(whole.total) && amountInTotal(first, whole) !== whole.total;
  return areIncluded ? { ...whole, amount: undefined, price: undefined, costs: undefined } : whole;
}

/**
 * Takes the outsiders' parts out of an action. If an outsider took 10 of 40 kg, a freight of 8 becomes 6. The result
 * has no `amount` if each member has its own.
 */
function withoutOutsiders({ whole, parts }: Stated, amount: string): Amounts {
  const size = chooseSize(parts);
  const isMember = ({ memberId }: Part) => memberId !== undefined;
  const shareOf = (figure: Decimal.Value, sharing: readonly Part[]) =>
    sumOf(sharing.filter(isMember), size).times(figure).div(sumOf(sharing, size)).toFixed();
  const members = parts.filter(isMember);
  const grant = whole.grant && shareOf(whole.grant, parts);
  const unpriced = parts.filter((part) => !part.amount);
  const rest = new Decimal(amount).minus(sumOf(parts, 'amount')).minus(whole.grant ?? 0);
  const ownAmounts = members.map((part) => part.amount);
  return {
    amount: unpriced.some(isMember) ? addUp([...ownAmounts, grant, shareOf(rest, unpriced)]).toFixed() : undefined,
    costs: whole.costs && shareOf(whole.costs, parts),
    tax: whole.tax && shareOf(whole.tax, parts),
    grant,
    priceAlone: whole.priceAlone,
    parts: addUpByMember(members),
    goods: amount,
    membersPart: shareOf(1, parts),
  };
}

/** The amounts are not rounded yet. A fault refuses the action's first line. @throws Unanswered */
export function calculateAmounts(first: ReadLine, asListed: Stated, decimals: number): Amounts {
  checkPaidAmounts(first, asListed);
  const stated = withSettledCosts(first, asListed, decimals);
  const parts = completeParts(first, stated);
  if (parts.some(({ quantity, amount }) => !quantity && !amount)) throw first.refuse('NO_SHARES');
  // Freight and grants in members' rows are added up and shared anew, with a warning.
  const withSums = { ...stated.whole };
  for (const meaning of ['costs', 'grant'] as const) {
    if (!parts.some((part) => part[meaning])) continue;
    withSums[meaning] = sumOf(parts, meaning).toFixed();
    first.doubt('SHARED_ANEW', meaning);
  }
  const whole = withoutIncludedCosts(first, { whole: withSums, parts }, decimals);
  const amount = findAmount(first, { whole, parts }, decimals);
  // If the person chose which column has the cost, the tax may be from another column. So it is calculated again.
  if (whole.taxRate && first.table.report.given(forSheet('COST_FROM', first.table)))
    whole.tax = multiply(addUp([amount, whole.costs]).toFixed(), whole.taxRate);
  // `withComparison` works out what each participant would have had alone.
  const amounts = withoutOutsiders(withComparison(first, { whole, parts }, amount, decimals), amount);
  if (!amounts.tax || first.value.head.kind !== 'SALE') return amounts;
  first.doubt('TAX_OF_SALE');
  return { ...amounts, tax: undefined };
}
