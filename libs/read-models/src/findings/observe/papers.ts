// Stores what each paper was given as evidence for, so that a rule can find a paper that is used for different things.
// A paper is a photo or a PDF, and is recognised by its SHA-256 hash.
import { parseStreamId } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { toStep, withStep, type PaperUse } from '../observed';
import { observation, type Tables } from '../tables';

/**
 * What the paper in each type of event is used as. Signed lists and payments are left out: one signed list is meant for
 * many members, and a bank's list proves many payments.
 */
const usesByEvent: Readonly<Record<string, PaperUse['as']>> = {
  InvoiceRecorded: 'BILL',
  RoundInvoiceRecorded: 'BILL',
  AssetCostRecorded: 'BILL',
  SaleCostRecorded: 'BILL',
  CampaignCostRecorded: 'BILL',
  OfferRecorded: 'OFFER',
  SaleOfferRecorded: 'OFFER',
  BaselineDeclared: 'BASELINE',
};

type Fields = Partial<Record<'number' | 'supplierId' | 'buyerId', string>> & {
  readonly evidence?: { readonly sha256: string };
};

export function observePapers(event: Recorded, tables: Tables): void {
  const purpose = usesByEvent[event.type];
  const { evidence, number = '', supplierId, buyerId } = event.data as Fields;
  if (!purpose || !evidence) return;
  // An estimate that was stated with a known price may cite the offer, and claims no proof.
  if (event.data['isWithOffer'] && event.data['basis'] === 'BENCHMARK') return;
  const { id } = parseStreamId(event.stream);
  // This names what the paper proves. An offer is named by its sender, since one price list serves many purchases.
  const subject = { BILL: `${id} ${number}`, OFFER: supplierId ?? buyerId ?? '', BASELINE: id }[purpose];
  const { sha256 } = evidence;
  const { known: storedPaper, put } = observation(tables, 'paper', sha256);
  const uses = storedPaper?.uses ?? [];
  if (uses.some((use) => use.as === purpose && use.thing === subject)) return;
  // An invoice for several rounds is recorded once for each round. Those events share their correlation id.
  const wholeInvoice = event.type === 'RoundInvoiceRecorded' && { wholeId: event.metadata.correlationId };
  put({
    sha256,
    uses: withStep(uses, { ...toStep(event), as: purpose, thing: subject, actionId: id, ...wholeInvoice }),
  });
}
