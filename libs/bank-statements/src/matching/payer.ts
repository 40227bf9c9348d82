// Tells what a payment's text says about its payer, apart from the words that any payer or bank writes.
import { isMonthName, wordsOf } from '@jointly/tables';
import { findCurrency } from '../table/currency';

/** The words of a text, in lower case and without accents. Single letters are left out. */
export const significantWords = (text: string): string[] =>
  wordsOf(text)
    .split(' ')
    .filter((word) => word.length > 1 || /\d/.test(word));

/** Words that banks write beside any payer. */
const bankWords = new Set(
  'cash deposit transfer mobile payment bank trf from to by for the of credit inv invoice ref virement versement depot especes de du la paiement facture transferencia recibida pago deposito efectivo factura pay bill acc cheque'.split(
    ' ',
  ),
);

/** The words before the number by which a group knows a member. */
const memberWords = 'member|membre|adherente?|soci[oa]|miembro|mitglied|mitgliedsnummer|lid';
const memberLabels = `${memberWords}|m|membership|customer|cliente?|plot|stall`;
const numberWords = 'n[or]?|number|numero';

/** Words for the purpose or the kind of a payment, which say nothing about its payer either. */
const commonWord = new RegExp(
  `^(${memberLabels}|no|nr|number|numero|dues|fees?|subs|subscription|contributions?|order|annual|monthly|cotisations?|adhesion|commande|annuelle|cuotas?|aporte|pedido|anual|mensual|(mitglieds|jahres)?beitrag|sepa|vir|gutschrift|uberweisung)$`,
);

/** The payer as the bank writes it, without numbers, which differ from payment to payment. */
export const extractPayer = (text: string): string =>
  significantWords(text)
    .filter((word) => !/\d/.test(word) && !bankWords.has(word))
    .join(' ');

/** The words and initials that may be a part of the payer's name. */
export const wordsOfPayer = (text: string): string[] =>
  wordsOf(text)
    .split(' ')
    .filter((word) => /^\D+$/.test(word) && !bankWords.has(word) && !commonWord.test(word) && !isMonthName(word));

/** Removes dates, times, years and amounts, since their digits are nobody's number. */
const withoutFigures = (text: string): string =>
  text
    .replace(/\d+(?:[-/.,:]\d+)+|\b20[23]\d\b|\p{Sc} ?\d+/gu, ' x ')
    .replace(/\b\d{1,6} ?(\p{Sc}|[A-Z]{3}\b|[Ee]ur)/gu, (figure, unit: string) =>
      findCurrency(unit.toUpperCase()) ? ' x ' : figure,
    );

/** Lists the whole numbers of a text, without leading zeros. */
export const listNumbers = (text: string): string[] => withoutFigures(text).match(/[1-9]\d*/g) ?? [];

const labelledNumber = new RegExp(`\\b(?:${memberLabels}) ?(?:(?:${numberWords}) )?0*(\\d+)\\b`);
const sendersNumber = /\b(?:from|de|du|von) \d*(\d{8})\b/;

/** Finds the number in "member no. 17", or the end of the telephone number in "from 0712345678". */
export function findNumberOfPayer(text: string): string | undefined {
  const words = wordsOf(withoutFigures(text));
  return (labelledNumber.exec(words) ?? sendersNumber.exec(words))?.[1];
}

/** A short number needs "no." before it or nothing after it, because of texts such as "member 12 months". */
const statedNumber = new RegExp(`(?<=\\b(?:${memberWords}) )(?:(?:${numberWords}) \\d+|\\d{3,}|\\d+$)\\b`, 'g');
const prefixedNumber = new RegExp(`\\b(?!(?:${numberWords})-?\\d)[a-z]{2,}-?\\d+\\b`, 'gi');

/** Lists what may be a member's number: "member 107" or "KC-007". A bare "107" may be an invoice's. */
export function listStatedNumbers(text: string): string[] {
  const rest = withoutFigures(text);
  return [...(wordsOf(rest).match(statedNumber) ?? []), ...(rest.match(prefixedNumber) ?? [])].map((number) =>
    number.replace(/^\D+ /, ''),
  );
}

/** What the bank writes again from month to month: its text without numbers and without the names of months. */
export const recurringWords = (text: string): string =>
  extractPayer(text)
    .split(' ')
    .filter((word) => !isMonthName(word))
    .join(' ');
