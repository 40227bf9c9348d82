// Finds the suppliers and buyers that a command is about, so that an officer with an interest in one can be kept from
// deciding. It serves all kinds of joint action, and so looks for the usual field names in the input and the state.
import { compact, uniq } from 'es-toolkit';
import type { Command } from '@jointly/kernel';
import { findOriginalItemId, type OpenAccount } from '../../accounts/state/account';
import { hasRulesOf } from '../rules-version';

type Fields = { readonly [name: string]: unknown };
type StateFields = Readonly<Record<string, Fields | undefined>>;

/** Finds an offer, an invoice, a cost, a run or a guarantee by its id. An order round keeps its invoices in a list. */
function findPart(parts: unknown, id: unknown): Fields | undefined {
  if (!parts || !id) return undefined;
  if (Array.isArray(parts)) return (parts as { owed: Fields }[]).find(({ owed }) => owed['invoiceId'] === id)?.owed;
  return (parts as Map<unknown, Fields>).get(id);
}

/**
 * An entry on an account can concern others than the account's party: whoever paid for that party, and the party of a
 * payment's other account. A reversal or a correction also concerns those of the payment that it takes back.
 */
function listFurtherParties({ entered, items }: Partial<OpenAccount>, itemId: string) {
  const entry = entered?.get(itemId);
  const namedId = entry ? (entry.replaces ?? entry.undoes ?? '') : itemId;
  const original = items?.has(namedId) && items.get(findOriginalItemId(items, namedId));
  return compact([entry, original]).flatMap(({ payer, counterpart }) => [payer, counterpart?.party]);
}

/** A command about one invoice, cost, run or guarantee concerns only that. Any other concerns the whole joint action. */
function listDeals(said: Fields, state: StateFields, command: Pick<Command, 'formerRules'>): unknown[] {
  const { offerId, invoiceId, costId, runId, guaranteeId, bookingId } = said;
  const { offers, award, tender, invoices, costs, runs, guarantees } = state;
  const hasLatestRules = hasRulesOf(8, command);
  // A run has its cost in `bill`, and one that still waits for approval in `stated`.
  const { bill, stated } = findPart(runs, runId) ?? {};
  const runCost = bill ?? (hasLatestRules ? stated : undefined);
  const guarantee = hasLatestRules ? findPart(guarantees, guaranteeId) : undefined;
  const namedPart = findPart(invoices, invoiceId) ?? findPart(costs, costId) ?? runCost ?? guarantee;
  if (namedPart) return [namedPart];
  const offer = findPart(offers, offerId ?? award?.['offerId']) ?? tender;
  // `proposed` is a contract or terms that wait for approval, and `current` is the approved version of a recorded action.
  const { proposed, contract, current } = state;
  const assetDeals = bookingId ? [] : listAssetDeals(state, hasLatestRules);
  return [state, offer, ...assetDeals, proposed, contract, current];
}

/** An asset's purchase that waits for approval (`recorded`), the `acquisition` that it corrects, and the asset's sale. */
const listAssetDeals = ({ recorded, acquisition, sale }: StateFields, hasLatestRules: boolean): unknown[] =>
  hasLatestRules ? [recorded, recorded && acquisition, sale] : [recorded];

/**
 * @param input the input of a command. That of an approval may have the waiting command's input in `said`.
 * @param command says whether an audit asks for the rules of an earlier release
 */
export function listOutsideParties(
  input: Fields,
  state: unknown,
  command: Pick<Command, 'formerRules'> = {},
): string[] {
  // A `wordId` names what a member said on paper or by phone. Confirming that is no dealing with the supplier.
  if ('wordId' in input) return [];
  const said = (input['said'] ?? input) as Fields;
  const { itemId, party, formerParty } = said;
  const deals = listDeals(said, state as StateFields, command);
  const enclosedCosts: unknown[] = hasRulesOf(7, command) && Array.isArray(said['costs']) ? said['costs'] : [];
  const isOnAccount = hasRulesOf(8, command) && party && typeof itemId === 'string';
  const furtherParties = isOnAccount ? listFurtherParties(state as Partial<OpenAccount>, itemId) : [];
  const ids = (compact([said, party, formerParty, ...furtherParties, ...deals, ...enclosedCosts]) as Fields[]).flatMap(
    ({ supplierId, supplierIds, buyerId, id }) => supplierId ?? supplierIds ?? buyerId ?? id,
  );
  // Buyers are registered as suppliers, so their ids have the same prefix.
  return uniq(ids.map(String)).filter((id) => id.startsWith('supplier_'));
}
