// Compares what the firms of officers paid for a unit with what the other members paid for the same thing.
// If an officer's firm paid 8 a kg for 100 kg, and the others' median is 10, its `advantage` is 200.
// A "supply" is something that one member got, with the lines of its bill. Its `worth` is what it should cost. Its
// `paidShare` is the part of the bill that is left after disputes and write-offs, and is 1 without either.
import { median, orderBy, partition, sumBy } from 'es-toolkit';
import { associationBook } from '@jointly/domain';
import { groupBy, orThrow, type Instant } from '@jointly/kernel';
import type { MandateDocument } from '../../parties/documents';
import type { BilledSupply } from './documents';
import type { Noted, Offices } from './notes/note';

type Dealing = Pick<BilledSupply, 'enterprise' | 'book' | 'actionId' | 'at' | 'enteredAt'>;
export type OfficerTest = (dealing: Dealing) => boolean;

/** Lists the mandates by which officers act for firms. One that is RECORDED_ON_BEHALF is not confirmed yet. */
export function listOfficersMandates(offices: readonly Offices[], mandates: readonly MandateDocument[]) {
  const officerIds = new Set(offices.flatMap(({ holders }) => holders.map(({ personId }) => personId)));
  return mandates.filter(({ personId, given }) => officerIds.has(personId) && given !== 'RECORDED_ON_BEHALF');
}

/** A firm is an officer's if one acted for it when it got the thing, or when that was entered. */
export function createOfficerTest(
  offices: readonly Noted<Offices>[],
  mandates: readonly MandateDocument[],
): OfficerTest {
  const mandatesByFirm = groupBy(listOfficersMandates(offices, mandates), ({ enterpriseId }): string => enterpriseId);
  const officesByScope = groupBy(offices, ({ scope }) => scope);
  function isOfficersAt({ enterprise, book, actionId }: Dealing, at: Instant): boolean {
    const lasts = (end?: Instant | null) => !end || at < end;
    const listHolders = (scope: string) =>
      officesByScope.get(scope)?.findLast(({ enteredAt }) => enteredAt <= at)?.holders ?? [];
    const holdsOffice = (person: string) =>
      [associationBook, book, actionId]
        .flatMap(listHolders)
        .some(({ personId, end }) => personId === person && lasts(end));
    return (mandatesByFirm.get(enterprise) ?? []).some(
      ({ personId, start, end, endedAt }) => start <= at && lasts(end) && lasts(endedAt) && holdsOffice(personId),
    );
  }
  return (supply) =>
    mandatesByFirm.has(supply.enterprise) &&
    (isOfficersAt(supply, supply.at) || isOfficersAt(supply, supply.enteredAt));
}

function listPrices(supply: BilledSupply, isOfOfficer: boolean, codes: ReadonlySet<string | undefined>) {
  return supply.lines
    .filter(({ quantity, code }) => quantity > 0 && codes.has(code))
    .map((line) => {
      const paid = line.minor * supply.paidShare;
      return { ...line, supply, isOfOfficer, paid, price: paid / line.quantity, ofWorth: paid / (supply.worth || 1) };
    });
}
type Price = ReturnType<typeof listPrices>[number];

const tolerance = 0.1;

/** No rule for sharing costs explains a price below this part of the usual one. */
const leastSharedPrice = 1 / 3;

function describeOthers(others: readonly Price[]) {
  const billedPrices = others.map(({ minor, quantity }) => minor / quantity).sort((low, high) => low - high);
  return {
    usual: median(others.map(({ price }) => price)),
    usualOfWorth: median(others.map(({ ofWorth }) => ofWorth)),
    lowest: billedPrices.find((price) => price > 0) ?? 0,
    highest: billedPrices.at(-1) ?? 0,
  };
}

