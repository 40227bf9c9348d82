// Says what the approver of a record is shown. A record is a joint action that was entered afterwards, and a split is
// an expense that a member entered to share it. `current` is the version that counts so far.
//
// The approver sees the command's input. `effects` adds what follows from it, and hides a field by setting it to
// undefined. `before` gives the values that are replaced. An "outlay" is what a member paid for the others.
import { compact, isEqual, omit, pick, uniq } from 'es-toolkit';
import { ifSet, indexBy, money, orThrow, sumMoney, type Currency, type JsonObject } from '@jointly/kernel';
import type { ProposalsOf } from '../../framework/proposals';
import { listDebtChanges } from './billing';
import type { RecordedActionEvent } from './events';
import type { RecordInput } from './recording';
import { calculateRecordShares, getBillingTerms, type RecordShare } from './shares';
import type { RecordedAction } from './state';
import { recordStatementFields, type RecordStatement } from './statement';
import { amountToShare, calculateRecordTotal } from './totals';
import { calculateOwnShare } from './transfers';
import type { SplitInput } from './split/entry';
import { toSplitStatement } from './split/statement';

/** The currency of a statement that has passed the rules. */
export const readRecordCurrency = ({ amount, rows }: RecordStatement): Currency =>
  orThrow(amount ?? rows[0]?.amount, 'an amount of the record').currency;

const describeShare = (
  { quantity, amount, fee, tax, subsidy, alone, saved }: RecordShare,
  { kind }: RecordStatement,
) => ({
  quantity,
  ...(kind === 'SALE' ? { memberGets: amount, atTheGate: alone, gain: saved } : { cost: amount, alone, saved }),
  ...(kind === 'SALE' ? { commission: fee } : { includedFee: fee }),
  ...(tax.minor > 0 && { tax }),
  ...(subsidy.minor > 0 && { granted: subsidy }),
});

const listMembers = (statement?: RecordStatement) => statement?.rows.map(({ enterpriseId }) => enterpriseId) ?? [];

/** Who loses the money if a member does not pay its share of what others paid. */
const bearersOfDefault = { OUTSIDE: 'PAYER', BILLED: 'ASSOCIATION' };

/** The discount, the rates that take effect, and what they bring the association. */
function describeTerms(statement: RecordStatement, currency: Currency) {
  const ifAny = (minor = 0) => (minor > 0 ? money(minor, currency) : undefined);
  const { fee: purchaseFee, salesTax } = getBillingTerms(statement);
  const ownShare = calculateOwnShare(statement, currency);
  return {
    discount: ifAny(-amountToShare(statement)),
    purchaseFee,
    salesTax,
    [statement.kind === 'SALE' ? 'commission' : 'fee']: ifAny(ownShare.FEE),
    taxOwed: ifAny(ownShare.TAX),
    recovered: ifAny(ownShare.RECOVERED_TAX),
    defaultBorneBy:
      statement.paidBy?.length && !statement.isRepaid ? bearersOfDefault[statement.settlement] : undefined,
    // The members' shares show who gets an odd cent.
    tieBreakAt: undefined,
    rowTaxes: undefined,
  };
}

/** The figures of one version. Old and new rows are paired by their place, so both versions list the same members. */
function describeFigures(statement: RecordStatement, versions: readonly (RecordStatement | undefined)[]) {
  const currency = readRecordCurrency(statement);
  const shares = calculateRecordShares(statement, currency);
  const sharesById = indexBy(shares, 'enterpriseId');
  const savings = compact(shares.map(({ saved }) => saved));
  const members = uniq(versions.flatMap((version) => listMembers(version))).map((enterpriseId) => {
    const share = sharesById.get(enterpriseId);
    return { enterpriseId, ...(share && describeShare(share, statement)) };
  });
  return {
    // The price is shown under another name, since `priceAlone` names the source of a price in a joint sale.
    priceAlone: undefined,
    unitPriceAlone: statement.priceAlone,
    total: calculateRecordTotal(statement, currency),
    ...describeTerms(statement, currency),
    saved: savings.length > 0 ? sumMoney(savings, currency) : undefined,
    members,
    rows: compact(versions).some(hasDetailsInRows) ? statement.rows : undefined,
  };
}

