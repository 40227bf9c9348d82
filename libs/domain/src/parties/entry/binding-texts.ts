// Some texts of a joint action bind its members, such as the required quality in a sale. Once the members can no longer
// withdraw, an edit of such a text needs a second person's approval.
import { isIdOf, type Command, type JsonObject, type StreamState } from '@jointly/kernel';
import { fundingStream } from '../../framework/streams';
import { textEvents, type EntryCommand } from './texts';

type Edit = Parameters<typeof textEvents>[0];

/** The fields that are read here: `contract` of a sale, `sales` of a campaign, and `fundings` of its funding stream. */
interface Binding {
  readonly contract?: object;
  readonly sales?: { isEmpty(): boolean };
  readonly fundings?: { some(test: (funding: { readonly isRaised: boolean }) => boolean): boolean };
}

/** Looks up the funding stream if the edited entry is a campaign. */
export const withFundingOfCampaign = ({ association, data: { id } }: EntryCommand) =>
  isIdOf(id, 'campaign') ? { funding: fundingStream(association, id) } : {};

/**
 * Whether the command edits a text that binds members:
 * - the required quality of a sale that has a contract, or
 * - the rule for sales of a campaign that has reported sales, or for which members have raised money.
 */
export function editsBindingText(state: object, { data }: Command<Edit>, known: object): boolean {
  // The list names the texts that the command would change, such as 'SPECIFICATION'.
  const editedTexts = textEvents(data).map((event) => 'edited' in event.data && event.data.edited);
  const { contract, sales } = state as Binding;
  if (isIdOf(data.id, 'jointSale')) return editedTexts.includes('SPECIFICATION') && contract !== undefined;
  if (!editedTexts.includes('SALES_RULE')) return false;
  const hasReportedSales = sales && !sales.isEmpty();
  if (hasReportedSales) return true;
  const { funding } = known as { readonly funding?: StreamState<Binding> };
  const hasRaisedMoney = funding?.state.fundings?.some(({ isRaised }) => isRaised) ?? false;
  return hasRaisedMoney;
}

/** Names the joint action that a waiting edit is about, such as `{ saleId }`. */
export function actionOfEdit({ id }: JsonObject) {
  if (typeof id !== 'string') return {};
  if (isIdOf(id, 'bulkPurchase')) return { purchaseId: id };
  if (isIdOf(id, 'consortium')) return { consortiumId: id };
  if (isIdOf(id, 'jointSale')) return { saleId: id };
  if (isIdOf(id, 'campaign')) return { campaignId: id };
  return {};
}
