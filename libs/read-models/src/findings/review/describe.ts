// Reads what the review needs from an event of any type.
import {
  absoluteAmount,
  categoryOfAccount,
  isMoneyAccount,
  type AccountEvent,
  type Proposal,
  type RoundData,
} from '@jointly/domain';
import { daysAfter, type DataOfType, type Instant, type Money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { compact } from 'es-toolkit';
import { withSealPlaces } from '../../documents';
import { toStep } from '../observed';
import { addUp } from '../rules/rule';
import type { Tables } from '../tables';
import type { Entry } from './documents';
import { readMarkFacts } from './mark-facts';

/** A bank's list comes once a month, and a year is closed some weeks after its end. */
const backdatedAfterDays = 60;

type Lines = readonly (Partial<Record<'name' | 'kind', string>> & { readonly amount: Money })[];

type Item = DataOfType<AccountEvent, 'ItemEntered'>;

function classifyItem({ kind, amount, undoes, replaces, against = '', to = against }: Item): Partial<Entry> {
  if (undoes) return { kind: 'REVERSAL' };
  if (kind === 'WRITE_OFF') return { kind };
  const category = categoryOfAccount(to);
  const goesOut = amount.minor > 0 !== (kind === 'OBLIGATION');
  if (goesOut && (category === 'SHORTFALL' || (isMoneyAccount(against) && /^(loss|reserve)$/.test(to))))
    return { kind: 'SHORTFALL' };
  if (goesOut && category) return { kind: 'EXPENSE', comparedAs: 'BILL' };
  return { kind: replaces ? 'REVERSAL' : 'OTHER', comparedAs: 'PAYMENT' };
}

function classifyInvoice({ lines, freeLines }: Partial<Record<string, Lines>>): Partial<Entry> {
  const free = freeLines ?? lines!.filter(({ kind }) => kind === 'FEE' || kind === 'OTHER');
  if (free.length === 0) return { comparedAs: 'BILL' };
  // A discount must not hide a charge.
  const amount = addUp(free.map((line) => absoluteAmount(line.amount)));
  return { kind: 'FREE_LINES', comparedAs: 'BILL', amount, purpose: free.flatMap(({ name }) => name ?? []).join(', ') };
}

/** A figure that two officers have to accept is listed for each of them. */
function classifyFigure({ eventId, data }: Recorded): Partial<Entry> {
  const { kind, name, quantity, unit, ownFirmIds } = data as RoundData<'RoundFigureAccepted'>;
  return {
    id: eventId,
    kind: kind === 'PRICE' ? 'OWN_PRICE' : 'MORE_TAKEN',
    purpose: `${name}, ${quantity} ${unit}`,
    partyId: ownFirmIds[0],
  };
}

/** Undefined if the event is none of those that the review looks for. */
function classify(event: Recorded, opened: Proposal | undefined): Partial<Entry> | undefined {
  const { type, data } = event;
  if (type === 'RoundFigureAccepted') return classifyFigure(event);
  if (type === 'ItemEntered') return classifyItem(data as Item);
  if (type.endsWith('InvoiceRecorded')) return classifyInvoice(data as never);
  if (/Cost(Recorded|Stated)$/.test(type)) return { kind: 'EXPENSE', comparedAs: 'BILL' };
  if (/(Invoice|Cost)Voided$|BatchReversalProposed/.test(type)) return { kind: 'REVERSAL' };
  if (opened?.kind === 'CREDITS' || (data['byDispute'] && (data as Item).amount.minor < 0)) return { kind: 'CREDIT' };
  if (type === 'SupplyTermsProposed') return { kind: 'PURCHASE', amount: undefined };
  return type === 'AwardProposed' || type === 'RoundOrderPlaced' ? { kind: 'PURCHASE' } : opened && {};
}

/** @param opened the proposal that the event opens */
export function describeEntry(event: Recorded, opened: Proposal | undefined, { entries }: Tables): Entry | undefined {
  const classified = classify(event, opened);
  if (!classified) return undefined;
  // The kinds of joint action have different names for the same thing.
  const firstOf = <Value = string>(...fields: string[]) =>
    withSealPlaces(fields.map((field) => event.data[field]).find(Boolean), event) as Value | undefined;
  const ownId = firstOf('invoiceId', 'costId', 'itemId', 'roundId')!;
  // A correction keeps the paper of the wrong entry.
  const entry: Entry = {
    ...toStep(event),
    id: opened?.id ?? ownId,
    kind: 'OTHER',
    by: opened?.proposedById ?? event.metadata.actor,
    isWaiting: opened !== undefined,
    amount: firstOf<Money>('amount', 'total', 'cost') ?? opened?.amount,
    datedAt: firstOf<Instant>('datedAt', 'paidAt', 'invoicedAt', 'incurredAt') ?? event.recordedAt,
    partyId: firstOf('supplierId', 'partyId'),
    purpose: firstOf('reason', 'title', 'what', 'line'),
    paper: firstOf<Entry['paper']>('evidence') ?? entries.get(`${firstOf('replaces', 'costId')}`)?.paper,
    reference: firstOf('reference', 'number'),
    undoes: firstOf('undoes'),
    priceListId: firstOf('priceListId'),
    wholeId: event.type === 'RoundInvoiceRecorded' ? event.metadata.correlationId : undefined,
    marks: [],
    ...readMarkFacts(event),
    ...classified,
  };
  if (event.type.endsWith('Voided')) return { ...entry, id: event.eventId, undoes: ownId, datedAt: entry.at };
  // The cost of a joint run can't be entered with a paper.
  const lacksPaper = !entry.paper && !firstOf('runId') && (entry.kind === 'EXPENSE' || entry.kind === 'SHORTFALL');
  const isBackdated = daysAfter(entry.datedAt, backdatedAfterDays) < entry.at;
  const mayBeOld = opened?.kind === 'OPENING_LIST' || opened?.kind === 'PAYMENT_EVIDENCE';
  const isAboveLimit = 'aboveLimit' in event.data;
  const marks = [
    lacksPaper && 'NO_PAPER',
    isBackdated && !mayBeOld && 'BACKDATED',
    isAboveLimit && 'ABOVE_LIMIT',
    entry.kind === 'OWN_PRICE' && entry.partyId !== undefined && 'OWN_FIRM',
  ] as const;
  return { ...entry, marks: compact(marks) };
}
