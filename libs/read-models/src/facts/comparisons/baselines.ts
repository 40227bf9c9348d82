// Checks the baselines of every kind of joint action against what was paid. It uses the very comparisons from which
// savings are computed.
import { sumBy } from 'es-toolkit';
import type { ResultLine } from '@jointly/indicators';
import { campaignSales } from '@jointly/kernel';
import type { SupplyKind } from './supply-kind';

interface Amounts {
  readonly alone: number;
  readonly together: number;
}

/** A tariff often covers only running costs. Members that share one stand might each have paid for all of it. */
function findHighestFactor(kind: SupplyKind, memberCount: number): number {
  if (kind === 'STAND') return memberCount + 1;
  return kind === 'USE' ? 3 : 2;
}

/** Takes the baseline that counts for the saving: the most cautious hard one, or else the most cautious soft one. */
function readAmounts({ comparison }: ResultLine, kind: SupplyKind): Amounts[] {
  const baselines = comparison?.baselines.filter(({ basis }) => basis !== campaignSales) ?? [];
  if (!comparison || baselines.length === 0) return [];
  const hard = baselines.filter((baseline) => baseline.class === 'HARD');
  const amounts = (hard.length > 0 ? hard : baselines).map(({ minor }) => minor);
  return [{ alone: kind === 'SALE' ? Math.max(...amounts) : Math.min(...amounts), together: comparison.together }];
}

const addUp = (bills: readonly Amounts[]): Amounts => ({
  alone: sumBy(bills, ({ alone }) => alone),
  together: sumBy(bills, ({ together }) => together),
});

/** Returns up to two rows for a joint action: the bills whose baselines are far from their amounts, and the others. */
export function checkBaselines(actionId: string, kind: SupplyKind, lines: readonly ResultLine[]) {
  const ofMembers = lines.flatMap((line) => readAmounts(line, kind));
  const factor = findHighestFactor(kind, ofMembers.filter(({ alone }) => alone > 0).length);
  // Contributions to a campaign differ, so only their sum is a price.
  const bills = kind === 'STAND' ? [addUp(ofMembers)] : ofMembers;
  const isFar = ({ alone, together }: Amounts) =>
    kind === 'SALE' ? together > factor * alone : alone > factor * together;
  return [true, false].flatMap((isMarked) => {
    const { alone, together } = addUp(bills.filter((bill) => isFar(bill) === isMarked));
    const saving = kind === 'SALE' ? together - alone : alone - together;
    return alone === 0 && together === 0 ? [] : [{ actionId, kind, isMarked, alone, together, saving }];
  });
}
