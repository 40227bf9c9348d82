import {
  accountStream,
  associationStream,
  bulkPurchaseStream,
  clusterStream,
  defaultRules,
  enterpriseStream,
  type AccountEvent,
  type BulkPurchaseEvent,
} from '@jointly/domain';
import {
  associationId,
  instant,
  later,
  days,
  type DomainEvent,
  type EnterpriseId,
  type Instant,
  type PersonId,
  type SealedField,
  type StreamId,
} from '@jointly/kernel';

export const association = associationId('reop');
export const coordinator = 'person_5b0e8c7a6c9d4f1e8a2b3c4d5e6f7081' as PersonId;
/** Judges what the first one did. */
export const second = 'person_0c1f9d8b7d0e5a2f9b3c4d5e6f708192' as PersonId;
const sealed: SealedField = {
  v: 1,
  keyId: 'k'.repeat(43),
  fieldKeyId: 'k'.repeat(43),
  path: '/field',
  schemaVersion: 1,
  nonce: 'AAECAwQFBgcICQoL',
  ciphertext: 'c2VhbGVkIG5hbWUgb2YgYSBwZXJzb24gd2l0aCBpdHMgdGFn',
};
const evidence = { uri: sealed, sha256: 'a'.repeat(64) };
const consent = { how: 'RECORDED_ON_BEHALF', evidence } as const;
const etb = (minor: number) => ({ minor, currency: 'ETB' });
const price = (amount: string) => ({ amount, currency: 'ETB' });
const kg = (value: number) => ({ value: String(value), unit: 'kg' });
const each = 100;

const invoiceIdOf = (purchaseId: string): string => `invoice_${purchaseId}`;

export type HistoryEntry = readonly [stream: StreamId, event: DomainEvent, at?: Instant];

/**
 * An association whose members settle one purchase after another: every member in every one.
 * @param apart the milliseconds between two purchases
 */
export function* settledPurchases(memberCount: number, purchases: number, apart = days(1)): Generator<HistoryEntry> {
  const members = Array.from({ length: memberCount }, (_, i) => `enterprise_${i}` as EnterpriseId);
  yield* parties(members);
  for (let n = 0; n < purchases; n++) {
    const at = later(start, n * apart);
    for (const [stream, event] of settledPurchase(`purchase_${n}`, members, at)) yield [stream, event, at];
  }
}

export const start = instant('2026-03-01T08:00:00Z');

function* parties(members: readonly EnterpriseId[]): Generator<HistoryEntry> {
  const rules = { ...defaultRules('ETB'), version: 1 };
  const books = { currency: 'ETB', currencyDigits: 2, timeZone: 'Africa/Addis_Ababa' };
  const founding = { name: 'REOP plc', ...books, rules };
  yield [associationStream(association), { type: 'AssociationFounded', data: founding }];
  const cluster = { clusterId: 'oil', name: 'Oil', sector: 'Oil', territory: 'Addis Ababa', stage: 'PERFORMING' };
  yield [clusterStream(association, 'oil'), { type: 'ClusterCreated', data: cluster }];
  for (const enterpriseId of members) {
    const stream = enterpriseStream(association, enterpriseId);
    const record = { enterpriseId, name: { ...sealed }, kind: 'FIRM', size: 'MICRO', clusterId: 'oil', sector: 'Oil' };
    yield [stream, { type: 'EnterpriseRegistered', data: record }];
    yield [stream, { type: 'MemberAdmitted', data: { enterpriseId } }];
  }
}

function* settledPurchase(id: string, members: readonly EnterpriseId[], at: Instant): Generator<HistoryEntry> {
  const stream = bulkPurchaseStream(association, id);
  for (const event of pooled(id, members, at)) yield [stream, event];
  for (const event of awarded(id, members, at)) yield [stream, event];
  for (const event of committed(id, members)) yield [stream, event];
  for (const event of delivered(id, members, at)) yield [stream, event];
  for (const enterpriseId of members) {
    yield [stream, allocated(id, enterpriseId, members.length, at)];
    const account = accountStream(association, enterpriseId);
    for (const event of paid(id, enterpriseId, at)) yield [account, event];
    const itemId = `charge_${id}_${enterpriseId}`;
    yield [stream, { type: 'SettlementRecorded', data: { purchaseId: id, itemId, enterpriseId, settled: true } }];
  }
  yield [stream, { type: 'BulkPurchaseClosed', data: { purchaseId: id } }];
}