/** Whether the rows say more than the members' shares do. */
const hasDetailsInRows = (statement: RecordStatement): boolean =>
  amountToShare(statement) < 0 ||
  statement.rows.some(({ usedAt, taxRate, amount }) => usedAt ?? taxRate ?? (amount && statement.costs));

function describePostings(before: RecordStatement | undefined, after: RecordStatement | undefined) {
  const currency = readRecordCurrency(orThrow(after ?? before, 'a version of the record'));
  return listDebtChanges({ before, after, currency })
    .filter(({ party }) => party.kind !== 'BOOK')
    .map(({ party, minor, isOutlay }) => {
      const [increase, decrease] = isOutlay
        ? (['outlayTakenBack', 'outlayCredited'] as const)
        : (['owesMore', 'owesLess'] as const);
      return { party, [minor > 0 ? increase : decrease]: money(Math.abs(minor), currency) };
    });
}

const listPapers = ({ evidence, comparisonEvidence }: Partial<Record<PaperField, { readonly sha256: string }>>) => [
  evidence?.sha256,
  comparisonEvidence?.sha256,
];
type PaperField = 'evidence' | 'comparisonEvidence';

const statementFields = Object.keys(recordStatementFields) as (keyof RecordStatement)[];

const changesOfRecord = {
  effects(input: JsonObject, { current }: RecordedAction) {
    const after = input as RecordInput;
    return {
      ...describeFigures(after, [after, current]),
      postings: describePostings(current, after),
      // The proposal shows the papers beside its changes.
      comparisonEvidence: undefined,
      ...(current && !isEqual(listPapers(current), listPapers(after)) && { hasOtherPapers: true }),
    };
  },
  before: (input: JsonObject, { current }: RecordedAction) =>
    current ? { ...pick(current, statementFields), ...describeFigures(current, [input as RecordInput, current]) } : {},
};

/** A split's texts are encrypted, so `before` lacks them, and the API adds them. */
const changesOfSplit = {
  effects(input: JsonObject, { current }: RecordedAction) {
    const after = toSplitStatement(input as SplitInput);
    const hasOtherPapers = current && current.receipt?.sha256 !== after.evidence?.sha256;
    const figures = describeFigures(after, [after, current]);
    const typedRows = indexBy((input as SplitInput).rows, 'enterpriseId');
    return {
      ...figures,
      members: figures.members.map((row) => ({ ...row, ...ifSet({ extra: typedRows.get(row.enterpriseId)?.extra }) })),
      ...pick(after, ['kind', 'settlement', 'amount']),
      paid: undefined,
      splitNumber: undefined,
      keepsTextsOf: undefined,
      shopPrice: undefined,
      shopPriceWithTax: input['shopPrice'],
      ...(hasOtherPapers && { hasOtherPapers }),
    };
  },
  before: (input: JsonObject, { current }: RecordedAction) =>
    current
      ? {
          ...pick(current, ['clusterId', 'happenedAt', 'kind', 'settlement', 'amount', 'tax']),
          ...describeFigures(current, [toSplitStatement(input as SplitInput), current]),
        }
      : {},
};

const changesOfWithdrawal = {
  effects: (_input: JsonObject, { current }: RecordedAction) => ({
    ...(current && pick(current, ['title', 'happenedAt', 'supplierId', 'partyName', 'partyMemberId', 'unit'])),
    postings: current && describePostings(current, undefined),
  }),
  before: (_input: JsonObject, { current }: RecordedAction) =>
    current
      ? {
          ...pick(current, ['costs', 'grant', 'paidBy', 'isRepaid']),
          ...omit(describeFigures(current, [current]), ['purchaseFee', 'salesTax', 'defaultBorneBy']),
        }
      : {},
};

export const recordProposals: ProposalsOf<RecordedActionEvent, RecordedAction> = {
  opened: {},
  changesOfPapers: {
    RecordJointAction: changesOfRecord,
    SplitExpense: changesOfSplit,
    WithdrawRecordedAction: changesOfWithdrawal,
  },
  approved: { RecordPartlyApproved: ({ changeId }) => ({ partly: changeId }) },
};
