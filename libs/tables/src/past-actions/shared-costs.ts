// Adds a cost that has a row of its own, such as freight, to the freight (`costs`) of the actions of its day. Beside
// goods for 60, 30 and 10, a cost of 20 gives them 12, 6 and 2.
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

/** An action with what decides its part of a shared cost. It has no `parts` if only outsiders took part. */
export interface Bearer {
  action: ListedAction;
  /** What its goods cost without tax, including those of outsiders. */
  readonly goods: string;
  /** The fraction of its freight that the members bear. */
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

function splitOffTax(line: ReadLine, figures: Figures, known: PastActionsKnown) {
  const { amount, total, tax } = separateTax(line, { whole: figures, parts: [{ memberId: undefined }] }, known).whole;
  // A fraction of a cent goes to the tax, so that both add up to the cost after rounding.
  const net = addUp([amount ?? total]);
  const roundedNet = net.toDecimalPlaces(known.decimals);
  return { net: roundedNet.toFixed(), tax: tax && net.minus(roundedNet).plus(tax).toFixed() };
}

function withCost({ action, membersPart }: Bearer, { net, tax }: ReturnType<typeof splitOffTax>): ListedAction {
  function add(own: string | undefined, added: string | undefined) {
    const sum = addUp([own, multiply(added, membersPart)]);
    return sum.isZero() ? undefined : sum.toFixed();
  }
  // A sale is recorded without its tax.
  return { ...action, costs: add(action.costs, net), tax: action.kind === 'SALE' ? undefined : add(action.tax, tax) };
}

/** A cost that states no tax gets each action's rate, as a figure in a column of freight does. @throws Unanswered */
function shareCost(line: ReadLine, bearers: readonly Bearer[], known: PastActionsKnown): void {
  const cost = splitOffTax(line, line.value.whole, known);
  const statesTax = /\d/.test(line.text('tax') + line.text('taxRate'));
  const allGoods = addUp(bearers.map(({ goods }) => goods));
  const takeNet = runningSplitter(cost.net, allGoods, known.decimals);
  const takeTax = runningSplitter(cost.tax, allGoods, known.decimals);
  for (const bearer of bearers) {
    const part = { net: takeNet(bearer.goods), tax: takeTax(bearer.goods) };
    if (part.net === '0') continue;
    const taxed = statesTax ? part : splitOffTax(line, { amount: part.net, taxRate: bearer.taxRate }, known);
    bearer.action = withCost(bearer, taxed);
    // The action's payers would seem to have paid the cost too.
    if (line.text('payer') && line.text('payer') !== bearer.payer)
      bearer.action = { ...bearer.action, payers: undefined };
  }
}

/** Changes the bearers' actions, and refuses a cost that none of them bears. */
export function shareCosts(costs: readonly ReadLine[], bearers: readonly Bearer[], known: PastActionsKnown): void {
  // The order of the rows must not move a cent.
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
      if (leftOut.some((row) => row.text('date') === line.text('date'))) line.doubt('COST_BESIDE_LEFT_OUT');
      tryLines([line], () => shareCost(line, sharing, known));
    } else if (lines.some(({ status }) => status === 'WAITING')) line.wait();
    else line.refuse('NO_ACTION_FOR_COST', 'title');
  }
}
