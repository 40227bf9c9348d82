// The state of an order round. Members fill baskets, which become one order with a supplier. The goods are allotted to
// the baskets, handed out and billed. A "paper" is a supplier's invoice or credit note. Quantities are decimal text,
// and amounts without a currency are in minor units.
import { omit } from 'es-toolkit';
import { withWaiver, type Waivers } from '../../accounts/rules/waiver';
import type { Map, OrderedMap } from 'immutable';
import type { EnterpriseId, EventId, Instant, Money, PersonId } from '@jointly/kernel';
import type { UnconfirmedCommands } from '../../authority';
import type { BilledLine } from '../../invoices/content';
import type { GrossAmounts } from '../../invoices/decision-lines';
import type { Progress } from '../../parts/progress';
import type { RoundData } from './events';
import type { ArticleQuantity, FreeGoods, FreeLine, InvoicedLine, Owed, Sums } from './events/billing';
import type { LineChange } from './events/newer-prices';
import type { BasketLine, OrderLine } from './events/ordering';
import type { CreditedReturn } from './events/returns';
import type { Extra } from './events/extras';
import type { Absent } from '../../framework/existing';

export type RoundPhase = 'OPEN' | 'CLOSED' | 'ORDERED' | 'RECEIVED' | 'BILLED' | 'CANCELLED' | 'FAILED';

export interface Basket {
  readonly enterpriseId: EnterpriseId;
  /** Baskets are numbered from 1 when they first get lines or a hand-out, and have 0 until then. */
  readonly number: number;
  readonly lines: readonly BasketLine[];
  /** The value of its lines at list prices. */
  readonly goods: number;
  /** The most that it can cost without tax. */
  readonly limit: number;
  readonly leftOut?: true;
  /** Set if an officer entered it without a paper. An order by phone can replace only such a basket. */
  readonly byPhone?: true;
  /**
   * What newer prices did to its lines since the member last answered. A line that does not count after such a change
   * is only here, and not among `lines`.
   */
  readonly changes?: readonly LineChange[];
  /** The event that stated the member's commitment last. */
  readonly statedIn?: EventId | undefined;
}

interface Order {
  readonly orderedAt: Instant;
  readonly lines: Map<string, OrderLine>;
  readonly goods: Money;
  readonly freight: Money;
  readonly total: Money;
}

interface Receipt {
  readonly receivedAt: Instant;
  /** The time that was recorded first, if it was corrected since. */
  readonly firstReceivedAt?: Instant;
  readonly recordedBy: PersonId;
  /** The quantities that differ from the order, by article. */
  readonly differences: Map<string, string>;
  /** The parts of the received quantities that cost nothing, by article. */
  readonly free?: Map<string, FreeGoods>;
  /** Set if it was corrected after an invoice, and no second person has approved an invoice or billed since. */
  readonly isRecounted?: true;
  /** Set if it replaces a wrong count, and no goods came late. */
  readonly isCorrection?: true;
}

/** The quantity of each member, by article. Members that get nothing are left out. */
type Allotments = Map<string, Map<EnterpriseId, string>>;

/** A quantity that a hand-out states. `by` is the person who recorded it, until it is billed. */
export interface HandedOut {
  readonly quantity: string;
  readonly by?: PersonId;
  /** The part of it that the member neither accepted in its basket nor signed for. */
  readonly unsigned?: string;
  /** Set on a count of empties that replaces a wrong one. */
  readonly isCorrection?: true;
}

/** A supplier's invoice or credit note, with all lines and the freight of that invoice as they stand after it. */
export interface SupplierInvoice {
  readonly owed: Owed;
  readonly lines: readonly InvoicedLine[];
  readonly freight: number;
  readonly freeLines?: readonly FreeLine[];
  /** The goods that went back with this credit note alone. */
  readonly returned?: readonly CreditedReturn[];
  readonly recordedBy: PersonId;
  readonly approval?: 'AWAITED' | 'GIVEN';
  /** Set if it favoured the firm of the officer who entered it. `recordedBy` is then the person who approved that. */
  readonly isSeenByTwo?: true;
  readonly isForLateGoods?: true;
  /** Set if it was not entered as a part of a paper for several rounds. */
  readonly isWhole?: true;
  /**
   * Set while this paper waits for approval as a correction: the wrong paper, and its index among the round's invoices.
   * The wrong paper is still owed, and returns to that index if the correction is voided.
   */
  readonly replaces?: { readonly paper: SupplierInvoice; readonly place: number };
}

/** What a member was billed so far, over its invoice and all corrections. */
export interface MemberBill {
  /** The billing of its first invoice. */
  readonly billingId: string;
  readonly lines: readonly BilledLine[];
  readonly sums: Sums;
  /** The part of its total that is for goods that it neither accepted in its basket nor signed for. */
  readonly unsigned?: number;
  /** The latest billing that refunded empties apart from the bill. */
  readonly refundedIn?: string;
  /** What is left of each such refund, in minor units. */
  readonly refunds?: readonly { readonly billingId: string; readonly minor: number }[];
}

