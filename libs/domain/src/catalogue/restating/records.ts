import { RecordJointAction, type RecordRow, type RecordStatement } from '../../kinds/recorded-action';
import { ifExisting, keeps } from './keeping';

/** Finds the earlier row for each row. The rows of one member are paired in their order. */
function pairRows(rows: readonly RecordRow[], earlierRows: readonly RecordRow[]) {
  return rows.map((row) => {
    const isOfMember = ({ enterpriseId }: RecordRow) => enterpriseId === row.enterpriseId;
    return earlierRows.filter(isOfMember)[rows.filter(isOfMember).indexOf(row)];
  });
}

export const ofRecords = [
  keeps(RecordJointAction, {
    fields: ['purchaseFee', 'salesTax', 'commission', 'isTurnover', 'rows.*.taxRate'],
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
