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
import { withSealPlaces } from '../documents';
import { mostSteps } from './observed';
import { observeApprovals, observeRules } from './observe/controls';
import { observeChanges, observePayment, observeRelief } from './observe/money';
import { observePapers } from './observe/papers';
import { observePurchase, observeRound } from './observe/purchases';
import { tables, type Tables } from './tables';

/**
 * The read model of findings. It keeps what the rules need. The rules themselves run when somebody asks, since a reader
 * may see only a part of the log.
 */
export const findings = defineProjection({
  name: 'findings',
  foldVersion: 2,
  categories: actingCategories,
  aggregates: [association, bulkPurchase],
  tables,
  fold(event: Recorded, tables, states: StreamStates) {
    const { category } = parseStreamId(event.stream);
    if (category === 'association') observeRules(event, tables, states as StreamStates<AssociationState>);
    if (category === 'bulkPurchase') observePurchase(event as never, tables, states as StreamStates<BulkPurchaseState>);
    if (category === 'orderRound' || category === 'priceList') observeRound(event as never, tables);
    if (category === 'account') observePayment(event as never, tables);
    if (category === 'finding') addNote(event as Recorded<FindingEvent>, tables);
    observeChanges(event as never, tables);
    observeRelief(event as never, tables);
    observePapers(event, tables);
    observeApprovals(event, tables);
  },
});

function addNote(event: Recorded<FindingEvent>, { notes }: Tables): void {
  const { findingId, personId: writtenById, note: text } = withSealPlaces(event.data, event);
  const all = [...(notes.get(findingId)?.notes ?? []), { writtenById, writtenAt: event.recordedAt, text }];
  notes.put(findingId, { findingId, notes: all.slice(-mostSteps), sequence: event.sequence });
}
