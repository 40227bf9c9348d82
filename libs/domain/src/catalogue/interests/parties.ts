// Finds the suppliers and buyers that a command is about, so that an officer with an interest in one can be kept from
// deciding. It serves all kinds of joint action, and so looks for the usual field names in the input and the state.
import { compact, uniq } from 'es-toolkit';

type Fields = { readonly [name: string]: unknown };

/** Finds an offer, an invoice, a cost or a run by its id. An order round keeps its invoices in a list. */
function findPart(parts: unknown, id: unknown): Fields | undefined {
  if (!parts || !id) return undefined;
  if (Array.isArray(parts)) return (parts as { owed: Fields }[]).find(({ owed }) => owed['invoiceId'] === id)?.owed;
  return (parts as Map<unknown, Fields>).get(id);
}

/**
 * @param input the input of a command. That of an approval may have the waiting command's input in `said`.
 * @param asOfVersion06 leaves out the costs that come with a weighing sheet or a campaign's end, as release 0.6 did
 */
export function listOutsideParties(input: Fields, state: unknown, asOfVersion06 = false): string[] {
  // A `wordId` names what a member said on paper or by phone. Confirming that is no dealing with the supplier.
  if ('wordId' in input) return [];
  const said = (input['said'] ?? input) as Fields;
  const { offerId, invoiceId, costId, runId, bookingId, party, formerParty } = said;
  const { offers, award, tender, invoices, costs, runs, recorded, proposed, contract, current } = state as Record<
    string,
    Fields | undefined
  >;
  const namedPart = findPart(invoices, invoiceId) ?? findPart(costs, costId) ?? findPart(runs, runId)?.['bill'];
  const offer = findPart(offers, offerId ?? award?.['offerId']) ?? tender;
  // A command about one invoice or cost concerns only its supplier. Any other concerns the parties of the whole action.
  // `recorded` is the purchase of an asset, which has nothing to do with its bookings. `proposed` is a contract or
  // terms that wait for approval, and `current` is the approved version of a recorded action.
  const deals = namedPart ? [namedPart] : [state, offer, !bookingId && recorded, proposed, contract, current];
  const enclosedCosts: unknown[] = !asOfVersion06 && Array.isArray(said['costs']) ? said['costs'] : [];
  const ids = (compact([said, party, formerParty, ...deals, ...enclosedCosts]) as Fields[]).flatMap(
    ({ supplierId, supplierIds, buyerId, id }) => supplierId ?? supplierIds ?? buyerId ?? id,
  );
  // Buyers are registered as suppliers, so their ids have the same prefix.
  return uniq(ids.map(String)).filter((id) => id.startsWith('supplier_'));
}
