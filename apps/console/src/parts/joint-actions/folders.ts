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