/** The weights by which members share an invoice's free lines, which are its lines that are no articles. */
type LineSharing = Omit<NonNullable<RoundData<'RoundBilled'>['invoiceWeights']>[number], 'invoiceId'>;

export type RoundExtra = Extra & { readonly recordedBy: PersonId };

export interface Round extends Readonly<RoundData<'OrderRoundOpened'>> {
  readonly status: RoundPhase;
  /** The id of the opening event. No member knows it, so it is used to blur the published steps of `progress`. */
  readonly openedIn: EventId;
  /** The deadline with which it was opened. Absent if it has not been moved. */
  readonly firstClosesAt?: Instant;
  /** Commands from signed papers and orders by phone that another person still has to confirm. */
  readonly words: UnconfirmedCommands;
  /** When each order by phone becomes binding, by its id among the `words`. It is set once the member was told. */
  readonly phoneOrdersBindAt?: Map<string, Instant>;
  readonly progress: Progress;
  readonly baskets: Map<EnterpriseId, Basket>;
  /** The cost that members need not pay ahead, in minor units. */
  readonly waivers?: Waivers;
  /** The highest number of a basket. */
  readonly numbered: number;
  /** The numbers of the baskets in the order that decides ties. See `rules/ties.ts`. */
  readonly tieOrder?: readonly number[];
  /** Present while a newer price list is being applied. It holds the baskets that still have the former prices. */
  readonly repricing?: { readonly formerListId: string; readonly baskets: OrderedMap<EnterpriseId, Basket> };
  readonly order?: Order;
  /** The members' shares of the order. */
  readonly allotted: Allotments;
  /** The members' shares of what arrived, only for the articles that were allotted again after the receipt. */
  readonly replanned: Allotments;
  /** Present while articles remain to be allotted. */
  readonly allotting?:
    | { readonly of: 'ORDER' | 'RECEIPT'; readonly articles: readonly string[]; readonly done: number }
    | undefined;
  readonly receipt?: Receipt;
  /** What each member took of each article, where that differs from its share. */
  readonly handOuts: Map<EnterpriseId, Map<string, HandedOut>>;
  readonly empties?: Map<EnterpriseId, Map<string, HandedOut>>;
  /** The empties that each member had returned before a basket was moved to it. They stay if it moves on. */
  readonly ownEmpties?: Map<EnterpriseId, Map<string, string>>;
  /** The part of each member's empties that a second person approved beyond its paid deposits. */
  readonly beyondDeposits?: Map<EnterpriseId, Money>;
  /** The articles that are not on the price list, or have another price, by their codes. */
  readonly extras?: OrderedMap<string, RoundExtra>;
  /** The further quantities that members are asked to confirm, by member and article. They are not taken yet. */
  readonly asked?: Map<EnterpriseId, Map<string, Required<Pick<HandedOut, 'quantity' | 'by'>>>>;
  /** The asked quantities that each member declined last. */
  readonly declined?: Map<EnterpriseId, readonly ArticleQuantity[]>;
  /** Who changed a price or a quantity of each article since the last billing. */
  readonly recorders?: Map<string, readonly PersonId[]>;
  /** The last figure that was accepted, by its kind and its article. */
  readonly accepted?: Map<string, { readonly key: string; readonly by: readonly PersonId[] }>;
  /** Set from the arrival of goods after a billing until the next invoice for goods. */
  readonly hasLateGoods?: true | undefined;
  /** Invoices and credit notes in the order of recording, without those that were voided. */
  readonly invoices: readonly SupplierInvoice[];
  /** Voided invoices and credit notes whose free lines were billed, with the weights by which members shared those. */
  readonly voidedSharings?: readonly (LineSharing & { readonly paper: SupplierInvoice })[];
  /** The last billing, and how many of its members have their document. */
  readonly billing?: Readonly<RoundData<'RoundBilled'>> & { readonly done: number };
  /** The ids of its dated billings, and of the items by which they cancelled refunds. */
  readonly postingIds?: readonly string[];
  readonly bills: Map<EnterpriseId, MemberBill>;
  /** The members' documents that state tax, by the ids of their items. */
  readonly taxedItems?: Map<string, GrossAmounts>;
  /**
   * What each correction adds to a bill with several rates of tax. `noteTaxedItem` has an example. Audit exports of 0.6
   * lack this field, and `taxedItems` applies then.
   */
  readonly taxedIncreases?: Map<string, GrossAmounts>;
  /** Whether the receipt, a hand-out or an invoice has changed since the last billing. */
  readonly isUnbilled: boolean;
}
export type RoundState = Round | Absent;

const byNumber = (first: Basket, second: Basket): number => first.number - second.number;

/** The baskets that count, in the order of their numbers. */
export const listCountingBaskets = ({ baskets }: Pick<Round, 'baskets'>): Basket[] =>
  [...baskets.values()].filter(isInOrder).sort(byNumber);

