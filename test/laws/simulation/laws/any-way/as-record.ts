// Enters a case as a billed record, some days after it has happened.
import { withWholeDays, type RecordInput } from '@jointly/domain';
import { oilCluster, paper, secondTreasurer, supplierId } from '@jointly/domain/testing';
import { buyerId } from '../../founding';
import { enterRecord } from '../../moves/record';
import { receipt } from '../../moves/record-statements';
import type { Play } from '../../play';
import { buyerPays, sumValue, toMoney, toPrice, type Case, type Way } from './cases';

function describeAmounts(papers: Case) {
  const { kind, rows, freight, taxPercent, grant } = papers;
  return {
    amount: toMoney(sumValue(papers)),
    ...(freight > 0 && { costs: toMoney(freight) }),
    ...(taxPercent > 0 && { tax: toMoney(((sumValue(papers) + freight) * taxPercent) / 100) }),
    ...(grant > 0 && { grant: toMoney(grant) }),
    rows: rows.map(({ enterpriseId, quantity, amount }) => ({
      enterpriseId,
      quantity: String(quantity),
      ...(kind === 'CAMPAIGN' && { amount: toMoney(amount) }),
    })),
  };
}

function enter(play: Play, papers: Case): void {
  const { kind, priceAlone, isProven } = papers;
  const statement: RecordInput = {
    clusterId: oilCluster,
    kind,
    title: 'Done together',
    happenedAt: play.now,
    supplierId: kind === 'SALE' ? buyerId : supplierId,
    settlement: 'BILLED',
    evidence: paper,
    priceAlone: toPrice(priceAlone),
    ...(isProven && { comparedAt: play.now, comparisonEvidence: receipt }),
    ...describeAmounts(papers),
  };
  play.wait(5);
  // A sale's gain would be soft if its approver had sold too. The second treasurer has no firm.
  play.firstApprovers = [secondTreasurer];
  enterRecord(play, withWholeDays(statement, play.world.timeZone));
  buyerPays(play);
}

export const asRecord: Way = { PURCHASE: enter, SALE: enter, CAMPAIGN: enter, MACHINE: enter };
