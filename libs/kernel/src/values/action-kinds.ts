// The kinds of joint action, and the names that each one has in streams, ids, events and the API.

interface KindEntry {
  /** Its ids start with this and an underscore. It has no underscore itself. */
  readonly prefix: string;
  /** The field that holds its id in commands and events. */
  readonly idField: string;
  /** Its type in the API. */
  readonly typeName: string;
  /** Its value in the API's enum `JointActionKind`. A record has none, and counts under the kind that it records. */
  readonly enumValue: string | null;
  /** Whether members buy, sell or use something in it. Its totals of one or two members are hidden from competitors. */
  readonly isTrade: boolean;
}

/** Each key is the category of the kind's streams. Keys, prefixes and id fields are stored, so they never change. */
export const actionKindTable = {
  bulkPurchase: {
    prefix: 'purchase',
    idField: 'purchaseId',
    typeName: 'BulkPurchase',
    enumValue: 'BULK_PURCHASE',
    isTrade: true,
  },
  orderRound: { prefix: 'round', idField: 'roundId', typeName: 'OrderRound', enumValue: 'ORDER_ROUND', isTrade: true },
  sharedAsset: {
    prefix: 'asset',
    idField: 'assetId',
    typeName: 'SharedAsset',
    enumValue: 'SHARED_ASSET',
    isTrade: true,
  },
  consortium: {
    prefix: 'consortium',
    idField: 'consortiumId',
    typeName: 'Consortium',
    enumValue: 'CONSORTIUM',
    isTrade: false,
  },
  jointSale: { prefix: 'sale', idField: 'saleId', typeName: 'JointSale', enumValue: 'JOINT_SALE', isTrade: true },
  campaign: { prefix: 'campaign', idField: 'campaignId', typeName: 'Campaign', enumValue: 'CAMPAIGN', isTrade: true },
  recordedAction: {
    prefix: 'recorded',
    idField: 'recordId',
    typeName: 'RecordedAction',
    enumValue: null,
    isTrade: true,
  },
} as const satisfies Record<string, KindEntry>;

export type ActionKind = keyof typeof actionKindTable;

export const actionKinds = Object.keys(actionKindTable) as readonly ActionKind[];

const kindsByPrefix = new Map(actionKinds.map((kind) => [`${actionKindTable[kind].prefix}_`, kind]));

/**
 * The kind of the joint action with this id, or undefined for any other id. Only the start counts:
 * "sale_1_consortium_2" is a sale, and "recorded_sale_1" is a record.
 */
export const kindOfId = (id: string): ActionKind | undefined => kindsByPrefix.get(id.slice(0, id.indexOf('_') + 1));

/** Whether this is the id of a joint action of one of these kinds. */
export function isIdOf(id: string | null | undefined, ...kinds: readonly ActionKind[]): boolean {
  const kind = id ? kindOfId(id) : undefined;
  return kind !== undefined && kinds.includes(kind);
}

/** The kind whose streams have this category, or undefined for other streams, such as accounts. */
export const kindOfCategory = (category: string): ActionKind | undefined =>
  Object.hasOwn(actionKindTable, category) ? (category as ActionKind) : undefined;

export const idFieldOf = (kind: ActionKind) => actionKindTable[kind].idField;

/** Lists the kinds that are marked `true`, in the given order. Each kind must be marked, so a new one is not forgotten. */
export const listKindsWhere = (marks: Readonly<Record<ActionKind, boolean>>): ActionKind[] =>
  (Object.keys(marks) as ActionKind[]).filter((kind) => marks[kind]);
