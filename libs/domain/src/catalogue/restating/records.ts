import { difference, isEqual, pick } from 'es-toolkit';
import { RecordJointAction, type RecordRow, type RecordStatement } from '../../kinds/recorded-action';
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

export const ofRecords = [
  keeps(RecordJointAction, {
    fields: ['purchaseFee', 'salesTax', 'commission', 'isTurnover', 'paidBy', 'rows.*.taxRate'],
    findEarlier(state, { data }) {
      const record = ifExisting(state);
      const waiting = Object.values(record?.changes ?? {}).find(({ command }) => command === RecordJointAction.type);
      const earlier = (waiting?.said as RecordStatement | undefined) ?? record?.current;
      if (!earlier) return undefined;
      return {
        ...earlier,
        commission: data.settlement === 'BILLED' ? earlier.commission : undefined,
        rows: data.tax ? pairRows(data.rows, earlier.rows) : [],
      };
    },
  }),
];
