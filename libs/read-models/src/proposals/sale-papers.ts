// Whoever approves the prices or the gain of a sale sees the papers of the buyer's offer and of the traders' prices.
import type { JointSaleEvent } from '@jointly/domain';
import { ifSet } from '@jointly/kernel';
import type { Documents, Recorded } from '@jointly/projections';
import { withSealPlaces } from '../documents';
import type { ProposalDocument } from './documents';

type Paper = NonNullable<ProposalDocument['evidence']>;

export interface SalePapers {
  /** By buyer. */
  readonly offers: Readonly<Record<string, Paper>>;
  readonly gatePrices?: Paper;
  /** The buyer of the approved contract. */
  readonly buyerId?: string;
}

export function noteSalePapers(anyEvent: Recorded, table: Documents<SalePapers>): void {
  const event = anyEvent as Recorded<JointSaleEvent>;
  const change = (saleId: string, findChanges: (papers: SalePapers) => Partial<SalePapers>) => {
    const papers = table.get(saleId) ?? { offers: {} };
    table.put(saleId, { ...papers, ...findChanges(papers) });
  };
  if (event.type === 'SaleOfferRecorded') {
    const { saleId, buyerId, evidence } = event.data;
    change(saleId, ({ offers }) => ({ offers: { ...offers, [buyerId]: withSealPlaces(evidence, event) } }));
  }
  if (event.type === 'GatePricesNoted' || event.type === 'GatePricesStated')
    change(event.data.saleId, () => ifSet({ gatePrices: withSealPlaces(event.data.evidence, event) }));
  if (event.type === 'SaleContracted') change(event.data.saleId, () => ({ buyerId: event.data.buyerId }));
}

/** The papers for the proposal that this event opens. */
export function findSalePapers({ data }: Recorded, papers: SalePapers | undefined): Partial<ProposalDocument> {
  const buyerId = (data['buyerId'] as string | undefined) ?? papers?.buyerId ?? '';
  return ifSet({ evidence: papers?.offers[buyerId], comparisonEvidence: papers?.gatePrices });
}
