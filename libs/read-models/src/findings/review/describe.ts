// Turns an event of any type into an entry for the review of the money, which lists what people entered and marks what
// deserves a look. An entry's "paper" is its evidence, such as the photo of a receipt.
import {
  absoluteAmount,
  categoryOfAccount,
  isMoneyAccount,
  type AccountEvent,
  type Proposal,
  type RoundData,
} from '@jointly/domain';
import {
  daysAfter,
  localDay,
  orThrow,
  type DataOfType,
  type Instant,
  type Money,
  type SealedField,
} from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { readTimeZone } from '../observe/periods';
import { withSealPlaces } from '../../documents';
import { addUp } from '../rules/rule';
import type { Tables } from '../tables';
import { toRecordEntryId, type Entry } from './documents';
import type { ReviewMark } from './mark-documents';
import { readMarkFacts } from './mark-facts';

/**
 * An entry is marked as backdated if its date is more than so many days before it was entered. Shorter delays are
 * normal: a bank's list comes once a month, and a year is closed some weeks after its end.
 */
const backdatedAfterDays = 60;

type Lines = readonly (Partial<Record<'name' | 'kind', string>> & { readonly amount: Money })[];

type Item = DataOfType<AccountEvent, 'ItemEntered'>;

/**
 * Classifies an item on an account. `against` and `to` name accounts of the double entry. `comparedAs` says how the
 * item's paper is compared with those of other entries.
 */
function classifyItem({ kind, amount, undoes, replaces, against = '', to = against }: Item): Partial<Entry> {
  if (undoes) return { kind: 'REVERSAL' };
  if (kind === 'WRITE_OFF') return { kind };
  const category = categoryOfAccount(to);
  // An obligation costs the book money if its amount is zero or less. A payment or a transfer does if it is positive.
  const goesOut = kind === 'OBLIGATION' ? amount.minor <= 0 : amount.minor > 0;
  const leavesTheBooks = isMoneyAccount(against) && (to === 'loss' || to === 'reserve');
  if (goesOut && (category === 'SHORTFALL' || leavesTheBooks)) return { kind: 'SHORTFALL' };
  if (goesOut && category) return { kind: 'EXPENSE', comparedAs: 'BILL' };
  return { kind: replaces ? 'REVERSAL' : 'OTHER', comparedAs: 'PAYMENT' };
}

/**
 * Classifies a supplier's invoice by whether it has "free lines", which are charges beside the ordered goods. A round's
 * invoice has them in `freeLines`. A purchase's invoice has them among its `lines`.
 */
function classifyInvoice({ lines, freeLines }: Partial<Record<string, Lines>>): Partial<Entry> {
  const extraCharges =
    freeLines ?? orThrow(lines, 'the lines of an invoice').filter(({ kind }) => kind === 'FEE' || kind === 'OTHER');
  if (extraCharges.length === 0) return { comparedAs: 'BILL' };
  // A discount must not hide a charge.
  const amount = addUp(extraCharges.map((line) => absoluteAmount(line.amount)));
  return {
    kind: 'FREE_LINES',
    comparedAs: 'BILL',
    amount,
    purpose: extraCharges.flatMap(({ name }) => name ?? []).join(', '),
  };
}

/**
 * Classifies the acceptance of an unusual price or quantity in an order round. The entry has the event's id, so a
 * figure that two officers accept is listed once for each of them.
 */
function classifyFigure({ eventId, data }: Recorded): Partial<Entry> {
  const { kind, name, quantity, unit, ownFirmIds } = data as RoundData<'RoundFigureAccepted'>;
  return {
    id: eventId,
    kind: kind === 'PRICE' ? 'OWN_PRICE' : 'MORE_TAKEN',
    purpose: `${name}, ${quantity} ${unit}`,
    partyId: ownFirmIds[0],
  };
}

/** A record's paper is compared like a bill. A correction with the same paper is no new use of it. */
function classifyRecord(event: Recorded, { entries }: Tables): Partial<Entry> | undefined {
  const { recordId, kind, settlement, receipt, evidence = receipt } = event.data;
  if (!evidence || kind === 'SALE') return undefined;
  const id = toRecordEntryId(recordId as string);
  const paper = withSealPlaces(evidence as { uri: SealedField; sha256: string }, event);
  const earlier = entries.get(id);
  // A record has one entry. With the same paper, that entry keeps its fields. `replaced` lists its former papers.
  const keptFields = earlier?.paper?.sha256 === paper.sha256 && earlier;
  const uses = earlier ? [...(earlier.replaced ?? []), { sequence: earlier.sequence, paper: earlier.paper }] : [];
  const replaced = uses.filter((use) => use.paper?.sha256 !== paper.sha256);
  const isOutside = settlement === 'OUTSIDE';
  return { id, paper, comparedAs: 'BILL', reference: undefined, ...keptFields, replaced, isOutside };
}

const costEventTypes = /Cost(Recorded|Stated)$/;
const reversalEventTypes = /(Invoice|Cost)Voided$|BatchReversalProposed/;

