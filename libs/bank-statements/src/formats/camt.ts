import { sumBy } from 'es-toolkit';
import { pickClosingBalance, type BankRow, type ClosingBalance, type UncheckedList } from '../list';
import { readOtherReferences } from '../other-references';
import { elementsAt, elementsNamed, parsedXml, textAt, textsIn, type Element } from './xml';

/**
 * Reads bank statements in the formats CAMT.052, 053 and 054 of ISO 20022, in any version. Each entry is one booking,
 * or several payments booked together. The standard abbreviates its names: `Stmt` is a statement, `Rpt` a report,
 * `Ntry` an entry, `Sts` its status and `TxDtls` the details of one payment. `textAt` reads the first of its paths that
 * exists.
 */
export function readCamt(text: string): UncheckedList {
  const file = parsedXml(text);
  // An entry without a status counts as booked.
  const isPending = (entry: Element) => !['BOOK', ''].includes(textAt(entry, 'Sts/Cd', 'Sts'));
  const statements = ['Stmt', 'Rpt', 'Ntfctn'].flatMap((name) => elementsNamed(file, name));
  const statementByEntry = new Map(
    statements.flatMap((statement) => elementsAt(statement, 'Ntry').map((entry) => [entry, statement] as const)),
  );
  const rows = elementsNamed(file, 'Ntry').flatMap((entry, index) => {
    const statement = statementByEntry.get(entry) ?? '';
    const currency = textAt(entry, 'Amt/@Ccy') || textAt(statement, 'Acct/Ccy', 'Bal/Amt/@Ccy');
    const ofEntry = { row: index + 1, isPending: isPending(entry), account: readAccount(statement), currency };
    return readEntry(entry).map((booking) => ({ ...booking, ...ofEntry }));
  });
  return {
    ...pickClosingBalance(statements.flatMap((statement) => readBalances(statement, /CLBD/))),
    rows,
    statements: statements.map((statement) => ({
      opening: readBalances(statement, /OPBD|PRCD/)[0],
      closing: readBalances(statement, /CLBD/).at(-1),
      rows: elementsAt(statement, 'Ntry').flatMap((entry) => (isPending(entry) ? [] : readEntry(entry))),
    })),
  };
}

const readAccount = (statement: Element): string => textAt(statement, 'Acct/Id/IBAN', 'Acct/Id/Othr/Id');

/** The code CLBD marks the closing balance of the booked entries, and OPBD or PRCD the opening one. */
const readBalances = (statement: Element, codes: RegExp): ClosingBalance[] =>
  elementsAt(statement, 'Bal')
    .filter((balance) => codes.test(textAt(balance, 'Tp/CdOrPrtry/Cd')))
    .map((balance) => ({
      day: textAt(balance, 'Dt/Dt', 'Dt/DtTm').slice(0, 10),
      amount: `${isCredit(balance) ? '' : '-'}${textAt(balance, 'Amt')}`,
      currency: textAt(balance, 'Amt/@Ccy'),
      account: readAccount(statement),
    }));

const paymentsPath = 'NtryDtls/TxDtls';

function readEntry(entry: Element): BankRow[] {
  const payments = elementsAt(entry, paymentsPath);
  const sum = sumBy(payments, (payment) => Number(readAmount(payment)));
  // Payments booked together become a row each, but only if they add up to the booking.
  const canBeSplit = payments.length > 1 && Math.abs(sum - Number(textAt(entry, 'Amt'))) < 0.0005;
  return canBeSplit ? payments.map((payment) => toRow(entry, [payment], payment)) : [toRow(entry, payments, entry)];
}

const readAmount = (payment: Element): string => textAt(payment, 'Amt', 'AmtDtls/TxAmt/Amt');

/**
 * Builds the row for a whole entry, or for one of the payments that the entry books together.
 * @param source the element that has the row's amount and reference: the entry, or that one payment
 */
function toRow(entry: Element, payments: readonly Element[], source: Element): BankRow {
  const reference = textAt(
    source,
    'AcctSvcrRef',
    'Refs/AcctSvcrRef',
    `${paymentsPath}/Refs/AcctSvcrRef`,
    'NtryRef',
    'Refs/EndToEndId',
  );
  return {
    day: textAt(entry, 'BookgDt/Dt', 'BookgDt/DtTm', 'ValDt/Dt', 'ValDt/DtTm').slice(0, 10),
    amount: readAmount(source),
    direction: isCredit(entry) ? 'IN' : 'OUT',
    text: describeEntry(entry, payments),
    ...(reference && { reference }),
    ...readOtherReferences([
      ...payments.flatMap((payment) => readTexts(payment, ['Refs', 'RmtInf', 'RltdRmtInf', 'Purp', 'AddtlTxInf'])),
      // The ids of a batch say nothing about one of its payments.
      ...(source === entry ? readTexts(entry, ['NtryRef', 'NtryDtls/Btch']) : []),
    ]),
  };
}

const readTexts = (element: Element, paths: readonly string[]): string[] =>
  paths.flatMap((path) => elementsAt(element, path)).flatMap(textsIn);

const isCredit = (entry: Element): boolean => textAt(entry, 'CdtDbtInd') === 'CRDT';

/** Builds the text of a row: the other party, what the payment is for, and what the bank adds. */
function describeEntry(entry: Element, payments: readonly Element[]): string {
  // The standard's names for the debtor, who paid, and the creditor, who was paid.
  const otherParty = isCredit(entry) ? 'Dbtr' : 'Cdtr';
  const texts = payments.flatMap((payment) => [
    textAt(payment, `RltdPties/${otherParty}/Nm`, `RltdPties/${otherParty}/Pty/Nm`),
    ...elementsAt(payment, 'RmtInf/Ustrd').map(String),
    ...elementsAt(payment, 'RmtInf/Strd').map((structured) => textAt(structured, 'CdtrRefInf/Ref')),
    ...readTexts(payment, ['RmtInf/Strd/AddtlRmtInf']),
  ]);
  return [...texts, textAt(entry, 'AddtlNtryInf')].filter(Boolean).join(' ').replace(/\s+/g, ' ');
}
