// A correction replaces the whole record of a past joint action. If one of the `fields` is left out, as by an older
// program, it keeps its value from the version that waits for approval, or else from the current one.
import { difference, isEqual, pick } from 'es-toolkit';
import {
  describeRepaid,
  readRecordCurrency,
  recordFiguresRefusal,
  RecordJointAction,
  SplitExpense,
  weighPayers,
  type RecordRow,
  type RecordStatement,
  type SplitInput,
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

/**
 * An import can name members who paid for the others (`paidBy`) and were repaid. A program that corrects the total may
 * not know of them, so their amounts follow it: 60 and 40 become 120 and 80 if the total doubles. Payers that no longer
 * fit are dropped, and cause no refusal.
 * @param keepsPayers whether the correction leaves `paidBy` out, so that the earlier payers apply
 */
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
    // `keptFields` are those that the sender left out. `said` is the input of the version that waits.
    findEarlier(state, { data, keptFields }) {
      const record = ifExisting(state);
      const waiting = Object.values(record?.changes ?? {}).find(({ command }) => command === RecordJointAction.type);
      const earlier = (waiting?.said as RecordStatement | undefined) ?? record?.current;
      if (!earlier) return undefined;
      return {
        ...earlier,
        ...(earlier.isRepaid && keepRepaid(data, earlier, keptFields?.includes('paidBy'))),
        commission: data.settlement === 'BILLED' ? earlier.commission : undefined,
        // Each row keeps the `taxRate` of the earlier row that it is paired with. A correction without tax keeps none.
        rows: data.tax ? pairRows(data.rows, earlier.rows) : [],
      };
    },
  }),
  keeps(SplitExpense, {
    fields: ['refund', 'showsReceipt', 'rows.*.extra'],
    findEarlier(state, { data }) {
      const record = data.corrects ? ifExisting(state) : undefined;
      const waiting = Object.values(record?.changes ?? {}).find(({ command }) => command === SplitExpense.type);
      const earlier = (waiting?.said ?? record?.split?.typed) as SplitInput | undefined;
      if (!earlier) return undefined;
      // Nobody has chosen to show another receipt, and a row with an amount has no extra.
      const showsReceipt = earlier.evidence?.sha256 === data.evidence?.sha256 ? earlier.showsReceipt : undefined;
      const rows = data.rows.map(({ enterpriseId, amount }) =>
        amount ? undefined : earlier.rows.find((row) => row.enterpriseId === enterpriseId),
      );
      return { refund: earlier.refund, showsReceipt, rows };
    },
  }),
];
