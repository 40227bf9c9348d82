// Refuses an invoice or a machine's use that a record and another action would both count. No single stream knows
// both, so the server checks the read models, at the entry and again at the approval.
// A "record" is a joint action that was entered after it happened. A "trade" is a record, an order, an invoice or the
// like in the read model `trades`. Its `reference` is the invoice's number, and `since` is its place in the log.
import { once } from 'es-toolkit';
import { deriveRecordId, recordRefusal, refusal, splitTitle, type RecordInput } from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { ifSet, later, type JsonObject, type Refusal } from '@jointly/kernel';
import { directory, orderRounds, sharedAssets, trades, type Trade, type TradeTerms } from '@jointly/read-models';
import type { MutationContext, MutationHandler, SendCommand } from '../../../core/commands/handler';
import { defineQuery, type QueryDefinition, type WaitsFor } from '../../../core/queries/query';
import { loadRound } from '../../order-round/reading';
import { recordedUseRefusal, repeatedUseRefusal } from './machine-uses';
import { loadPartyNames } from './parties';
import { loadPurchase } from '../../../core/queries/states';

type InvoiceTerms = Omit<TradeTerms, 'minor' | 'happenedAt'>;

async function keepSameParty<Found extends InvoiceTerms>(
  sameNumber: Found[],
  invoice: InvoiceTerms,
  models: ReadModels,
) {
  if (sameNumber.length === 0) return [];
  const { keyOf } = await loadPartyNames(models);
  const party = keyOf(invoice);
  const isSale = invoice.kind === 'SALE';
  return sameNumber.filter((trade) => party && keyOf(trade) === party && (trade.kind === 'SALE') === isSale);
}

const listSameInvoices = async (invoice: InvoiceTerms, models: ReadModels) =>
  keepSameParty(await models.trades.withNumber(invoice.reference), invoice, models);

/**
 * Whether the record would bill an invoice that is in the opening balances already. A record that was billed before
 * these balances were entered can still be corrected.
 */
async function billsOpeningInvoice(record: RecordInput, models: ReadModels): Promise<boolean> {
  if (record.settlement !== 'BILLED') return false;
  const listed = await keepSameParty(await models.trades.openingInvoicesWithNumber(record.reference), record, models);
  const isOwnBill = ({ actionId, status, settlement }: Trade) =>
    actionId === record.corrects && status === 'COUNTED' && settlement === 'BILLED';
  return listed.length > 0 && !(await listSameInvoices(record, models)).some(isOwnBill);
}

/** The read models that `repeatedRecordRefusal` and `findSimilarIds` read. */
export const modelsOfRepeats = [trades, directory, sharedAssets];

/**
 * Returns the test whether another action's trade has priority over the record: it counts already, or was entered
 * earlier. So of two equal records that wait, only the first can be approved.
 * @param ownEntry the record's own waiting trade, if the record is being approved
 */
function comesBefore(record: RecordInput, ownEntry?: Trade) {
  const getId = once(() => record.corrects ?? deriveRecordId(record));
  return ({ actionId, status, since }: Trade) =>
    actionId !== getId() && (status === 'COUNTED' || since < (ownEntry?.since ?? Infinity));
}

/** Refuses a record whose invoice or use of a machine counts already. The input must have whole days. */
export async function repeatedRecordRefusal(record: RecordInput, models: ReadModels, isEarlier = comesBefore(record)) {
  const isInvoiceUsed = (await listSameInvoices(record, models)).some(isEarlier);
  return isInvoiceUsed || (await billsOpeningInvoice(record, models))
    ? refusal('INVOICE_RECORDED', { field: 'reference' })
    : repeatedUseRefusal(record, isEarlier, models);
}

/**
 * Like `repeatedRecordRefusal`, but also refuses the same record under another id. Ids are derived from the content at
 * the first entry. So the same action gets another id after a correction, or after its supplier was registered.
 */
