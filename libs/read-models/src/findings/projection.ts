import {
  account,
  actingCategories,
  association,
  bulkPurchase,
  type AssociationState,
  type BulkPurchaseState,
  type FindingEvent,
} from '@jointly/domain';
import { kindOfCategory, parseStreamId } from '@jointly/kernel';
import { defineProjection, type Recorded, type StreamStates } from '@jointly/projections';
import { dataWithSealPlaces } from '../documents';
import { hasId } from './documents';
import { followPostings, noteBackground, noteEmpties } from './gains/fold';
import { followRecord } from './gains/records';
import { followTimeToPay } from './gains/time-to-pay';
import { mostSteps, observedKinds, type Observed } from './observed';
import { observeApprovals, observeRules } from './observe/controls';
import { observeMeter } from './observe/meters';
import { observeChanges, observePayment, observeRelief } from './observe/money';
import { observePapers } from './observe/papers';
import { observePurchase, observeRound } from './observe/purchases';
import { observeClosing, observeRecord } from './observe/records';
import { followCorrectedDays, followReversals } from './review/fold';
import { followBills } from './review/mark-fold';
import { allRules, applyRules } from './rules';
import { listObservedIds, tables, type Tables } from './tables';

/**
 * The read model of findings, which are unusual patterns in the log, and of the review of the money. The fold stores
 * "observations": summaries of events, in which rules look for patterns. The rules themselves run when somebody asks,
 * since a reader may see only a part of the log.
 */
export const findings = defineProjection({
  name: 'findings',
  foldVersion: 20,
  categories: actingCategories,
  aggregates: [account, association, bulkPurchase],
  tables,
  fold(event: Recorded, tables, states: StreamStates) {
    const { category } = parseStreamId(event.stream);
    const kind = kindOfCategory(category);
    // The casts are safe: each function gets the events of its category, or checks the event's type itself.
    if (category === 'association') observeRules(event, tables, states as StreamStates<AssociationState>);
    if (kind === 'bulkPurchase') observePurchase(event as never, tables, states as StreamStates<BulkPurchaseState>);
    if (kind === 'orderRound' || category === 'priceList') observeRound(event as never, tables);
    if (kind === 'recordedAction') observeRecord(event as never, tables);
    if (category === 'financialYears') observeClosing(event, tables);
    if (category === 'account') observePayment(event as never, tables);
    if (kind === 'sharedAsset') observeMeter(event as never, tables);
    if (category === 'finding') addNote(event as Recorded<FindingEvent>, tables);
    observeChanges(event as never, tables);
    observeRelief(event as never, tables);
    observePapers(event, tables);
    observeApprovals(event, tables);
    followReversals(event as never, tables);
    followCorrectedDays(event as never, tables);
    followBills(event as never, tables);
    followRecord(event as never, tables);
    noteBackground(event, tables);
    noteEmpties(event as never, tables);
    followPostings(event as never, tables);
    if (category === 'account') followTimeToPay(event as never, states.after as never, tables);
  },
});

/**
 * Stores an officer's note with a copy of its finding, since later events can make the finding disappear. The copy has
 * `isStillFound: false`. Queries use the present finding in its place for as long as the rule finds it.
 */
function addNote(event: Recorded<FindingEvent>, tables: Tables): void {
  const { findingId, personId: writtenById, note: text } = dataWithSealPlaces(event);
  const presentFindings = applyRules(allRules, readObservations(tables));
  const finding = presentFindings.find((candidate) => hasId(candidate, findingId)) ?? tables.notes.get(findingId);
  if (!finding) return;
  const earlierNotes = tables.notes.get(finding.id)?.notes ?? [];
  const notes = [...earlierNotes, { writtenById, writtenAt: event.recordedAt, text }].slice(-mostSteps);
  tables.notes.put(finding.id, { ...finding, notes, isStillFound: false, sequence: event.sequence });
}

/** Reads all observations of the association, by their kind. */
function readObservations(tables: Tables): Observed {
  const byKind = observedKinds.map((kind) => {
    const ids = listObservedIds(tables, kind);
    return [kind, ids?.map((id) => tables.observed.get([kind, id]))];
  });
  return Object.fromEntries(byKind) as Observed;
}
