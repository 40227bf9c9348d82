// Joins the goods of one invoice to one record. Each member's row is the sum of its shares in the single goods, with freight.
import { groupBy, omit, sumBy, uniqBy } from 'es-toolkit';
import {
  calculateRecordShares,
  calculateRecordTotal,
  describeRepaid,
  weighPayers,
  type RecordInput,
  type RecordShare,
} from '@jointly/domain';
import { Decimal, money, type Currency, type EnterpriseId } from '@jointly/kernel';

const longestTitle = 200;
const decimalsOfRate = 6;

/** The order of the list's rows must not change the title, since the record's id follows from it. */
function joinTitles(goods: readonly RecordInput[]): string {
  const text = goods
    .map(({ title }) => title)
    .sort()
    .join(', ');
  return text.length > longestTitle ? `${text.slice(0, longestTitle - 1).replace(/\p{Surrogate}$/u, '')}…` : text;
}

/** A good without a comparison counts at what it cost, so it saves nothing. */
function addUp(enterpriseId: EnterpriseId, shares: readonly RecordShare[], currency: Currency) {
  const sumOf = (field: 'amount' | 'tax' | 'alone') =>
    money(
      sumBy(shares, (share) => (share[field] ?? share.amount).minor),
      currency,
    );
  const comparison = shares.some(({ alone }) => alone) && { alone: sumOf('alone') };
  return { row: { enterpriseId, amount: sumOf('amount'), ...comparison }, tax: sumOf('tax').minor };
}
type MemberSum = ReturnType<typeof addUp>;

/**
 * Gives each row its average rate of tax. A member with 100 at 7 % and 100 at 19 % gets 13 %. The rows with the highest
 * rate get none and share the rest, so that the tax always adds up.
 */
function toRatedRows(sums: readonly MemberSum[]) {
  const rateOf = ({ row, tax }: MemberSum) => Decimal.div(tax, row.amount.minor).toDecimalPlaces(decimalsOfRate);
  const highest = Decimal.max(...sums.map(rateOf));
  return sums.map((sum) => (highest.eq(rateOf(sum)) ? sum.row : { ...sum.row, taxRate: rateOf(sum).toFixed() }));
}

/**
 * A list may repeat the whole invoice's freight (`costs`) or tax beside each good. Adding that up would be wrong. A tax
 * of 19 beside goods for 40 and 60 is such a case. Beside two goods for 100, it is not.
 */
function mayRepeatFigure(goods: readonly RecordInput[], currency: Currency): boolean {
  const isRepeated = (figureOf: (good: RecordInput) => number | undefined) =>
    goods.every(figureOf) && uniqBy(goods, figureOf).length === 1;
  const hasEqualTotals = isRepeated((good) => calculateRecordTotal(good, currency).minor);
  return isRepeated(({ costs }) => costs?.minor) || (isRepeated(({ tax }) => tax?.minor) && !hasEqualTotals);
}

/** Undefined if one record can't state what the goods give each member. Their figures must be valid. */
export function joinGoods(goods: readonly RecordInput[], currency: Currency): RecordInput | undefined {
  const [first] = goods;
  if (!first || goods.some(({ grant }) => grant) || mayRepeatFigure(goods, currency)) return undefined;
  const shares = goods.flatMap((good) => calculateRecordShares(good, currency));
  const sharesByMember = Object.entries(groupBy(shares, ({ enterpriseId }) => enterpriseId));
  const sums = sharesByMember.map(([id, own]) => addUp(id as EnterpriseId, own, currency));
  if (sums.some(({ row }) => row.amount.minor <= 0)) return undefined;
  const wholeTax = sumBy(sums, ({ tax }) => tax);
  const joined: RecordInput = {
    ...omit(first, ['unit', 'amount', 'costs', 'priceAlone', 'paidBy', 'isRepaid']),
    ...(wholeTax > 0 && { tax: money(wholeTax, currency) }),
    title: joinTitles(goods),
    rows: sums.map(({ row }) => row),
  };
  const payers = goods.every(({ paidBy }) => paidBy) ? goods.flatMap(weighPayers) : [];
  const withPayers = { ...joined, ...describeRepaid(joined, payers, currency) };
  // A record spreads its tax at one rate. Each error is a member's tax by that rate, less its tax on the single goods.
  const taxErrors = calculateRecordShares(joined, currency).map(
    ({ tax }, index) => tax.minor - (sums[index]?.tax ?? 0),
  );
  if (first.kind === 'PURCHASE' && taxErrors.some(Boolean)) return { ...withPayers, rows: toRatedRows(sums) };
  // Only a purchase can have rates in its rows. In other kinds, each good may move an odd cent.
  return taxErrors.every((minor) => Math.abs(minor) <= goods.length) ? withPayers : undefined;
}
