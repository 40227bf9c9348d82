import {
  actingCategories,
  association,
  bulkPurchase,
  type AssociationState,
  type BulkPurchaseState,
  type FindingEvent,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import { defineProjection, type Recorded, type StreamStates } from '@jointly/projections';
import { dataWithSealPlaces } from '../documents';
import { hasId } from './documents';
import { mostSteps, observedKinds, type Observed } from './observed';
import { observeApprovals, observeRules } from './observe/controls';
import { observeMeter } from './observe/meters';
import { observeChanges, observePayment, observeRelief } from './observe/money';
import { observePapers } from './observe/papers';
import { observePurchase, observeRound } from './observe/purchases';
import { followReversals } from './review/fold';
import { followBills } from './review/mark-fold';
import { allRules, applyRules } from './rules';
import { tables, type Tables } from './tables';

/**
 * The read model of findings and of the review of the money. It keeps what the rules need. The rules themselves run when somebody asks, since a reader
 * may see only a part of the log.
 */
export const findings = defineProjection({
  name: 'findings',
  foldVersion: 9,
  categories: actingCategories,
  aggregates: [association, bulkPurchase],
  tables,
  fold(event: Recorded, tables, states: StreamStates) {
    const { category } = parseStreamId(event.stream);
    if (category === 'association') observeRules(event, tables, states as StreamStates<AssociationState>);
    if (category === 'bulkPurchase') observePurchase(event as never, tables, states as StreamStates<BulkPurchaseState>);
    if (category === 'orderRound' || category === 'priceList') observeRound(event as never, tables);
    if (category === 'account') observePayment(event as never, tables);
    if (category === 'sharedAsset') observeMeter(event as never, tables);
    if (category === 'finding') addNote(event as Recorded<FindingEvent>, tables);
    observeChanges(event as never, tables);
    observeRelief(event as never, tables);
    observePapers(event, tables);
    observeApprovals(event, tables);
    followReversals(event as never, tables);
    followBills(event as never, tables);
  },
});

/** The finding is kept with its note, since later events can make it disappear. */
function addNote(event: Recorded<FindingEvent>, { notes, observed, observedIds }: Tables): void {
  const { findingId, personId: writtenById, note: text } = dataWithSealPlaces(event);
  const byKind = observedKinds.map((kind) => [kind, observedIds.get(kind)?.ids.map((id) => observed.get([kind, id]))]);
  const finding =
    applyRules(allRules, Object.fromEntries(byKind) as Observed).find((one) => hasId(one, findingId)) ??
    notes.get(findingId);
  if (!finding) return;
  const all = [...(notes.get(finding.id)?.notes ?? []), { writtenById, writtenAt: event.recordedAt, text }];
  notes.put(finding.id, { ...finding, notes: all.slice(-mostSteps), isStillFound: false, sequence: event.sequence });
}
