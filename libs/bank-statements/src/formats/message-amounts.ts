// Finds the amounts in a text message of a mobile money service, in three steps: `markCurrency`, `simplify` and
// `findAmounts`. From the first step on, "¤" stands for the currency. A "label" is a word that says that an amount is
// not the payment.
// "Sent KES 500 to Ann. Fee KES 7. Balance KES 1,200." gives 500 without a label, 7 as FEE and 1,200 as BALANCE.
import { findKey } from 'es-toolkit';
import { namesMeasure } from '@jointly/tables';
import { directionInSentence } from '../table/sides';

export const labels = {
  OTHER:
    /\b(l[ií]mite?|plafond|cupo|outstanding|owe|debt(?! (re)?payment)|dette|encours|deuda|deni|overdraft|can transact|rate|taux|fuliza m-pesa amount|(loan|previous|old) balance|ancien solde|solde pr[eé]c[eé]dent|saldo (anterior|pendiente))\b/i,
  // "Your balance was credited with" stands before a payment, and so does "membership fee".
  BALANCE:
    /\b(balance|bal|solde|saldo|salio|kontostand|guthaben|remaining|restants?|reste|quedan|now have|(?<!\p{L} )(available|disponible))\b(?![\p{L} ]*(credited|debited|(cr[eé]dit|d[eé]bit)[eé] de))/iu,
  FEE: /\b(?<!membership |school )((transaction )?costs?|fees?|charge[ds]?|levy|tax|vat|duty|frais|co[uû]t|taxes?|tva|commissione?|comisi[oó]n|cost[eo]|cargo|tarifa|impuestos?|iva|taxa|geb[uü]hr(en)?|kosten|makato|gharama|tozo|ada ya)\b/i,
};

const anyLabel = new RegExp(`${labels.OTHER.source}|${labels.BALANCE.source}|${labels.FEE.source}`, 'giu');

/** A label behind its amount, as in "50 F de frais." The lookahead rules out one that leads to the next amount. */
const labelBehind = new RegExp(
  `^[ ¤(]*((is|as|in|of|your|the|new|service|daily|est|votre|nouveau|de|en|es|[st]u|nuevo) )*(${anyLabel.source})` +
    '(?=[.,;)\\r\\n]| (for|and|on|after|pour|et|sur|por|y|ont) | (was )?\\p{L}+(ed|és?)([.,]| \\p{L}))',
  'iu',
);

export const sentenceEnd = /[.;!](?!\d)/;

/** A space or an apostrophe belongs to a figure only between groups of three digits. */
const figure = /(?<!\d)(?:\d{1,3}(?:[ '’]\d{3})+(?:[.,]\d+)?(?!\d)|\d(?:[\d.,]*\d)?)/.source;
/** An amount is a figure beside the currency, or after "fee:". */
const amountPattern = new RegExp(`((?<=¤\\s?-?|\\b(?:fee|frais):\\s?)${figure}|${figure}(?=\\s?¤))`, 'i');

/** These parts have digits, but no amount that counts. */
const noAmounts = [
  // Days and times
  /\b\d{1,4}([-/.])\d\d?\1\d{2,4}\b|\b\d\d?(:\d\d)+\b/g,
  // Percentages
  /\d\d?([.,]\d+)? ?%/g,
  // Transaction numbers
  /\b[A-Z]+\d[\w¤]*(\.\d{4}\.[\w¤]+)?/g,
  // Telephone numbers, which may be masked
  /\d{10,}|[\d+(]\*{2,}\d+/g,
  // The parts of a fee, as in "(service 4 ¤ + levy 1 ¤)"
  /\([^()¤]*¤[^()+]*\+[^()]*\)/g,
];

/** Writes the currency as "¤". A message is short, and the limit keeps the search in a long text fast. */
export const markCurrency = (message: string, currency: string): string =>
  message.slice(0, 1_000).replace(/[\p{L}\p{Sc}]+/gu, (word) => (namesMeasure(word, { currency }) ? '¤' : word));

/** Removes the figures that could be mistaken for amounts. */
export function simplify(markedText: string): string {
  // A currency with a figure in its own line does not belong to a figure in another line.
  let text = markedText.replace(/(?<=\d ?¤)\n|\n(?=¤ ?\d)/g, '\n ');
  for (const pattern of noAmounts) text = text.replace(pattern, '#');
  text = text.replace(/(?<=^| )\.(?=\d\d ?¤)/g, '0.');
  // The dots in "Bal. Ksh. 500" end no sentence.
  text = text.replace(/(\bbal|(?<![\d¤]\s?)¤)\./gi, '$1');
  // If the currency stands first, "till 123 ¤ 500" has only one amount.
  const isCurrencyFirst = /(?<!\d\s?)¤ \d|¤\d/.test(text);
  return isCurrencyFirst ? text.replace(/(?<![\d.,]|¤ ?)\d+(?= ¤\.? ?\d)/g, '#') : text;
}

/**
 * Names are removed, since they may contain a label, as in "to Cargo Ltd". The last capitalised word stays, since it
 * may be a real label, as in "to Mill Fee 2 ¤".
 */
const startOfName = /\b([Ff]rom|[Tt]o|de|kwa) (\p{Lu}\p{L}* )+(?=\p{Lu}|on )/gu;

/** In "Paid water charges of 250 ¤", the fee is the payment itself. */
const followsVerb = (before: string) =>
  !/[\d.,;\n]/.test(before) && directionInSentence(before.split(anyLabel)[0] ?? '');

/** Lists the amounts in a simplified message. One without a `label` can be the payment. */
export function findAmounts(text: string) {
  // The parts with an odd index are the amounts.
  const parts = `${text}.`.replace(startOfName, '').split(amountPattern);
  const amounts = [];
  let before = parts[0] ?? '';
  for (let index = 1; index < parts.length; index += 2) {
    const [digits = '', after = ''] = parts.slice(index);
    // The nearest label before the amount counts, within its sentence. Only without one does a label behind it count.
    const wordBefore = before.split(sentenceEnd).at(-1)?.match(anyLabel)?.at(-1);
    const wordsBehind = wordBefore ? '' : (labelBehind.exec(after)?.[0] ?? '');
    const label = findKey(labels, (pattern) => pattern.test(wordBefore ?? wordsBehind));
    const isOverdrawn = label === 'BALANCE' && /[\s¤]-(¤ ?)?$/.test(before);
    const isPayment = label === 'FEE' && index === 1 && followsVerb(before);
    amounts.push({ label: isPayment ? undefined : label, figure: isOverdrawn ? `-${digits}` : digits });
    before = after.slice(wordsBehind.length);
  }
  return amounts;
}
