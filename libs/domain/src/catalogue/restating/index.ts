// Some commands restate a whole record, such as a receipt. A program can't send a field that is newer than itself, so
// such a field keeps its value if it is absent. The value is added before the rules run. Proposals and events
// therefore state all that takes effect, and neither an approval nor an audit adds anything.
import type { AnyCommandDefinition } from '@jointly/kernel';
import { ofAccounts } from './accounts';
import { ofCampaigns } from './campaigns';
import { ofAssets, ofPurchases, ofSales } from './joint-actions';
import { ofClusters, ofRoles } from './parties';
import { ofRecords } from './records';
import { ofRounds } from './rounds';
import { ofTaxNotes } from './tax-notes';

export { listAbsentFields, withValueAt } from './paths';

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
