// Keeps what each paper was given as evidence for.
import { parseStreamId } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { toStep, withStep, type PaperUse } from '../observed';
import { observation, type Tables } from '../tables';

/** Signed lists and payments are left out: one list is meant for many members, and a bank's list proves many payments. */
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
  const as = usesByEvent[event.type];
  const { evidence, number = '', supplierId, buyerId } = event.data as Fields;
  if (!as || !evidence) return;
  const { id } = parseStreamId(event.stream);
  // One price list serves a supplier's offers in many purchases.
  const thing = { BILL: `${id} ${number}`, OFFER: supplierId ?? buyerId ?? '', BASELINE: id }[as];
  const { sha256 } = evidence;
  const { known, put } = observation(tables, 'paper', sha256);
  const uses = known?.uses ?? [];
  if (uses.some((use) => use.as === as && use.thing === thing)) return;
  const whole = event.type === 'RoundInvoiceRecorded' && { wholeId: event.metadata.correlationId };
  put({ sha256, uses: withStep(uses, { ...toStep(event), as, thing, actionId: id, ...whole }) });
}
