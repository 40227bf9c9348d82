// In an imported spreadsheet of past joint actions, a cost such as freight can have a row of its own. This divides it
// among the actions of its day, by the value of their goods. If these cost 60, 30 and 10, a cost of 20 adds 12, 6 and 2
// to their freight (`costs`). Amounts are decimal texts, and `known` has facts such as the currency's decimals.
import { countBy, sortBy } from 'es-toolkit';
import { wordsOf } from '../headings';
import { tryLines } from '../list/read-lines';
import { findStatedKind } from './action-kind';
import { addUp, multiply, runningSplitter } from './figures';
import {
  actionKinds,
  type Figures,
  type Head,
  type ListedAction,
  type PastActionsKnown,
  type ReadLine,
} from './meanings';
import { separateTax } from './tax';

/** An action that may bear part of a cost. It has no `parts` (members' shares) if only outsiders took part. */
export interface Bearer {
  action: ListedAction;
  /** What its goods cost without tax, including those of outsiders. */
  readonly goods: string;
  /** The fraction of its freight that the members bear, such as 0.75 if outsiders took a quarter. */
  readonly membersPart: string;
  readonly taxRate: string | undefined;
  /** Who paid for it, as its first row says. */
  readonly payer: string;
}

/** Each cost is split among all actions of its day, so the work grows with both. */
const mostCostsOfDay = 20;

const identifyParty = ({ supplierId, partyMemberId, party }: Head) => supplierId ?? partyMemberId ?? wordsOf(party);

/** An action bears a cost if it has the same day, and the same party, invoice number and kind where the row has them. */
export function bears(action: Head, line: ReadLine): boolean {
  const cost = line.value.head;
  if (action.day !== cost.day || action.isDebtOnly) return false;
  const statedKind = actionKinds.find((kind) => kind === findStatedKind(line));
  return (
    (!cost.party || identifyParty(action) === identifyParty(cost)) &&
    (!cost.reference || wordsOf(action.reference) === wordsOf(cost.reference)) &&
    (!statedKind || action.kind === statedKind)
  );
}

/** Divides a cost into its net amount and its tax. A total of 23 with a rate of 15 % gives 20 and 3. */
function splitOffTax(line: ReadLine, figures: Figures, known: PastActionsKnown) {
  const { amount, total, tax } = separateTax(line, { whole: figures, parts: [{ memberId: undefined }] }, known).whole;
  // A fraction of a cent goes to the tax, so that both add up to the cost after rounding.
  const net = addUp([amount ?? total]);
  const roundedNet = net.toDecimalPlaces(known.decimals);
  return { net: roundedNet.toFixed(), tax: tax && net.minus(roundedNet).plus(tax).toFixed() };
}

/** Adds the members' part of a cost to the action's freight and tax. The outsiders' part is not recorded. */
function withCost({ action, membersPart }: Bearer, { net, tax }: ReturnType<typeof splitOffTax>): ListedAction {
  function add(own: string | undefined, added: string | undefined) {
    const sum = addUp([own, multiply(added, membersPart)]);
    return sum.isZero() ? undefined : sum.toFixed();
  }
  // A sale is recorded without its tax.
  return { ...action, costs: add(action.costs, net), tax: action.kind === 'SALE' ? undefined : add(action.tax, tax) };
}

/**
 * Divides one cost among its bearers. If its row states no tax, each part gets the rate of its action.
 * @throws Unanswered while a question about the tax is open
 */
function shareCost(line: ReadLine, bearers: readonly Bearer[], known: PastActionsKnown): void {
  const cost = splitOffTax(line, line.value.whole, known);
  const statesTax = /\d/.test(line.text('tax') + line.text('taxRate'));
  const allGoods = addUp(bearers.map(({ goods }) => goods));
  // Each call returns the next bearer's part, rounded so that the parts add up to the whole.
  const takeNet = runningSplitter(cost.net, allGoods, known.decimals);
  const takeTax = runningSplitter(cost.tax, allGoods, known.decimals);
  for (const bearer of bearers) {
    const part = { net: takeNet(bearer.goods), tax: takeTax(bearer.goods) };
    if (part.net === '0') continue;
    const taxed = statesTax ? part : splitOffTax(line, { amount: part.net, taxRate: bearer.taxRate }, known);
    bearer.action = withCost(bearer, taxed);
    // If somebody else paid the cost, the action's payers are dropped. They would seem to have paid the cost too.
    if (line.text('payer') && line.text('payer') !== bearer.payer)
      bearer.action = { ...bearer.action, payers: undefined };
  }
}

/** Adds each cost to the bearers' actions, and refuses a cost that none of them bears. */
export function shareCosts(costs: readonly ReadLine[], bearers: readonly Bearer[], known: PastActionsKnown): void {
  // Rounding depends on the order, so the bearers are sorted. The same rows in another order then give the same cents.
  const ordered = sortBy(bearers, [({ goods }) => Number(goods), ({ action }) => `${action.title} ${action.party}`]);
  const countsByDay = countBy(costs, ({ value }) => value.head.day);
  for (const line of costs) {
    const { lines, leftOut } = line.table;
    if ((countsByDay[line.value.head.day] ?? 0) > mostCostsOfDay) {
      line.refuse('NO_ACTION_FOR_COST', 'title', { subject: 'tooMany', most: mostCostsOfDay });
      continue;
    }
    const sharing = ordered.filter(({ action }) => bears(action, line));
    if (sharing.length > 0) {
      // The remaining actions also bear the part of one that the person left out, so the row gets a warning.
      if (leftOut.some((row) => row.text('date') === line.text('date'))) line.doubt('COST_BESIDE_LEFT_OUT');
      tryLines([line], () => shareCost(line, sharing, known));
    } else if (lines.some(({ status }) => status === 'WAITING')) {
      // A row that waits for an answer may still become its bearer.
      line.wait();
    } else line.refuse('NO_ACTION_FOR_COST', 'title');
  }
}
