// Enters a case as a billed record.
import { groupBy, omit, pick, sumBy } from 'es-toolkit';
import { withWholeDays, type RecordInput } from '@jointly/domain';
import { oilCluster, paper, secondTreasurer, supplierId } from '@jointly/domain/testing';
import { allocate, Decimal, type Money } from '@jointly/kernel';
import { buyerId } from '../../founding';
import { enterRecord } from '../../moves/record';
import { receipt } from '../../moves/record-statements';
import type { Play } from '../../play';
import { afterRebate, findDay, sumValue, toMoney, toPrice, type Case, type Goods, type Way } from './cases';
import { sumTax } from './invoice';

/** Mixed goods have no quantities. A member has one row for each rate of tax. */
function listMixedRows(papers: Case, second: Goods, freight?: ReadonlyMap<string, Money>): RecordInput['rows'] {
  return papers.rows.flatMap(({ enterpriseId, quantity, secondQuantity = 0 }) => {
    const ownFreight = freight?.get(enterpriseId)?.minor ?? 0;
    const lines = [
      { ...papers, quantity },
      { ...second, quantity: secondQuantity },
      { quantity: 1, unitPrice: ownFreight, priceAlone: 0, taxRate: papers.freightTaxRate },
    ].filter((line) => line.quantity * line.unitPrice > 0);
    return Object.entries(groupBy(lines, ({ taxRate }) => taxRate)).map(([taxRate, linesAtRate]) => ({
      enterpriseId,
      taxRate,
      amount: toMoney(sumBy(linesAtRate, (line) => line.quantity * line.unitPrice)),
      alone: toMoney(sumBy(linesAtRate, (line) => line.quantity * line.priceAlone)),
    }));
  });
}

function describeGoods(papers: Case) {
  if (papers.secondArticle) return { rows: listMixedRows(papers, papers.secondArticle) };
  const rows = papers.rows.map(({ enterpriseId, quantity, amount }) => ({
    enterpriseId,
    quantity: String(quantity),
    ...(papers.kind === 'CAMPAIGN' && { amount: toMoney(amount) }),
  }));
  return { rows, amount: toMoney(sumValue(papers)), priceAlone: toPrice(papers.priceAlone) };
}

function describeCharges(papers: Case) {
  const { kind, freight, grant, commission, rules } = papers;
  const tax = sumTax(papers);
  return {
    ...(kind === 'PURCHASE' && rules),
    ...(kind === 'MACHINE' && pick(rules, ['salesTax'])),
    ...((kind === 'CAMPAIGN' || kind === 'MACHINE') && { isTurnover: true }),
    ...(freight > 0 && { costs: toMoney(freight) }),
    ...(tax > 0 && { tax: toMoney(tax) }),
    ...(grant > 0 && { grant: toMoney(grant) }),
    ...(commission > 0 && { commission: toMoney(commission) }),
  };
}

export function describeRecord(papers: Case): RecordInput {
  const { kind, isProven } = papers;
  const statement: RecordInput = {
    clusterId: oilCluster,
    kind,
    title: 'Done together',
    happenedAt: findDay(papers),
    supplierId: kind === 'SALE' ? buyerId : supplierId,
    settlement: 'BILLED',
    evidence: paper,
    ...(isProven && { comparedAt: findDay(papers), comparisonEvidence: receipt }),
    ...describeGoods(papers),
    ...describeCharges(papers),
  };
  return withWholeDays(statement, papers.timeZone);
}

/** A rebate leaves each member its freight. For mixed goods, a record states that by having the freight in its rows. */
export function describeRecordAfterRebate(before: Case): RecordInput {
  const after = afterRebate(before);
  const { secondArticle, freight, rows } = before;
  if (!secondArticle) return describeRecord(after);
  const values = rows.map(({ enterpriseId, amount, secondQuantity = 0 }) => ({
    id: enterpriseId,
    weight: new Decimal(amount + secondQuantity * secondArticle.unitPrice),
  }));
  const freightByMember = allocate(toMoney(freight), values, { action: before.day, line: 'freight' });
  return { ...omit(describeRecord(after), ['costs']), rows: listMixedRows(after, secondArticle, freightByMember) };
}

function enter(play: Play, papers: Case): void {
  // A sale's gain would be soft if its approver had sold too. The second treasurer has no firm.
  play.firstApprovers = [secondTreasurer];
  enterRecord(play, describeRecord(papers));
}

export const asRecord: Way = { PURCHASE: enter, SALE: enter, CAMPAIGN: enter, MACHINE: enter };
