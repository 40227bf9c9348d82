// Enters a case as a billed record.
import { withWholeDays, type RecordInput } from '@jointly/domain';
import { oilCluster, paper, secondTreasurer, supplierId } from '@jointly/domain/testing';
import { buyerId } from '../../founding';
import { enterRecord } from '../../moves/record';
import { receipt } from '../../moves/record-statements';
import type { Play } from '../../play';
import { findDay, sumValue, toMoney, toPrice, type Case, type Way } from './cases';
import { sumTax } from './invoice';

function describeAmounts(papers: Case) {
  const { kind, rows, freight, grant } = papers;
  return {
    amount: toMoney(sumValue(papers)),
    ...(freight > 0 && { costs: toMoney(freight) }),
    ...(sumTax(papers) > 0 && { tax: toMoney(sumTax(papers)) }),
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
    happenedAt: findDay(papers),
    supplierId: kind === 'SALE' ? buyerId : supplierId,
    settlement: 'BILLED',
    evidence: paper,
    priceAlone: toPrice(priceAlone),
    ...(isProven && { comparedAt: findDay(papers), comparisonEvidence: receipt }),
    ...describeAmounts(papers),
  };
  // A sale's gain would be soft if its approver had sold too. The second treasurer has no firm.
  play.firstApprovers = [secondTreasurer];
  enterRecord(play, withWholeDays(statement, play.world.timeZone));
}

export const asRecord: Way = { PURCHASE: enter, SALE: enter, CAMPAIGN: enter, MACHINE: enter };
