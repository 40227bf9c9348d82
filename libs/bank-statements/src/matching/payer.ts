// Tells what a payment's text says about its payer, apart from the words that any payer or bank writes.
import { isMonthName, wordsOf } from '@jointly/tables';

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
const memberLabels =
  'm|member|membership|membre|adherente?|soci[oa]|miembro|mitglied|mitgliedsnummer|lid|customer|cliente?|plot|stall';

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

const labelledNumber = new RegExp(`\\b(?:${memberLabels}) ?(?:n[or]? |number |numero )?0*(?!20\\d\\d\\b)(\\d+)\\b`);
const sendersNumber = /\b(?:from|de|du|von) \d*(\d{8})\b/;

/** Finds the number in "member no. 17", or the end of the telephone number in "from 0712345678". */
export function findNumberOfPayer(text: string): string | undefined {
  const words = wordsOf(text);
  return (labelledNumber.exec(words) ?? sendersNumber.exec(words))?.[1];
}

/** What the bank writes again from month to month: its text without numbers and without the names of months. */
export const recurringWords = (text: string): string =>
  extractPayer(text)
    .split(' ')
    .filter((word) => !isMonthName(word))
    .join(' ');