function* pooled(purchaseId: string, members: readonly EnterpriseId[], at: Instant): Generator<BulkPurchaseEvent> {
  const pool = { quantity: kg(each * members.length), members: members.length };
  const method = 'PROPORTIONAL' as const;
  const terms = {
    minimumQuantity: kg(each),
    minimumMembers: 2,
    demandClosesAt: later(at, days(7)),
    commitmentsCloseAt: later(at, days(14)),
    deliveryTolerance: '0.05',
    confirmationDays: 14,
    shortageRule: 'PRO_RATA' as const,
    surplusRule: 'TO_ASSOCIATION' as const,
    allocation: { GOODS: method, FREIGHT: method, DUTY: method, INSURANCE: method, FEE: method, OTHER: method },
    buyerOfRecord: 'ASSOCIATION_AS_AGENT' as const,
  };
  const item = { name: 'Niger seed', unit: 'kg', unitDecimals: 3 };
  const opening = {
    clusterId: 'oil',
    title: 'Niger seed',
    item,
    currency: 'ETB',
    terms,
    termsVersion: 1,
    disclosure: 'BANDED' as const,
  };
  yield { type: 'BulkPurchaseOpened', data: { purchaseId, ...opening } };
  for (const enterpriseId of members) yield { type: 'EnterpriseInvited', data: { purchaseId, enterpriseId } };
  for (const enterpriseId of members)
    yield {
      type: 'DemandRegistered',
      data: { purchaseId, enterpriseId, quantity: kg(each), termsVersion: 1, consent },
    };
  yield { type: 'DemandClosed', data: { purchaseId, by: 'COORDINATOR', ...pool } };
}

function* awarded(purchaseId: string, members: readonly EnterpriseId[], at: Instant): Generator<BulkPurchaseEvent> {
  const baselineId = 'baseline';
  const basis = 'STANDALONE' as const;
  const offerId = 'offer';
  const supplierId = 'supplier';
  const schedule = [{ from: '0', unitPrice: price('50') }];
  yield {
    type: 'BaselineDeclared',
    data: { purchaseId, baselineId, basis, schedule, source: 'Merkato', quotedAt: at, evidence },
  };
  yield { type: 'BaselineVerified', data: { purchaseId, baselineId, basis } };
  const offer = { purchaseId, offerId, supplierId };
  const tiers = [{ from: '100', unitPrice: price('40') }];
  yield {
    type: 'OfferRecorded',
    data: { ...offer, tiers, charges: [], expiresAt: later(at, days(60)), evidence, termsVersion: 1 },
  };
  const limits = { estimatedValue: etb(each * members.length * 4000), approvalsNeeded: 1 };
  yield { type: 'AwardProposed', data: { ...offer, reason: sealed, ...limits } };
  yield { type: 'AwardApproved', data: { purchaseId, offerId, approvalsOutstanding: 0 } };
}

function* committed(purchaseId: string, members: readonly EnterpriseId[]): Generator<BulkPurchaseEvent> {
  const alone = { unitPrice: price('50'), atDemand: price('50') };
  const agreed = { termsVersion: 1, consent, baselines: [{ baselineId: 'baseline', ...alone }] };
  const estimatedCost = etb(each * 4000);
  for (const enterpriseId of members)
    yield {
      type: 'CommitmentMade',
      data: {
        purchaseId,
        enterpriseId,
        quantity: kg(each),
        maximumLandedUnitPrice: price('45'),
        ...agreed,
        estimatedCost,
      },
    };
  yield { type: 'CommitmentsClosed', data: { purchaseId, thresholdMet: true } };
  const shares = members.map((enterpriseId) => ({ enterpriseId, quantity: kg(each), cost: estimatedCost }));
  const pool = { quantity: kg(each * members.length), members: members.length };
  const total = { unitPrice: price('40'), landedCost: etb(each * 4000 * members.length) };
  const counts = { released: 0, parts: Math.ceil(members.length / 375) };
  yield {
    type: 'PurchaseConfirmed',
    data: { purchaseId, offerId: 'offer', supplierId: 'supplier', ...pool, ...total, ...counts },
  };
  for (const share of shares) yield { type: 'MemberShareConfirmed', data: { purchaseId, ...share } };
}

