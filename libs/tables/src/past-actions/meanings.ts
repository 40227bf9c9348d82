// What the columns of a list of past actions can mean, and what is read from them. All figures are decimal text.
import type { TakenLine } from '../list/kind';
import type { ListLine, ListTable } from '../list/table';

/** These columns say which action a row belongs to. */
export const headMeanings = ['date', 'kind', 'title', 'party', 'reference'] as const;
/**
 * `amount` is for the goods, and `costs` is freight. `total` may include freight and tax. `alone` is what the goods
 * would have cost or earned without the group, and `priceAlone` is the same for one unit.
 */
export const moneyMeanings = ['amount', 'alone', 'saved', 'costs', 'tax', 'grant', 'total'] as const;
export const figureMeanings = ['quantity', 'price', 'priceAlone', ...moneyMeanings, 'taxRate'] as const;

/** These columns add to the quantity, take from it, or lower the price. Only the person can give them that meaning. */
export const adjustments = ['moreQuantity', 'lessQuantity', 'discount'] as const;

/**
 * - `member` names one participant in each row.
 * - `share` is any further column with figures. In a list without the column `member`, it is one member's column.
 * - `payer` names who paid for all, and `payerWeight` says how many shares that payer bears.
 * - `sharedBy` names all participants in one cell, and `splitAmounts` has their shares, such as "60;30".
 * - `outlay` has what one member paid, as below "Paid by Alder".
 * - `converted` repeats a foreign amount in another currency.
 * - `start` and `end` are the readings of a meter or a clock.
 */
export const meanings = [
  ...headMeanings,
  'member',
  'memberNumber',
  'unit',
  ...figureMeanings,
  'currency',
  'year',
  'share',
  'payer',
  'sharedBy',
  'splitAmounts',
  'payerWeight',
  'outlay',
  'converted',
  'start',
  'end',
  ...adjustments,
] as const;

/** `other` is a known heading whose column is not needed, such as "Notes". `month` stands in for a missing date. */
export type Meaning = (typeof meanings)[number] | 'month' | 'other';
export type FigureMeaning = (typeof figureMeanings)[number];

export const actionKinds = ['PURCHASE', 'SALE', 'CAMPAIGN', 'MACHINE'] as const;
/** What the person can say that a row is. A shared cost, such as freight, is borne by the actions of its day. */
export const rowKinds = [...actionKinds, 'SHARED_COST'] as const;
export type RowKind = (typeof rowKinds)[number];

/** `figures` counts the members' shares in all rows. */
export const pastActionLimits = { rows: 5_000, figures: 30_000 } as const;

/** Who can have shared a row that names only its payer: all that the list names, all members, or that payer. */
export const sharingGroups = ['NAMED', 'MEMBERS', 'PAYER'] as const;

export interface KnownParty {
  readonly id: string;
  readonly name: string | null;
  readonly memberNumber?: string | null;
  readonly village?: string | null;
  readonly membership?: string;
}

export interface PastActionsKnown {
  readonly currency: string;
  readonly decimals: number;
  readonly members: readonly KnownParty[];
  readonly suppliers: readonly KnownParty[];
  /** Whether a person sees the questions and can check proposed answers. Otherwise a program imports the list. */
  readonly isPreview?: boolean;
}

export interface Head {
  /** Such as "2027-01-31". */
  readonly day: string;
  readonly kind: (typeof actionKinds)[number];
  /** Whether its rows are what members still owe the payer. */
  readonly isDebtOnly?: true;
  /** Whether its row is no action, but a cost that the actions of its day share. `kind` then says nothing. */
  readonly isSharedCost?: true;
  readonly title: string;
  /** The supplier or buyer, as the list writes it. */
  readonly party: string;
  readonly supplierId?: string;
  readonly partyMemberId?: string;
  readonly reference: string;
}

/** An empty cell, a dash and a zero give no figure. */
export type Figures = Partial<Record<FigureMeaning, string | undefined>>;

/** What one participant bought, sold or used. One without an id is no member. */
export interface Part extends Figures {
  readonly memberId: string | undefined;
}

export interface ActionLine {
  readonly head: Head;
  /** The figures that are about the whole action. */
  readonly whole: Figures;
  readonly parts: readonly Part[];
  readonly payers?: readonly Part[];
  /** Whether the quantities of its parts count equal shares, and no goods. */
  readonly countsShares?: true;
  /** Whether a share was derived from the cost, so that their sum proves nothing. */
  readonly hasDerivedShare?: boolean;
  /** The units that its quantities and their headings name. */
  readonly units: readonly string[];
  /** The units that its prices are for, by their meanings. */
  readonly priceUnits?: Readonly<Record<string, string>>;
}
export type RowFigures = Omit<ActionLine, 'head'>;

export interface ListedAction extends Head, Pick<Figures, 'amount' | 'costs' | 'tax' | 'grant' | 'priceAlone'> {
  /** The place of its first row. */
  readonly place: string;
  readonly unit: string | undefined;
  readonly parts: readonly Pick<Part, 'memberId' | 'quantity' | 'amount' | 'alone'>[];
  readonly payers?: readonly { readonly memberId: string; readonly amount: string }[] | undefined;
}

export type Table = ListTable<Meaning>;
export type Line = ListLine<Meaning>;
export type ReadLine = TakenLine<Meaning, ActionLine>;
