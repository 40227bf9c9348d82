/** The first part of the address of a joint action’s or a quality mark’s page, by its type. */
export const folders = {
  BulkPurchase: 'purchases',
  OrderRound: 'rounds',
  JointSale: 'sales',
  Campaign: 'campaigns',
  RecordedAction: 'recorded',
  SharedAsset: 'equipment',
  Consortium: 'consortia',
  QualityMark: 'marks',
} as const;

/** Maps the prefix of an id to the page that shows it. For example, "round_7f3a" is shown at `/rounds/round_7f3a`. */
const pagesByIdPrefix: Readonly<Record<string, string>> = {
  purchase: 'purchases',
  round: 'rounds',
  sale: 'sales',
  asset: 'equipment',
  campaign: 'campaigns',
  recorded: 'recorded',
  consortium: 'consortia',
  meeting: 'meetings',
  mark: 'marks',
};

/** Returns the kind with which an id begins, such as "round" for "round_7f3a". */
export const getIdPrefix = (id: string): string => id.replace(/_.*/s, '');

/** Returns the path of the page of a joint action, a quality mark or a meeting; undefined for any other id. */
export function findPathOfAction(id: string): string[] | undefined {
  const page = pagesByIdPrefix[getIdPrefix(id)];
  return page ? [page, id] : undefined;
}
