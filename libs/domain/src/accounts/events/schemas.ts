// The parts that the events of an account are made of.
import { Type, type Static } from '@sinclair/typebox';
import { described, moneySchema, optional, type ActionRefKind } from '@jointly/kernel';
import {
  countSchema,
  idSchema,
  instantSchema,
  objectSchema,
  oneOfSchema,
  positiveIntegerSchema,
} from '../../framework/schemas';
import { accountsOfBook } from '../chart';

/**
 * The party of an account. A book also has an account under its own name, for amounts that belong to no known party.
 */
export const partySchema = objectSchema({ kind: oneOfSchema(['MEMBER', 'SUPPLIER', 'BOOK']), id: idSchema });
export type Party = Static<typeof partySchema>;

/** Any id passes this schema, so that a new kind changes no event's schema. */
const kindSchema = Type.Unsafe<ActionRefKind>(idSchema);

/**
 * The joint action that an item comes from. `kind` is the category of its stream. `part` is the id of something within
 * it, such as a booking or a production run.
 */
export const actionSchema = objectSchema({ kind: kindSchema, id: idSchema, part: optional(idSchema) });
export type Action = Static<typeof actionSchema>;

export const wholeActionSchema = objectSchema({ kind: kindSchema, id: idSchema });
export type WholeAction = Static<typeof wholeActionSchema>;

const idPattern = '[A-Za-z0-9_-]{1,80}';
const ofActions = 'action|use|income|cost|capital|grant|asset|surplus';

/**
 * The other account that an item changes. Some accounts belong to the whole book, such as its bank account or its free
 * reserve; `chart.ts` lists them. Each joint action has these:
 * - `action`: the costs that members share, and what they are charged for them
 * - `use`: what members pay for using an asset
 * - `income` and `cost`: its other income and costs
 * - `capital` and `grant`: what members and outsiders gave for it
 * - `asset`: what it bought and keeps
 * - `surplus`: what was shared out
 */
export const ledgerAccountSchema = Type.String({ pattern: `^(${accountsOfBook}|${ofActions})$` });

/**
 * One side of a double entry, debits positive. Its account is one of the book, of a party (`party:<id>`), or of a joint
 * action (such as `cost:<kind>:<id>`).
 */
export const entryLineSchema = objectSchema({
  account: Type.String({
    pattern: `^(${accountsOfBook}|party:${idPattern}|(${ofActions}):${idPattern}:${idPattern})$`,
  }),
  minor: Type.Integer(),
});
export type EntryLine = Static<typeof entryLineSchema>;

export const itemKindSchema = oneOfSchema(['OBLIGATION', 'PAYMENT', 'WRITE_OFF', 'TRANSFER']);
export type ItemKind = Static<typeof itemKindSchema>;

/**
 * A change of the amount for which two items are matched: one that the party owes or received, and one in its favour.
 */
export const matchChangeSchema = objectSchema({
  debit: idSchema,
  credit: idSchema,
  by: described(idSchema, 'The item whose posting made the match.'),
  minor: Type.Integer(),
});
export type MatchChange = Static<typeof matchChangeSchema>;

/** The status of an item after the event. */
export const standingSchema = objectSchema({
  itemId: idSchema,
  action: optional(actionSchema),
  open: countSchema,
  lost: optional(positiveIntegerSchema, 'The part that was written off. It is not open and was never paid.'),
  dueAt: optional(instantSchema),
});
export type Standing = Static<typeof standingSchema>;

/**
 * A "taking" is the total that one party has paid for a joint action. These are the kinds of takings. A cost counts
 * under `cost` as soon as the book owes it. It counts under `spent` only once two people have paid it or written it
 * off. An `advance` or a deposit is kept for the joint action. A `waiver` is no money: it is what a member need not pay
 * ahead, and is counted so that it ends with the joint action.
 */
const takingKindSchema = oneOfSchema(['use', 'income', 'cost', 'spent', 'capital', 'advance', 'waiver']);
export type TakingKind = Static<typeof takingKindSchema>;

/** What a party has paid for a joint action so far, of one kind. Negative if it received money or is owed it. */
export const takingSchema = objectSchema({
  action: wholeActionSchema,
  of: takingKindSchema,
  amount: moneySchema,
});
export type Taking = Static<typeof takingSchema>;

/** The most earlier documents that one document corrects. */
export const mostFormerDocuments = 10;

/** The party and the book of the account. */
export const ofAccount = {
  party: partySchema,
  book: optional(idSchema, 'The book, by its owner’s id. Absent for the association’s own.'),
};