/**
 * Whether an officer's price is marked for the auditor. Differences within the tolerance don't count.
 * - In a sale, it must be above the others' highest price, since proceeds go by grade.
 * - Any other price must be below the others' median. That is enough for goods with one price, and for the dues of a
 *   firm that got another class in the year before (`isReclassified`).
 * - If costs are shared by an agreed rule (`isShare`), unit prices may differ. The firm must also have paid less of its
 *   agreed share (`ofWorth`) than the others, or less than a third of the median.
 * - The rest must also be below the others' lowest price, since tariffs change and dues go by size.
 */
function isFavoured({ supply, price, ofWorth }: Price, others: ReturnType<typeof describeOthers>): boolean {
  if (supply.kind === 'SALE') return price > (1 + tolerance) * others.highest;
  if (price >= (1 - tolerance) * others.usual) return false;
  if (supply.isShare) return ofWorth < (1 - tolerance) * others.usualOfWorth || price < leastSharedPrice * others.usual;
  return supply.kind === 'GOODS' || supply.isReclassified === true || price < (1 - tolerance) * others.lowest;
}

function compareOneThing(prices: readonly Price[]) {
  const [ofOfficers, ofOthers] = partition(prices, ({ isOfOfficer }) => isOfOfficer);
  if (ofOfficers.length === 0 || ofOthers.length === 0) return [];
  const others = describeOthers(ofOthers);
  return ofOfficers.map((own) => ({ ...own, usual: others.usual * own.quantity, isMarked: isFavoured(own, others) }));
}
type ComparedPrice = ReturnType<typeof compareOneThing>[number];

/** A write-off or a dispute lowers all articles of a bill at once. They share one row, and so one mark. */
const isOfLoweredBasket = ({ supply, isMarked }: ComparedPrice): boolean =>
  isMarked && supply.paidShare < 1 - tolerance && supply.lines.length > 1;

/** An article has one row for all rounds. Marked prices get rows of their own, so that no average hides them. */
function toRowKey(price: ComparedPrice): string {
  const { supply, name, unit, isMarked } = price;
  if (isOfLoweredBasket(price)) return `${supply.enterprise} ${supply.actionId}`;
  return JSON.stringify([supply.enterprise, supply.kind, name, unit, isMarked, (isMarked || !name) && supply.actionId]);
}

function toRow(prices: readonly ComparedPrice[]) {
  const { supply, name, unit, isMarked } = orThrow(prices[0], 'a price of the row');
  const { enterprise, kind, title } = supply;
  const actionId = prices.every((price) => price.supply.actionId === supply.actionId) ? supply.actionId : undefined;
  const sum = (field: 'quantity' | 'paid' | 'usual') => sumBy(prices, (price) => price[field]);
  const figures = { quantity: sum('quantity'), paid: sum('paid'), usual: sum('usual') };
  const advantage = Math.round(kind === 'SALE' ? figures.paid - figures.usual : figures.usual - figures.paid);
  const row = { enterprise, kind, actionId, title, name, unit, isMarked, advantage, ...figures };
  return prices.some(isOfLoweredBasket) ? { ...row, name: undefined, unit: undefined, quantity: 1 } : row;
}

/** Only the things that an officer's firm got are compared. */
export function compareOfficerPrices(supplies: readonly BilledSupply[], isOfOfficer: OfficerTest): ComparedPrice[] {
  const codes = new Set(supplies.filter(isOfOfficer).flatMap(({ lines }) => lines.map(({ code }) => code)));
  const prices = supplies.flatMap((supply) => listPrices(supply, isOfOfficer(supply), codes));
  const byThing = groupBy(prices, ({ supply, code, unit }) => `${supply.actionId} ${code} ${unit}`);
  return [...byThing.values()].flatMap(compareOneThing);
}

export function toPriceRows(prices: readonly ComparedPrice[]) {
  const rows = [...groupBy(prices, toRowKey).values()].map(toRow);
  return orderBy(rows, ['isMarked', 'advantage', 'paid'], ['desc', 'desc', 'desc']);
}
