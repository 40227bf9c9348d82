// Recognises rows of a bank's list that are no payments.
import { type Cell, wordsOf, writtenDay } from '@jointly/tables';
import { directionInCell } from './sides';

/** Words for "balance", and what banks write before and behind them. */
const balanceWords = 'balance|solde|saldo|kontostand';
const wordsBefore =
  'opening|closing|beginning|starting|ending|previous|ancien|nouveau|anfangs|end|schluss|alter|neuer|saldo inicial|saldo final';
const wordsBehind =
  '[bc] ?[fd]|(brought|carried) (forward|down)|forward|crediteur|debiteur|initial|final|precedent|anterior|inicial|acreedor|deudor|contable|en debut de periode|en fin de periode|as of|at|on|au|al|per|vom|le';
const balanceRow = new RegExp(
  `^(((${wordsBefore}) ?)+(ledger )?(${balanceWords})|(${balanceWords})(?= (${wordsBehind})\\b))( (${wordsBehind}))*\\b`,
);

/** Whether a text says that the row is a balance, perhaps with its day. "Solde facture 12" is a payment. */
export function isBalance(text: string): boolean {
  if (text.length > 200) return false;
  const words = wordsOf(text);
  const rest = words.replace(balanceRow, '').trim();
  return rest !== words && (rest === '' || writtenDay(rest) !== undefined);
}

export const isTotal = (text: string): boolean =>
  /^(grand |sub |sous |gran )?(total|totaux|totales|somme|suma|summe)\b/.test(wordsOf(text));

/**
 * Whether a row without an amount can be ignored, because it is a balance, a total or empty. Every other row without an
 * amount is reported to the person.
 */
export function isIgnorable(day: string | undefined, text: string, balanceCell: Cell): boolean {
  if (text !== '') return /\b(balance|solde|saldo|kontostand|total\w*)\b/.test(wordsOf(text));
  const showsBalance = balanceCell !== '';
  return day === undefined || showsBalance;
}

/** Whether a status says that the payment was not carried out, or not yet. */
export const isNotCompleted = (status: string): boolean =>
  /^(fail|declin|cancel|revers|revert|reject|pending|expired|unsuccess|not |timed out|in progress|echou|echec|annul|refus|rejet|non |en cours|en attente|anulad|rechaz|fallid|pendiente|en proceso|in attesa|auth?ori[sz]+(?:ed|ato)|.*vorgemerkt)/.test(
    wordsOf(status),
  );

/** Whether a status says that the payment was carried out. */
export const isCompleted = (status: string): boolean =>
  /^(complete[d]?|success(ful)?|succeeded|ok|done|booked|posted|cleared|settled|paid|processed|executed|confirmed|received|sent|(succes|reussi|effectue|valide|termine|comptabilise|execute|confirme|paye|recu)e?|(exitos|complet|completad|realizad|aplicad|confirmad|contabilizad|procesad|liquidad|pagad|concluid|efetuad|contabilizzat|eseguit|completat)[oa]|(umsatz )?gebucht|abgeschlossen|tamamlandi|basarili|успешно|выполнено|исполнено?|проведено)$/.test(
    wordsOf(status),
  );

/** Whether a text is nothing but a status. */
export function isStatus(text: string): boolean {
  // A word such as "Received" gives the direction of the payment.
  if (directionInCell(text)) return false;
  if (isCompleted(text)) return true;
  // `isNotCompleted` looks mostly at the beginning of a text, so a long text may be something else.
  return isNotCompleted(text) && wordsOf(text).split(' ').length < 3;
}