function* delivered(purchaseId: string, members: readonly EnterpriseId[], at: Instant): Generator<BulkPurchaseEvent> {
  const quantity = kg(each * members.length);
  const delivery = { purchaseId, deliveryId: 'delivery', supplierId: 'supplier' };
  yield { type: 'DeliveryRecorded', data: { ...delivery, quantity } };
  const inspected = { accepted: quantity, rejected: kg(0) };
  yield { type: 'DeliveryInspected', data: { ...delivery, ...inspected } };
  const shares = members.map((enterpriseId) => ({ enterpriseId, quantity: kg(each) }));
  const counts = { surplus: kg(0), members: members.length, parts: Math.ceil(members.length / 375) };
  yield { type: 'DeliveryCompleted', data: { purchaseId, by: 'LAST_INSPECTION', accepted: quantity, ...counts } };
  for (const share of shares) yield { type: 'MemberDeliveryShared', data: { purchaseId, ...share } };
  const total = etb(each * 4000 * members.length);
  const lines = [{ lineId: 'line', kind: 'GOODS' as const, amount: total }];
  const invoice = { invoiceId: invoiceIdOf(purchaseId), supplierId: 'supplier', number: 'A-17', lines, total };
  yield { type: 'InvoiceRecorded', data: { purchaseId, ...invoice, dueAt: later(at, days(45)), evidence } };
  const allocation = {
    allocationId: 'allocation',
    invoiceIds: [invoiceIdOf(purchaseId)],
    total,
    members: members.length,
  };
  const charged = { borneByAssociation: etb(0), dueAt: later(at, days(45)), parts: Math.ceil(members.length / 300) };
  yield { type: 'CostsAllocated', data: { purchaseId, ...allocation, ...charged } };
}

function allocated(purchaseId: string, enterpriseId: EnterpriseId, members: number, at: Instant): BulkPurchaseEvent {
  const amount = etb(each * 4000);
  const line = { invoiceId: invoiceIdOf(purchaseId), lineId: 'line', kind: 'GOODS', method: 'UNIFORM_PRICE' } as const;
  const shared = { driver: 'ACCEPTED_QUANTITY', weight: String(each), totalWeight: String(each * members) } as const;
  return {
    type: 'MemberCostAllocated',
    data: {
      purchaseId,
      allocationId: 'allocation',
      enterpriseId,
      chargeId: `charge_${purchaseId}_${enterpriseId}`,
      acceptedQuantity: kg(each),
      lines: [{ ...line, ...shared, lineAmount: etb(each * 4000 * members), amount }],
      relief: etb(0),
      amount,
      dueAt: later(at, days(45)),
    },
  };
}

function* paid(purchaseId: string, enterpriseId: EnterpriseId, at: Instant): Generator<AccountEvent> {
  const minor = each * 4000;
  const party = { kind: 'MEMBER' as const, id: enterpriseId };
  const action = { kind: 'bulkPurchase', id: purchaseId } as const;
  const [charge, payment] = ['charge', 'payment'].map((what) => `${what}_${purchaseId}_${enterpriseId}`) as [
    string,
    string,
  ];
  const dueAt = later(at, days(45));
  const paidAt = at;
  const lines = (against: string, amount: number) => [
    { account: `party:${enterpriseId}`, minor: amount },
    { account: against, minor: -amount },
  ];
  const owed = { party, itemId: charge, kind: 'OBLIGATION' as const, action, amount: etb(minor), dueAt };
  yield {
    type: 'ItemPosted',
    data: {
      ...owed,
      observed: { graceDays: 30, reference: etb(100000) },
      matches: [],
      standing: [{ itemId: charge, action, open: minor, dueAt }],
      lines: lines(`action:bulkPurchase:${purchaseId}`, minor),
    },
  };
  const made = { party, itemId: payment, kind: 'PAYMENT' as const, amount: etb(-minor), paidAt };
  yield { type: 'ItemEntered', data: { ...made, partyId: enterpriseId, reference: sealed } };
  const standing = [
    { itemId: payment, open: 0 },
    { itemId: charge, action, open: 0, dueAt },
  ];
  const matches = [{ debit: charge, credit: payment, by: payment, minor }];
  yield { type: 'ItemPosted', data: { ...made, matches, standing, lines: lines('bank', -minor) } };
}