/**
 * The baskets that count, and those of the members that only take leftovers or return empties, in the order of their
 * numbers.
 */
export const listTakerBaskets = ({ baskets, handOuts, empties }: Round): Basket[] =>
  [...baskets.values()]
    .filter((basket) => handOuts.has(basket.enterpriseId) || empties?.has(basket.enterpriseId) || isInOrder(basket))
    .sort(byNumber);

export const isInOrder = (basket: Basket | undefined): basket is Basket =>
  basket !== undefined && basket.lines.length > 0 && !basket.leftOut;

/** Whether repriced baskets, allotments or members' invoices remain to be recorded. */
export function isBusy({ repricing, allotting, billing }: Round): boolean {
  const isStillBilling = billing !== undefined && billing.done < billing.members.length;
  return repricing !== undefined || allotting !== undefined || isStillBilling;
}

export const isCalledOff = ({ status }: Pick<Round, 'status'>): boolean =>
  status === 'CANCELLED' || status === 'FAILED';

export const isOrderSkipped = ({ order }: Pick<Round, 'order'>): boolean => order?.lines.isEmpty() === true;

/** Leaves these members' baskets out of the order, and ends their waivers. */
export function withLeftOut(round: Round, members: readonly EnterpriseId[]): Round {
  let withoutWaivers = round;
  let { baskets } = round;
  for (const member of members) {
    withoutWaivers = withWaiver(withoutWaivers, member, 0);
    baskets = baskets.update(member, (basket) => basket && { ...basket, leftOut: true });
  }
  return { ...withoutWaivers, baskets };
}

/** Whether a paper is an invoice of the round's supplier for goods. An invoice with only free lines is not. */
export function isForGoods({ supplierId }: Round, { owed, lines, freeLines }: SupplierInvoice): boolean {
  const isCreditNote = owed.credits !== undefined;
  const hasOnlyFreeLines = lines.length === 0 && freeLines !== undefined;
  return owed.supplierId === supplierId && !isCreditNote && !hasOnlyFreeLines;
}

/** Adds a paper. If goods came late, the next invoice for goods is the one for them. */
export function withPaper(round: Round, paper: SupplierInvoice): Round {
  const isForLateGoods = round.hasLateGoods && isForGoods(round, paper);
  if (!isForLateGoods) return { ...round, invoices: [...round.invoices, paper], isUnbilled: true };
  const invoices = [...round.invoices, { ...paper, isForLateGoods }];
  return { ...round, invoices, hasLateGoods: undefined, isUnbilled: true };
}

/** Removes a paper. If members have shared its free lines, the weights are kept for a paper that takes its place. */
export function withoutPaper(round: Round, invoiceId: string): Round {
  const removedPaper = round.invoices.find(({ owed }) => owed.invoiceId === invoiceId);
  const invoices = round.invoices.filter(({ owed }) => owed.invoiceId !== invoiceId);
  if (!removedPaper) return { ...round, invoices, isUnbilled: true };
  // The weights of a credit note are those of its invoice.
  const weightedId = removedPaper.owed.credits ?? invoiceId;
  const weights = round.billing?.invoiceWeights?.find((sharing) => sharing.invoiceId === weightedId);
  const voidedSharing = weights && { paper: removedPaper, ...omit(weights, ['invoiceId']) };
  return {
    ...round,
    invoices,
    ...(removedPaper.isForLateGoods && { hasLateGoods: true }),
    ...(voidedSharing && { voidedSharings: [...(round.voidedSharings ?? []), voidedSharing] }),
    isUnbilled: true,
  };
}

/**
 * Puts a correction that waits for approval in place of the wrong paper. The round's figures then include the
 * correction, but can't be billed yet.
 */
export function withWaitingCorrection(round: Round, correction: SupplierInvoice, corrects: string): Round {
  const place = round.invoices.findIndex(({ owed }) => owed.invoiceId === corrects);
  const paper = round.invoices[place];
  return withPaper(withoutPaper(round, corrects), { ...correction, ...(paper && { replaces: { paper, place } }) });
}

/** The round after a paper was voided. If that was a waiting correction, the paper that it corrected stands again. */
export function withVoidedPaper(round: Round, invoiceId: string): Round {
  const withoutVoided = withoutPaper(round, invoiceId);
  const replaces = round.invoices.find(({ owed }) => owed.invoiceId === invoiceId)?.replaces;
  if (!replaces) return withoutVoided;
  const { paper, place } = replaces;
  const sharings = withoutVoided.voidedSharings?.filter(
    (sharing) => sharing.paper.owed.invoiceId !== paper.owed.invoiceId,
  );
  return {
    ...withoutVoided,
    invoices: [...withoutVoided.invoices.slice(0, place), paper, ...withoutVoided.invoices.slice(place)],
    ...(sharings && { voidedSharings: sharings }),
    ...(paper.isForLateGoods && { hasLateGoods: undefined }),
  };
}
