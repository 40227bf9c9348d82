// Reads the answers that a coordinator typed in from signed papers.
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
  /** What is sent for it. */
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

/** The rows of a form, by the members' ids. `each..` is explained at `splitIntoRequests`. */
export function readTypedRows(form: FormData | undefined): ReadonlyMap<string, TypedRow> {
  const rows = new Map<string, TypedRow>();
  for (const [name, id] of form ?? []) {
    const [, row] = /^(each\.\.\d+)\.enterpriseId$/.exec(name) ?? [];
    if (!row) continue;
    const textOf = (field: string) => (form!.get(`${row}.${field}`) as string | null)?.trim() ?? '';
    const price = textOf('maximumLandedUnitPrice.amount');
    const isAsAsked = textOf('asAsked') !== '';
    rows.set(id as string, { quantity: textOf('quantity.value'), ...(price && { price }), isAsAsked });
  }
  return rows;
}

/** The rows that were refused. Those that were saved are left out, so that nobody saves them again. */
export function refusedRows(
  rows: ReadonlyMap<string, TypedRow>,
  members: readonly Participant[],
  reasons: readonly Refusal[],
) {
  const refusedNames = new Set(reasons.map((reason) => reason.about));
  const names = new Map(members.map(({ enterprise }) => [enterprise?.id, enterprise?.name]));
  // A refusal that names no member is about the whole form, so all rows stay.
  return new Map(
    [...rows].filter(([id]) => refusedNames.has(undefined) || refusedNames.has(names.get(id) ?? undefined)),
  );
}

/**
 * The answers in the typed rows. A typed quantity counts more than the tick for the quantity that the member had asked
 * for. An empty row is no answer.
 */
export function readAnswers(visit: Visit, purchase: StaffPurchase, rows: ReadonlyMap<string, TypedRow>): PaperAnswers {
  const unclear = new Map<string, string>();
  const answers = purchase.participants.flatMap((member): PaperAnswer[] => {
    const { id = '' } = member.enterprise ?? {};
    const row = rows.get(id);
    const answer = row && readAnswer(visit, purchase, member, row);
    if (answer && 'code' in answer) unclear.set(id, visit.t.refusal(answer));
    return answer && 'mutation' in answer ? [answer] : [];
  });
  return { answers, unclear };
}

/** Undefined for an empty row. */
function readAnswer(
  { format }: Visit,
  { item, currency, phase }: StaffPurchase,
  member: Participant,
  { quantity, isAsAsked, price }: TypedRow,
): PaperAnswer | Unclear | undefined {
  const asked = isAsAsked ? member.demand?.quantity.value : undefined;
  const value = quantity ? format.read(quantity, { unit: item.unit }) : asked;
  if (value === undefined || typeof value === 'object') return value;
  if (Number(value) === 0) return { member, mutation: mutationForNo(member, phase) };
  const amount = price ? format.read(price, { currency, isPrice: true }) : undefined;
  if (typeof amount === 'object') return amount;
  return {
    member,
    mutation: mutationForYes(phase),
    quantity: { value, unit: item.unit },
    ...(amount !== undefined && { price: { amount, currency } }),
  };
}

export const mutationForYes = (phase: StaffPurchase['phase']) =>
  phase === 'OPEN' ? 'registerDemand' : 'makeCommitment';

/** The mutation for a "no": a withdrawal if the member has asked for goods or ordered them, and else a decline. */
function mutationForNo({ demand, commitment }: Participant, phase: StaffPurchase['phase']): Mutation {
  const takesPart = phase === 'OPEN' ? demand !== null : commitment?.status === 'BINDING';
  return takesPart ? 'withdrawFromPurchase' : 'declineInvitation';
}