/** Returns the entry's kind and the fields that depend on it, or undefined if the review ignores the event. */
function classify(event: Recorded, proposal: Proposal | undefined): Partial<Entry> | undefined {
  const { type, data } = event;
  if (type === 'RoundFigureAccepted') return classifyFigure(event);
  if (type === 'ItemEntered') return classifyItem(data as Item);
  if (type.endsWith('InvoiceRecorded')) return classifyInvoice(data as never);
  if (costEventTypes.test(type)) return { kind: 'EXPENSE', comparedAs: 'BILL' };
  if (reversalEventTypes.test(type)) return { kind: 'REVERSAL' };
  if (proposal?.kind === 'CREDITS') return { kind: 'CREDIT' };
  const isReductionByDispute = data['byDispute'] && (data as Item).amount.minor < 0;
  if (isReductionByDispute) return { kind: 'CREDIT' };
  if (type === 'SupplyTermsProposed') return { kind: 'PURCHASE', amount: undefined };
  if (type === 'AwardProposed' || type === 'RoundOrderPlaced') return { kind: 'PURCHASE' };
  // Any other proposal becomes an entry of the default kind.
  return proposal ? {} : undefined;
}

/**
 * Returns the review's entry for an event, or undefined if the review ignores the event.
 * @param proposal the proposal that the event opens, if it opens one
 */
export function describeEntry(event: Recorded, proposal: Proposal | undefined, tables: Tables): Entry | undefined {
  const classification =
    event.type === 'JointActionRecorded' ? classifyRecord(event, tables) : classify(event, proposal);
  if (!classification) return undefined;
  // Events have different names for the same thing. `readFirst` reads the first of these fields that has a value.
  const readFirst = <Value = string>(...fields: string[]) => {
    const firstValue = fields.map((field) => event.data[field]).find(Boolean);
    return withSealPlaces(firstValue, event) as Value | undefined;
  };
  const ownId = readFirst('invoiceId', 'costId', 'itemId', 'roundId');
  const isVoiding = event.type.endsWith('Voided');
  const namedDate = isVoiding ? undefined : readFirst<Instant>('datedAt', 'paidAt', 'invoicedAt', 'incurredAt');
  const datedAt = namedDate ?? event.recordedAt;
  const entry: Entry = {
    sequence: event.sequence,
    at: event.recordedAt,
    id: orThrow(classification.id ?? proposal?.id ?? ownId, 'the id of an entry'),
    kind: 'OTHER',
    by: proposal?.proposedById ?? event.metadata.actor,
    isWaiting: proposal !== undefined,
    amount: readFirst<Money>('amount', 'total', 'cost') ?? proposal?.amount,
    datedAt,
    day: localDay(datedAt, readTimeZone(tables)),
    partyId: readFirst('supplierId', 'partyId'),
    purpose: readFirst('reason', 'title', 'what', 'line'),
    // A correction keeps the paper of the wrong entry.
    paper: readFirst<Entry['paper']>('evidence') ?? tables.entries.get(`${readFirst('replaces', 'costId')}`)?.paper,
    reference: readFirst('reference', 'number'),
    undoes: readFirst('undoes'),
    priceListId: readFirst('priceListId'),
    wholeId: event.type === 'RoundInvoiceRecorded' ? event.metadata.correlationId : undefined,
    marks: [],
    ...readMarkFacts(event),
    ...classification,
  };
  // A voiding is an entry of its own, which undoes the invoice or the cost that the event names.
  if (isVoiding) return { ...entry, id: event.eventId, undoes: ownId };
  // The day of the trade is not the sender's choice, so it gives no mark.
  const tradedAt = namedDate ? undefined : readFirst<Instant>('tradedAt');
  return { ...entry, datedAt: tradedAt ?? datedAt, marks: listFirstMarks(entry, event, proposal) };
}

/** Lists the marks that follow from the entry alone, without comparing it with others. */
function listFirstMarks(entry: Entry, { data }: Recorded, proposal: Proposal | undefined): ReviewMark[] {
  const marks: ReviewMark[] = [];
  // The cost of a joint run can't be entered with a paper. A weighing sheet stands for the costs approved with it.
  const takesNoPaper = data['runId'] ?? (data['saleId'] && data['isApproved']);
  const needsPaper = (entry.kind === 'EXPENSE' || entry.kind === 'SHORTFALL') && !takesNoPaper;
  if (needsPaper && !entry.paper) marks.push('NO_PAPER');

  const isBackdated = daysAfter(entry.datedAt, backdatedAfterDays) < entry.at;
  const mayBeOld = proposal?.kind === 'OPENING_LIST' || proposal?.kind === 'PAYMENT_EVIDENCE';
  if (isBackdated && !mayBeOld) marks.push('BACKDATED');

  if ('aboveLimit' in data) marks.push('ABOVE_LIMIT');
  // An OWN_PRICE is a price that is not on the approved list. It has a party if the officer's enterprise took goods.
  const isForOfficersEnterprise = entry.kind === 'OWN_PRICE' && entry.partyId !== undefined;
  if (isForOfficersEnterprise) marks.push('OWN_FIRM');
  return marks;
}