async function countedRecordRefusal(record: RecordInput, models: ReadModels, isApproval: boolean) {
  const { kind, happenedAt, corrects } = record;
  const ownEntry = isApproval ? await models.trades.waiting(corrects ?? deriveRecordId(record)) : undefined;
  const isEarlier = comesBefore(record, ownEntry);
  // The expenses that members split all have the same stored title, so that title identifies nothing.
  if (corrects && record.title === splitTitle) return repeatedRecordRefusal(record, models, isEarlier);
  const { identify } = await loadPartyNames(models);
  const identity = identify(record);
  const sameDay = await models.trades.within({ from: happenedAt, until: later(happenedAt, 1) }, { kind });
  const isEntered = sameDay.filter(isEarlier).some((trade) => identify({ title: '', ...trade }) === identity);
  return isEntered ? recordRefusal('ALREADY_RECORDED') : repeatedRecordRefusal(record, models, isEarlier);
}

type Invoice = { readonly number: string; readonly supplierId?: string; readonly roundId?: string };

/** A record that still waits does not hold up an invoice. Its approval is refused instead. */
async function recordedInvoiceRefusal({ number: reference, supplierId: sender, roundId }: Invoice, models: ReadModels) {
  const supplierId = sender ?? (roundId && (await loadRound(roundId, models)).round.supplierId);
  const invoices = await listSameInvoices({ kind: 'PURCHASE', reference, ...ifSet({ supplierId }) }, models);
  // Only records have `rows`.
  return invoices.some(({ rows, status }) => rows && status === 'COUNTED') ? refusal('INVOICE_RECORDED') : undefined;
}

/** Checks an invoice that comes with a delivery. The purchase's `confirmation` is its order to the supplier. */
async function enclosedInvoiceRefusal(input: { purchaseId: string; invoice?: Invoice }, models: ReadModels) {
  const purchase = await loadPurchase(input.purchaseId, models);
  if (!input.invoice || purchase.status === 'ABSENT' || !purchase.confirmation) return undefined;
  const found = await recordedInvoiceRefusal(
    { ...input.invoice, supplierId: purchase.confirmation.supplierId },
    models,
  );
  return found && { ...found, field: 'invoice.number' };
}

type Check = QueryDefinition<{ readonly input: JsonObject; readonly isApproval: boolean }, Refusal | undefined>;

const defineCheck = (
  waitsFor: WaitsFor,
  check: (input: never, models: ReadModels, isApproval: boolean) => Promise<Refusal | undefined>,
): Check =>
  defineQuery({
    waitsFor,
    latest: true,
    answer: (_viewer, { input, isApproval }, models) => check(input as never, models, isApproval),
  });

const checksByCommand: Readonly<Record<string, Check>> = {
  RecordJointAction: defineCheck(modelsOfRepeats, countedRecordRefusal),
  RecordInvoice: defineCheck([trades, directory], recordedInvoiceRefusal),
  InspectDelivery: defineCheck([trades, directory], enclosedInvoiceRefusal),
  RecordRoundInvoice: defineCheck([trades, directory, orderRounds], recordedInvoiceRefusal),
  RecordPastUse: defineCheck(modelsOfRepeats, recordedUseRefusal),
};

/** Sends a command or its approval, unless it would count something twice. @throws MalformedCommand */
export async function sendUnlessCounted(work: MutationContext, ...request: Parameters<SendCommand>): Promise<Outcome> {
  const [{ type }, data] = request;
  const check = checksByCommand[type.replace(/^Approve/, '')];
  if (!check) return work.send(...request);
  // The command's own refusal comes first, and a request that is sent again gets its first answer.
  const dryRun = work.rehearsed().send(...request);
  const isNew = await dryRun.then(({ repeated }) => !repeated).catch(() => false);
  // An approval has the input of the approved command in `said`.
  const input = (data['said'] ?? data) as JsonObject;
  const repeatRefusal = isNew && (await work.ask(check, { input, isApproval: 'said' in data }));
  if (repeatRefusal) throw new MalformedCommand([repeatRefusal]);
  return work.send(...request);
}

export const unlessCounted =
  (command: { readonly type: string }): MutationHandler =>
  (work, data) =>
    sendUnlessCounted(work, command, data);
