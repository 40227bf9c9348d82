// Reads one text message of a mobile money service, such as "Sent KES 500 to Ann on 18/01/26. Fee KES 7." It finds the
// payment, the fees, the balance, the day and the direction. Figures stay text here, since only the whole list shows
// how they are written. In the patterns, "¤" stands for the currency.
import { uniq } from 'es-toolkit';
import { textIn } from '@jointly/tables';
import type { Books, PlacedRow } from '../list';
import { readOtherReferences } from '../other-references';
import { directionInSentence } from '../table/sides';
import { findAmounts, labels, markCurrency, sentenceEnd, simplify } from './message-amounts';

/** The end of a message, about balances and fees. It is left out of the payment's text. */
const balancesAndFees =
  /[.,;]?\s*\b((the|new|nouveau|your|votre|current|available|nuevo|su|tu|ton|le) ){0,5}((m-?pesa|account|e-?money|telebirr|wave|mobile money|compte) ){0,5}(balance|solde|saldo|transaction cost|service fee|frais|fee)\b.*$/is;

/** A day, as in "2026-01-18", "18/01/26" or "18 January 2026". */
const dayText =
  /\b(\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|\d{1,2}[-/.]\d{1,2}[-/.]\d{2,4}|\d{1,2}(er)?[ -]\p{L}{3,10}\.?[ -]\d{2,4}(?![-/.]\d\d?[-/.]\d))\b/u;
/** The transaction numbers of Orange Money contain the day: PP260118.1012.A12345 is of 18 January 2026. */
const dayInCode = /\b[A-Z]{2}(\d{2})(\d{2})(\d{2})\.\d{4}\./;
/** A code of capital letters and digits. If it is long enough, it is a transaction number. */
const codePattern = /(?<![\w*])(?=[\w.]*\d)(?=[\w.]*[A-Z])[A-Z0-9]+(?:\.[A-Z0-9]+)*(?![\w*])/g;

const failure =
  /\b(?<!for (a )?)(failed|could not be|unsuccessful|declined|insufficient|insuffisant|insuficiente|fallid[oa]|rechazad[oa])\b|[eé]ch(ec\b|ou[eé])/i;
/** A payment that is only announced has moved no money yet. */
const announcement = /\b(will be (debited|credited|sent|paid)|sera (d[eé]bit|cr[eé]dit)|será (debitad|abonad))/i;
/** A fee without the currency, and a number in a name that may run into the amount, as in "to Shop 12 250 ¤". */
const unclearFigures = [
  /\b([Ff]ee|[Ff]rais)(:? [\d.,]+ ?[A-Z]{3}\b| [1-9][\d.,]*(?![\d.,]| ?[¤\d]))/,
  /\b((from|to) (\p{Lu}\p{L}* ){1,5}|Ref\S* )\d{1,3} \d{3}[\d., ]*¤/u,
];
/**
 * A word beside a figure without the books' currency. If it is the verb, as in "sent USD 5 to", that is the payment.
 */
const besideOtherFigure = /\p{L}{4,12}(?= ([A-Z]{3} ?|[$£€])?\d[\d.,]* [^¤\d])|(?<=\d ?[A-Z]{3} )\p{L}+/gu;
/**
 * What differs between messages of one kind: names after a preposition, and all but letters and signs. In "from A to
 * B", the name A is not matched, since only it shows the direction.
 */
const particulars =
  /(?<= (from|to|by|de|du|par|vers|kwa|[aà]) )(?!.* (to|vers|[aà]) \p{Lu})(\p{Lu}\S* ?)+|[^\p{L}+-]/gu;

export type Message = ReturnType<typeof parseMessage>;

export function parseMessage(text: string, { currency }: Books) {
  const markedText = markCurrency(text, currency);
  const simpleText = simplify(markedText);
  const amounts = findAmounts(simpleText);
  const listFigures = (label?: keyof typeof labels) =>
    amounts.flatMap((amount) => (amount.label === label ? amount.figure : []));
  // `findAmounts` labels an amount by the words near it, such as "fee". The first one without a label is the payment.
  const [payment = '', ...rivals] = uniq(listFigures());
  const [balance = ''] = listFigures('BALANCE');
  const fees = listFigures('FEE');
  const words = simpleText.split(sentenceEnd).filter(mayDescribePayment).join(' ');
  const day = dayText.exec(textIn(markedText))?.[0] ?? readDayInTransactionNumber(text);
  const hasSecondDay = dayText.test(markedText.replace(day, ''));
  // A table has amounts too, but it has separators or several days. Its rows mostly begin with the day.
  const isProse = !/[;|\t]|,[\p{L}"]/u.test(text) && !hasSecondDay;
  const isSentence = /\.\s*$/.test(text) && text.indexOf(day) > 1;
  const soundsLikeMessage = directionInSentence(text) ?? (isProse && (isSentence || (payment && balance)));
  return {
    payment,
    /** Whether another figure could be the payment, or the fees are unclear. */
    hasRivals: rivals.length > 0 || mayRepeatFee(text, fees) || hasUnclearFigure(simpleText),
    mayBeTwoMessages: hasSecondDay && listFigures().length > 1,
    fees,
    balance,
    day,
    direction: directionInSentence(textIn(words).replace(/\b(fees?|frais) (paid|debited|pay[eé])/gi, '')),
    /** It is the same for messages that differ only in names and figures. */
    wording: words.replace(particulars, ''),
    hasFailed: saysFailed(text, simpleText),
    isMessage: amounts.length > 0 && Boolean(soundsLikeMessage),
  };
}

/** A fee may be included in the payment, or in another fee. */
const mayRepeatFee = (text: string, { length }: readonly string[]): boolean =>
  (length > 0 && /\bincl/i.test(text)) || (length > 1 && /\b(total|dont)/i.test(text));

const hasUnclearFigure = (simpleText: string): boolean =>
  unclearFigures.some((pattern) => pattern.test(simpleText)) ||
  directionInSentence(simpleText.match(besideOtherFigure)?.join() ?? '') !== undefined;

function saysFailed(text: string, simpleText: string): boolean {
  // An advertisement may follow the balance of a receipt.
  const report = directionInSentence(text) === 'IN' ? text.replace(balancesAndFees, '') : text;
  const sentenceOfAmount = simpleText.split(sentenceEnd).find((sentence) => sentence.includes('¤'));
  return failure.test(report) || announcement.test(sentenceOfAmount ?? '');
}

/** The verb in "A fee of 2 ¤ was debited" says nothing about the payment. */
const mayDescribePayment = (sentence: string): boolean =>
  !sentence.includes('¤') || findAmounts(sentence).some(({ label }) => !label);

function readDayInTransactionNumber(text: string): string {
  const [, year, month, day] = dayInCode.exec(text) ?? [];
  return year ? `20${year}-${month}-${day}` : '';
}

/** Returns the row's text without greeting and balances, its transaction number, and its fee. */
export function describePayment(
  text: string,
  payment: string,
  fee: string,
): Pick<PlacedRow, 'text' | 'reference' | 'otherReferences' | 'fee'> {
  const reference = text
    .slice(0, 1_000)
    .match(codePattern)
    ?.find(({ length }) => length >= 8);
  const start = text.replace(/^dear \S+ /i, '').replace(balancesAndFees, '');
  const name = labels.FEE.exec(text)?.[0] ?? '';
  return {
    text: payment && start.includes(payment) ? start : text,
    reference,
    // The payer's message can stand after the balance.
    ...readOtherReferences([text]),
    fee: { amount: fee, name },
  };
}
