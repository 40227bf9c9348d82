// Lowers the price of a purchase or sale after its bills, in the manner of the way in which it was entered.
import * as domain from '@jointly/domain';
import { kg, paper, supplierId } from '@jointly/domain/testing';
import { listEvents } from '../../deeds/records';
import type { Play } from '../../play';
import { describeRecordAfterRebate } from './as-record';
import { afterRebate, findDay, sumQuantities, sumValue, toMoney, toPrice, type Case } from './cases';
import { sumInvoice } from './invoice';

export function giveRebate(play: Play, before: Case): void {
  const after = afterRebate(before);
  const amount = toMoney(sumValue(before) - sumValue(after));
  const describeNote = (id: string) => ({
    number: 'Credit',
    credits: play.anyId(id, 'invoiceId'),
    evidence: paper,
    ...(!before.isCreditedNextYear && { invoicedAt: findDay(before, 2) }),
  });

  for (const { data } of listEvents(play.world, 'JointActionRecorded'))
    play.officer(domain.RecordJointAction, { ...describeRecordAfterRebate(before), corrects: data.recordId });
  for (const { data } of listEvents(play.world, 'BulkPurchaseOpened')) {
    const { purchaseId } = data;
    const lines = [{ kind: 'GOODS' as const, amount, taxRate: before.taxRate }];
    play.officer(domain.RecordInvoice, { purchaseId, supplierId, lines, ...describeNote(purchaseId) });
  }
  for (const { data } of listEvents(play.world, 'OrderRoundOpened')) {
    const { roundId } = data;
    const lines = [{ article: 'SEED', unitPrice: toPrice(after.unitPrice) }];
    const total = toMoney(sumInvoice(before) - sumInvoice(after));
    play.officer(domain.RecordRoundInvoice, { roundId, lines, total, ...describeNote(roundId) });
    play.officer(domain.BillRound, { roundId });
  }
  for (const { data } of listEvents(play.world, 'SaleLotJudged')) {
    const result = { accepted: kg(sumQuantities(before)), deduction: amount, evidence: paper };
    play.officer(domain.RecordSaleLotResult, { saleId: data.saleId, lotId: data.lotId, ...result });
  }
}
