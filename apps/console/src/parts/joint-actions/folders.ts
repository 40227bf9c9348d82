/** The first part of a joint action’s page address, by its type. */
export const folders = {
  BulkPurchase: 'purchases',
  OrderRound: 'rounds',
  JointSale: 'sales',
  Campaign: 'campaigns',
  SharedAsset: 'equipment',
  Consortium: 'consortia',
} as const;
