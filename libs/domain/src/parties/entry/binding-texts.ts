// The texts that members are bound by. Once they can no longer withdraw, an edit takes a second person.
import type { Command, JsonObject, StreamState } from '@jointly/kernel';
import { fundingStream } from '../../framework/streams';
import { textEvents, type EntryCommand } from './texts';

type Edit = Parameters<typeof textEvents>[0];

/** What this rule knows of a sale, of a campaign, and of a campaign's funding. */
interface Binding {
  readonly contract?: object;
  readonly sales?: { isEmpty(): boolean };
  readonly fundings?: { some(test: (funding: { readonly isRaised: boolean }) => boolean): boolean };
}

export const withFundingOfCampaign = ({ association, data: { id } }: EntryCommand) =>
  id.startsWith('campaign_') ? { funding: fundingStream(association, id) } : {};

/** Whether it edits the required quality under a sale's contract, or the rule for sales of a campaign that members pay for. */
export function editsBindingText(state: object, { data }: Command<Edit>, known: object): boolean {
  const edited = textEvents(data).map((event) => 'edited' in event.data && event.data.edited);
  const { contract, sales } = state as Binding;
  if (data.id.startsWith('sale_')) return edited.includes('SPECIFICATION') && contract !== undefined;
  if (!edited.includes('SALES_RULE')) return false;
  const { fundings } = (known as { readonly funding?: StreamState<Binding> }).funding?.state ?? {};
  return sales?.isEmpty() === false || fundings?.some(({ isRaised }) => isRaised) === true;
}

/** The joint action that an edit which waits is about. */
export function actionOfEdit({ id }: JsonObject) {
  if (typeof id !== 'string') return {};
  if (id.startsWith('purchase_')) return { purchaseId: id };
  if (id.startsWith('consortium_')) return { consortiumId: id };
  return id.startsWith('sale_') ? { saleId: id } : id.startsWith('campaign_') ? { campaignId: id } : {};
}
