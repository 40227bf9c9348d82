// The officers' page shows the table of the sale's present stage. The other tables are folded into a line each.
import type { StaffSale } from './staff.query';
import { sharesToShow } from './members';

/** Chooses the members until deliveries end, then the lots until they are billed and money has come, then the shares. */
export function chooseMainTable({ phase, contract, lots, shares, dueSteps }: StaffSale): 'members' | 'lots' | 'shares' {
  const isDue = (step: string) => dueSteps.some(({ command }) => command === step);
  const hasShares = sharesToShow(shares).length > 0;
  if (lots.some(({ awaitsNewBill }) => awaitsNewBill)) return 'lots';
  // Whoever shares the proceeds has to see who gets how much.
  if (hasShares && isDue('shareSaleProceeds')) return 'shares';
  const isCollecting = !contract || phase === 'CONTRACTED' || phase === 'COLLECTING';
  if (isCollecting || lots.length === 0) return 'members';
  return hasShares && lots.every(({ result }) => result) ? 'shares' : 'lots';
}
