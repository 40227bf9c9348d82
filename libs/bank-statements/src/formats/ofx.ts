import { pickClosingBalance, type BankRow, type ClosingBalance, type UncheckedList } from '../list';
import { readOtherReferences } from '../other-references';
import { elementsNamed, parsedXml, textAt, type Element } from './xml';

/** Turns OFX into XML. It drops the header, and adds the closing tags that fields lack in version 1. */
function toXml(text: string): string {
  const body = text.slice(text.search(/<OFX>/i));
  return body.replace(/<([\w.]+)>([^<]*)(<\/\1>)?/g, (field, tag: string, value: string, closingTag?: string) => {
    const lacksClosingTag = value.trim() !== '' && !closingTag;
    return lacksClosingTag ? `<${tag}>${value.trim()}</${tag}>` : field;
  });
}

/**
 * Reads a bank's list in either version of OFX (Open Financial Exchange). The standard abbreviates its names: `STMTRS`
 * is the statement of an account, `CCSTMTRS` that of a credit card, `STMTTRN` a booking, `CURDEF` the statement's
 * currency, and `LEDGERBAL` its closing balance.
 */
export function readOfx(text: string): UncheckedList {
  const xml = toXml(text);
  const statements = ['STMTRS', 'CCSTMTRS'].flatMap((name) => elementsNamed(parsedXml(xml), name));
  const rows = statements.flatMap((statement) =>
    elementsNamed(statement, 'STMTTRN').map((booking) => ({
      ...readBooking(booking, textAt(statement, 'CURDEF')),
      account: readAccount(statement),
    })),
  );
  const closing = pickClosingBalance(statements.flatMap(readClosingBalances));
  return { rows: rows.map((row, index) => ({ ...row, row: index + 1 })), ...closing };
}

const readAccount = (statement: Element): string => textAt(statement, 'BANKACCTFROM/ACCTID', 'CCACCTFROM/ACCTID');

const toDay = (time: string): string => time.replace(/^(\d{4})(\d\d)(\d\d).*/, '$1-$2-$3');

const readClosingBalances = (statement: Element): ClosingBalance[] =>
  elementsNamed(statement, 'LEDGERBAL').map((balance) => ({
    day: toDay(textAt(balance, 'DTASOF')),
    amount: textAt(balance, 'BALAMT').replace(',', '.').replace('+', ''),
    currency: textAt(statement, 'CURDEF'),
    account: readAccount(statement),
  }));

const furtherFields = ['REFNUM', 'CHECKNUM', 'PAYEEID', 'SRVRTID', 'EXTDNAME'];

function readBooking(booking: Element, currency: string): BankRow {
  const amount = textAt(booking, 'TRNAMT').replace(',', '.');
  const words = [textAt(booking, 'NAME', 'PAYEE/NAME'), textAt(booking, 'MEMO')];
  return {
    day: toDay(textAt(booking, 'DTPOSTED')),
    amount: amount.replace(/^[-+]/, ''),
    currency: textAt(booking, 'CURRENCY/CURSYM') || currency,
    direction: amount.startsWith('-') ? 'OUT' : 'IN',
    text: words.filter(Boolean).join(' '),
    reference: textAt(booking, 'FITID'),
    ...readOtherReferences(furtherFields.map((name) => textAt(booking, name))),
  };
}
