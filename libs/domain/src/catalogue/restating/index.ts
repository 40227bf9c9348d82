// Some commands replace ("restate") a whole entry, such as a receipt. A program that was written before a field existed
// can't send it, and would erase its value. So such a field keeps its earlier value if it is absent. The value is added
// to the input before the rules run, so proposals and events state all that takes effect.
import type { AnyCommandDefinition } from '@jointly/kernel';
import { ofAccounts } from './accounts';
import { ofCampaigns } from './campaigns';
import { ofAssets, ofPurchases, ofSales } from './joint-actions';
import { ofClusters, ofRoles } from './parties';
import { ofRecords } from './records';
import { ofRounds } from './rounds';
import { ofTaxNotes } from './tax-notes';

export { findValueAt, listAbsentFields, withValueAt } from './paths';

export const restatingCommands = [
  ofAccounts,
  ofAssets,
  ofCampaigns,
  ofClusters,
  ofPurchases,
  ofRecords,
  ofRoles,
  ofRounds,
  ofSales,
  ofTaxNotes,
].flat();

export function withKeptValues(definition: AnyCommandDefinition): AnyCommandDefinition {
  const restating = restatingCommands.find(({ type }) => type === definition.type);
  return restating ? { ...definition, addKeptValues: restating.addKeptValues } : definition;
}
