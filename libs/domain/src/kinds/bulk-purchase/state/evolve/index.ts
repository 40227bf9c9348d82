// How each event changes the state of a purchase.
import { Map } from 'immutable';
import type { Command, RecordedEvent } from '@jointly/kernel';
import { withDelegate } from '../../../../authority/delegates';
import { withUnconfirmedCommands } from '../../../../authority/unconfirmed-commands';
import { withChangedPart, noProgress, withToldProgress } from '../../../../parts/progress';
import { forInertEvents } from '../../../../framework/collect';
import { evolveByType, unchanged } from '../../../../framework/fold-table';
import { bulkPurchaseEvents, type BulkPurchaseEvent, type RecordedBulkPurchaseEvent } from '../../events';
import { tenderFolds } from '../../tender/state';
import type { BulkPurchaseState, Purchase } from '../purchase';
import { awardFolds } from './award';
import { commitmentFolds } from './commitment';
import { demandFolds } from './demand';
import { handOutFolds } from './hand-out';
import { settlementFolds } from './settlement';
import { withCorrectedCluster, withCorrectedTitle, withEditedText } from '../../../../parts/title';
import { withKnownPrice, withMovedDates, withTerms } from './terms';
import { requireExisting } from '../../../../framework/existing';

/**
 * Applies an event to a purchase. `applyEvent` makes the change that belongs to the event's type. `withDelegate` notes
 * who acted for a member. `withUnconfirmedCommands` keeps the commands that were recorded from signed papers and wait
 * for a second person, in the field `words`.
 */
export const evolveBulkPurchase = withUnconfirmedCommands(
  (state: BulkPurchaseState, event: RecordedEvent<BulkPurchaseEvent>): Purchase => {
    const purchase = withContinuation(withDelegate(applyEvent(state, event), event), event);
    return eventsThatChangeThePool.has(event.type)
      ? { ...purchase, progress: withChangedPart(purchase.progress, event) }
      : purchase;
  },
);

/** The purchase as it will be once these events of the command are recorded. */
export function withEvents(
  state: BulkPurchaseState,
  events: readonly BulkPurchaseEvent[],
  { actor, now }: Command<unknown>,
) {
  const envelope = { occurredAt: now, recordedAt: now, metadata: { actor } };
  let stateAfter = state;
  for (const event of events)
    stateAfter = evolveBulkPurchase(stateAfter, { ...event, ...envelope } as RecordedEvent<BulkPurchaseEvent>);
  return requireExisting(stateAfter);
}

/**
 * Events by which a member changes its own quantity. Members may see how full the pool is only in coarse steps, and a
 * new step is published only after several members changed theirs. `progress` counts these changes.
 */
const eventsThatChangeThePool = new Set<BulkPurchaseEvent['type']>([
  'DemandRegistered',
  'DemandRevised',
  'DemandWithdrawn',
  'CommitmentMade',
  'CommitmentWithdrawn',
  'PurchasePartLapsed',
]);

/** Events after which `settlementProcess` sends `ContinuePurchase`, the command for the next automatic step. */
const continuingEvents = new Set<BulkPurchaseEvent['type']>([
  'InvoiceRecorded',
  'InvoiceApproved',
  'InvoiceVoided',
  'PurchaseConfirmed',
  'DeliveryCompleted',
  'HandOutApproved',
  'HandOutRejected',
  'CostsAllocated',
]);

/**
 * Notes the time of the last continuing event (`movedAt`), and the invoices that were recorded since and await approval
 * (`newerInvoices`). `ContinuePurchase` needs both, so that it decides the same if it is sent again later.
 */
function withContinuation(purchase: Purchase, { type, data, recordedAt }: RecordedEvent<BulkPurchaseEvent>): Purchase {
  if (type === 'InvoiceRecorded' && data.awaitsApproval)
    return { ...purchase, newerInvoices: [...purchase.newerInvoices, data.invoiceId] };
  return continuingEvents.has(type) ? { ...purchase, movedAt: recordedAt, newerInvoices: [] } : purchase;
}

/** How each event type changes a purchase. */
const applyEvent = evolveByType<BulkPurchaseState, BulkPurchaseEvent>({
  BulkPurchaseOpened: { creates: createPurchase },
  KnownPriceStated: withKnownPrice,
  TermsChanged: withTerms,
  PurchaseDatesMoved: withMovedDates,
  ClusterCorrected: withCorrectedCluster,
  TitleCorrected: withCorrectedTitle,
  TextEdited: withEditedText,
  PoolProgressTold: withToldProgress,
  ...demandFolds,
  ...tenderFolds,
  ...awardFolds,
  ...commitmentFolds,
  ...settlementFolds,
  ...handOutFolds,
  ...forInertEvents(bulkPurchaseEvents, unchanged),
});

function createPurchase({
  data,
  occurredAt,
  recordedAt,
  eventId,
  metadata,
}: RecordedBulkPurchaseEvent<'BulkPurchaseOpened'>): Purchase {
  return {
    ...data,
    openedAt: occurredAt,
    openedIn: eventId,
    openedBy: metadata.actor,
    answersCountFrom: data.termsVersion,
    movedAt: recordedAt,
    newerInvoices: [],
    status: 'UNDERWAY',
    invitations: Map(),
    demands: Map(),
    delegates: Map(),
    words: Map(),
    progress: noProgress,
    demandClosed: false,
    baselines: Map(),
    offers: Map(),
    conflicts: [],
    commitments: Map(),
    committedQuantity: { value: '0', unit: data.item.unit },
    deliveries: Map(),
    invoices: Map(),
    allocations: Map(),
    memberCosts: Map(),
    fromReserve: 0,
    borne: 0,
    charges: Map(),
    prepayments: Map(),
  };
}
