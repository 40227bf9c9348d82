// Reads the answers that a coordinator typed in from signed papers. A member's answer to a bulk purchase is a request
// for a quantity, a binding order, or a "no", which is typed as the quantity zero.
import type { Refusal, Unclear } from '@jointly/console-contract';
import type { Mutation } from '../../../api/mutations';
import type { Money, Quantity } from '../../../texts/formatter';
import type { Visit } from '../../../visit';
import type { Participant, StaffPurchase } from '../staff/data';

/** What was typed in the row of one member, as text. */
export interface TypedRow {
  readonly quantity: string;
  /** The highest price that the member agrees to. */
  readonly price?: string;
  /** Whether the member signed for the quantity that it had asked for. */
  readonly isAsAsked: boolean;
}

/** An answer that can be sent. */
export interface PaperAnswer {
  readonly member: Participant;
  /** The mutation that saves the answer. */
  readonly mutation: Mutation;
  /** Undefined if the member does not buy. */
  readonly quantity?: Quantity;
  /** The highest price that the member agrees to. */
  readonly price?: Money;
}

export interface PaperAnswers {
  readonly answers: readonly PaperAnswer[];
  /** Why a row can't be read, by the member's id. */
  readonly unclear: ReadonlyMap<string, string>;
}

/** Matches the name of the field with a row's member, such as `each..3.enterpriseId`, and captures `each..3`. */
const memberField = /^(each\.\.\d+)\.enterpriseId$/;

/** The rows of a form, by the members' ids. Their fields begin with `each..<number>`; see `splitIntoRequests`. */
export function readTypedRows(form: FormData | undefined): ReadonlyMap<string, TypedRow> {
  const rows = new Map<string, TypedRow>();
  if (!form) return rows;
  for (const [name, memberId] of form) {
    const rowPrefix = memberField.exec(name)?.[1];
    if (rowPrefix) rows.set(memberId as string, readTypedRow(form, rowPrefix));
  }
  return rows;
}

function readTypedRow(form: FormData, rowPrefix: string): TypedRow {
  const readField = (field: string) => (form.get(`${rowPrefix}.${field}`) as string | null)?.trim() ?? '';
  const price = readField('maximumLandedUnitPrice.amount');
  const isAsAsked = readField('asAsked') !== '';
  return { quantity: readField('quantity.value'), ...(price && { price }), isAsAsked };
}

/** The rows that were refused. Those that were saved are left out, so that nobody saves them again. */
export function keepRefusedRows(
  rows: ReadonlyMap<string, TypedRow>,
  members: readonly Participant[],
  reasons: readonly Refusal[],
) {
  // A refusal's `about` is the name of the member whose row was refused.
  const refusedNames = new Set(reasons.map((reason) => reason.about));
  const names = new Map(members.map(({ enterprise }) => [enterprise?.id, enterprise?.name]));
  // A refusal that names no member is about the whole form, so all rows stay.
  const isWholeFormRefused = reasons.some(({ about }) => about === undefined);
  if (isWholeFormRefused) return new Map(rows);
  return new Map([...rows].filter(([id]) => refusedNames.has(names.get(id) ?? undefined)));
}

/**
 * Turns the typed rows into answers. If a row has both a typed quantity and the tick "as asked", the typed quantity is
 * used. An empty row is no answer.
 */
export function readAnswers(visit: Visit, purchase: StaffPurchase, rows: ReadonlyMap<string, TypedRow>): PaperAnswers {
  const problemsByMember = new Map<string, string>();
  const answers: PaperAnswer[] = [];
  for (const member of purchase.participants) {
    const id = member.enterprise?.id ?? '';
    const row = rows.get(id);
    const answer = row && readAnswer(visit, purchase, member, row);
    if (!answer) continue;
    if ('code' in answer) problemsByMember.set(id, visit.t.refusal(answer));
    else answers.push(answer);
  }
  return { answers, unclear: problemsByMember };
}

/** Returns the answer in one row, or why a figure in it is `Unclear`, or undefined if the row is empty. */
function readAnswer(
  { format }: Visit,
  { item, currency, phase }: StaffPurchase,
  member: Participant,
  { quantity, isAsAsked, price }: TypedRow,
): PaperAnswer | Unclear | undefined {
  const requestedValue = isAsAsked ? member.demand?.quantity.value : undefined;
  const value = quantity ? format.read(quantity, { unit: item.unit }) : requestedValue;
  if (value === undefined) return undefined;
  const isQuantityUnclear = typeof value === 'object';
  if (isQuantityUnclear) return value;
  if (Number(value) === 0) return { member, mutation: mutationForNo(member, phase) };
  const amount = price ? format.read(price, { currency, isPrice: true }) : undefined;
  const isPriceUnclear = typeof amount === 'object';
  if (isPriceUnclear) return amount;
  return {
    member,
    mutation: mutationForYes(phase),
    quantity: { value, unit: item.unit },
    ...(amount !== undefined && { price: { amount, currency } }),
  };
}

/** The mutation for a "yes": a request while the purchase is open, and later a binding order. */
export const mutationForYes = (phase: StaffPurchase['phase']) =>
  phase === 'OPEN' ? 'registerDemand' : 'makeCommitment';

/** The mutation for a "no": a withdrawal if the member has asked for goods or ordered them, and else a decline. */
function mutationForNo({ demand, commitment }: Participant, phase: StaffPurchase['phase']): Mutation {
  const takesPart = phase === 'OPEN' ? demand !== null : commitment?.status === 'BINDING';
  return takesPart ? 'withdrawFromPurchase' : 'declineInvitation';
}
