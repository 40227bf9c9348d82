import { difference, isEqual, pick } from 'es-toolkit';
import {
  describeRepaid,
  readRecordCurrency,
  recordFiguresRefusal,
  RecordJointAction,
  weighPayers,
  type RecordRow,
  type RecordStatement,
} from '../../kinds/recorded-action';
import { ifExisting, keeps } from './keeping';

/** Finds the earlier row for each row. Unchanged rows are paired first, and then a member's others in their order. */
function pairRows(rows: readonly RecordRow[], earlierRows: readonly RecordRow[]) {
  const pairs = new Map<RecordRow, RecordRow>();
  function pairBy(...fields: (keyof RecordRow)[]): void {
    for (const row of difference(rows, [...pairs.keys()])) {
      const ofMember = earlierRows.filter(({ enterpriseId }) => enterpriseId === row.enterpriseId);
      const freeRows = difference(ofMember, [...pairs.values()]);
      const earlier = freeRows.find((freeRow) => isEqual(pick(freeRow, fields), pick(row, fields)));
      if (earlier) pairs.set(row, earlier);
    }
  }
  pairBy('amount', 'quantity');
  pairBy('enterpriseId');
  return rows.map((row) => pairs.get(row));
}

/** A program may not know that its import named payers. So they follow the total, and never cause a refusal. */
function keepRepaid(data: RecordStatement, earlier: RecordStatement, keepsPayers?: boolean) {
  const currency = readRecordCurrency(earlier);
  // The total of such amounts can't be calculated, and the rules will refuse them.
  if (recordFiguresRefusal(data, currency)?.code === 'AMOUNT_TOO_LARGE') return {};
  const payers = weighPayers(keepsPayers ? earlier : data);
  const { paidBy, isRepaid } = describeRepaid(data, payers, currency);
  return { paidBy, isRepaid };
}

export const ofRecords = [
  keeps(RecordJointAction, {
    fields: [
      'purchaseFee',
      'salesTax',
      'commission',
      'isTurnover',
      'paidBy',
      'isRepaid',
      'isDebtOnly',
      'rows.*.taxRate',
    ],
    findEarlier(state, { data, keptFields }) {
      const record = ifExisting(state);
      const waiting = Object.values(record?.changes ?? {}).find(({ command }) => command === RecordJointAction.type);
      const earlier = (waiting?.said as RecordStatement | undefined) ?? record?.current;
      if (!earlier) return undefined;
      return {
        ...earlier,
        ...(earlier.isRepaid && keepRepaid(data, earlier, keptFields?.includes('paidBy'))),
        commission: data.settlement === 'BILLED' ? earlier.commission : undefined,
        rows: data.tax ? pairRows(data.rows, earlier.rows) : [],
      };
    },
  }),
];
