// Stores the present names, addresses, tax numbers and payment accounts of sellers and buyers, for their next invoices.
// Encrypted fields stay encrypted.
import { associationBook, type AccountDetails } from '@jointly/domain';
import { orThrow, parseStreamId } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { withSealPlaces } from '../documents';
import { saleBuyerKey, type BilledParty } from './documents';
import type { InvoiceTables } from './tables';

export const partyCategories = ['association', 'enterprise', 'supplier', 'consortium', 'billingDetails'];

/** The fields of all events below. Each event has only some of them. */
type Data = BilledParty &
  AccountDetails & { readonly title: string; readonly enterpriseId: string; readonly detail: string };

/** What an event changes, by the category of its stream and its type. */
const changes: Readonly<Record<string, (data: Data, before?: BilledParty) => BilledParty>> = {
  'association AssociationFounded': ({ name }) => ({ name }),
  'association TitleCorrected': ({ title }) => ({ name: title }),
  'association PaymentAccountProposed': ({ provider, number, holder }) => ({
    proposedAccount: { provider, number, holder },
  }),
  'association PaymentAccountConfirmed': (_data, before) => ({ paymentAccount: before?.proposedAccount }),
  'enterprise EnterpriseRegistered': ({ name }) => ({ name }),
  'enterprise EntryCorrected': ({ name }) => (name ? { name } : {}),
  'enterprise CorrectionProposed': ({ name }) => (name ? { proposedName: name } : {}),
  'enterprise CorrectionConfirmed': ({ detail }, before) => {
    if (detail !== 'NAME') return {};
    return { name: orThrow(before, 'the enterprise whose name is corrected').proposedName };
  },
  'enterprise SupplierRegistered': ({ name }) => ({ name }),
  'consortium ConsortiumRegistered': ({ enterpriseId }) => ({ registeredAs: enterpriseId }),
  'billingDetails BillingDetailsSet': ({ legalName, address, taxNumber, taxNote }) => ({
    legalName,
    address,
    taxNumber,
    taxNote,
  }),
};

function findKey({ stream, data }: Recorded): string {
  const { category, id } = parseStreamId(stream);
  const { supplierId, book = associationBook } = data as { supplierId?: string; book?: string };
  if (category === 'billingDetails' && supplierId) return saleBuyerKey(supplierId, book);
  return category === 'association' ? associationBook : id;
}

export function updateParty(event: Recorded, { parties }: InvoiceTables): void {
  const category = event.stream.slice(0, event.stream.indexOf('-'));
  if (!partyCategories.includes(category)) return;
  // A supplier's name changes by the same events as an enterprise's.
  const change = changes[`${category === 'supplier' ? 'enterprise' : category} ${event.type}`];
  if (!change) return;
  const key = findKey(event);
  const before = parties.get(key);
  const data = withSealPlaces<unknown>(event.data, event) as unknown as Data;
  parties.put(key, { ...before, ...change(data, before) });
}
