// Checks a weighing sheet. Each row must pass the rules of a single delivery.
import { sumBy } from 'es-toolkit';
import { Decimal, inputRefusal, lookUpFurther, type Instant, type Refusal } from '@jointly/kernel';
import { enterpriseRefusal, requiresBookkeeperRole, type AssociationLookups } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { noSuch } from '../../../framework/refusals';
import { supplierStream } from '../../../framework/streams';
import { amountRefusal, inMinor, moneyRefusal } from '../../../joint-action/amounts';
import { isPast } from '../../../joint-action/baseline';
import { largeQuantityRefusal, quantityRefusal } from '../../../parts/item';
import { isMember } from '../../../party-states/enterprise/state';
import type { SupplierState } from '../../../party-states/supplier/state';
import { advanceFor, contractPrice } from '../advances';
import { refusal } from '../refusals';
import { gradesRefusal, isContracted, mostMembers, participants, type SaleRule } from '../rules';
import { lookUpEnterprises } from '../sellers';
import { ownerRisksAdvances, saleSpendingRefusal } from '../spending';
import { requireContract, type Sale } from '../state';
import { findWaitingSheet, type Sheet } from './sheet';

type SheetRule = SaleRule<Sheet, AssociationLookups>;

/** Two officers could otherwise enter the same goods twice. */
const noOtherSheetWaits: SheetRule = (sale, { actor }) => {
  const waiting = findWaitingSheet(sale);
  return waiting && waiting.by !== actor ? refusal('SHEET_WAITS') : undefined;
};

/** An enterprise that has promised or delivered already may have left the association since. */
const namesMembers: SheetRule = (sale, { data }, known) => {
  const ids = data.deliveries.map(({ enterpriseId }) => enterpriseId);
  const sellers = participants(sale);
  if (new Set([...sellers, ...ids]).size > mostMembers)
    return refusal('SALE_FULL', { most: mostMembers, field: 'deliveries' });
  const enterprises = lookUpEnterprises(ids, known);
  return findFirstRefusal(ids, (id, index) => {
    const enterprise = enterprises[index] ?? { status: 'ABSENT' };
    const mayDeliver = sellers.has(id) || isMember(enterprise);
    const invalid = enterpriseRefusal(enterprise) ?? (mayDeliver ? undefined : refusal('NOT_A_MEMBER'));
    return invalid && { ...invalid, field: `deliveries.${index}.enterpriseId` };
  });
};

function rowRefusal(sale: Sale, row: Sheet['deliveries'][number], path: string, now: Instant): Refusal | undefined {
  const grades = requireContract(sale).prices.map(({ grade }) => grade);
  if (row.weighedAt && row.weighedAt > now) return refusal('OCCURRED_IN_THE_FUTURE', { field: `${path}.weighedAt` });
  return (
    gradesRefusal(grades, [row], { field: `${path}.grade` }) ??
    quantityRefusal(sale, row.quantity, `${path}.quantity`, { zero: true }) ??
    largeQuantityRefusal(row.quantity, `${path}.quantity`)
  );
}

const hasValidRows: SheetRule = (sale, { data: { deliveries, weighedAt }, now }) => {
  const keys = deliveries.map((row) => `${row.enterpriseId} ${row.weighedAt ?? weighedAt} ${row.grade}`);
  const repeated = keys.findIndex((key, index) => keys.indexOf(key) < index);
  if (repeated >= 0) return refusal('TWICE_ON_SHEET', { field: `deliveries.${repeated}.enterpriseId` });
  return findFirstRefusal(deliveries, (row, index) => rowRefusal(sale, row, `deliveries.${index}`, now));
};

const isNotWorthTooMuch: SheetRule = (sale, { data }) => {
  const deliveries = [...sale.deliveries.values(), ...data.deliveries];
  const amounts = deliveries.map(({ grade, quantity }) => contractPrice(sale, grade).times(quantity.value));
  return amountRefusal(inMinor(Decimal.sum(0, ...amounts), sale.currency), 'deliveries');
};

const mayRecordCosts: SheetRule = (sale, command, known) =>
  command.data.costs?.length ? requiresBookkeeperRole(command, sale, known) : undefined;

const hasValidCosts: SheetRule = (sale, { association, data: { costs = [] } }, known) =>
  findFirstRefusal(costs, ({ amount, supplierId }, index) => {
    const field = `costs.${index}`;
    if (amount.minor === 0) return inputRefusal(`${field}.amount`, 'must be more than 0');
    const streams = supplierId === undefined ? {} : { creditor: supplierStream(association, supplierId) };
    const isUnknown = lookUpFurther<SupplierState>(known, streams)['creditor']?.state.status === 'ABSENT';
    return isUnknown ? noSuch('supplier', `${field}.supplierId`) : moneyRefusal(sale, amount, `${field}.amount`);
  });

/** If a consortium owns the sale, costs and risked advances together must stay within its limit on spending. */
const ownerMaySpend: SheetRule = (sale, { data: { deliveries, costs = [] } }, known) => {
  const advances = ownerRisksAdvances(sale) ? sumBy(deliveries, (row) => advanceFor(sale, row).minor) : 0;
  const owed = sumBy(costs, ({ supplierId, amount }) => (supplierId ? amount.minor : 0));
  return saleSpendingRefusal(sale, advances + owed, known);
};

export const sheetRules: readonly SheetRule[] = [
  isContracted,
  noOtherSheetWaits,
  mayRecordCosts,
  isPast('weighedAt'),
  namesMembers,
  hasValidRows,
  isNotWorthTooMuch,
  hasValidCosts,
  ownerMaySpend,
];
