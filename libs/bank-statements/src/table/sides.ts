// Finds out from words whether money came in or went out.
import { mapValues, sortBy, sumBy } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import { wordsOf } from '@jointly/tables';
import type { Direction } from '../list';

/** Texts in a column for the direction, or after an amount. */
const marks: Readonly<Record<Direction, string>> = {
  IN: '+|c|cr|credit|h|haben|gutschrift|in|entree|credito|abono|haber|ingreso|entrada|deposit|deposito|dep|received|recu|recibido|n c|nc|nota de credito|cash in|money in|alacak|bij|inflow|income|avere|accredito|кредит|приход',
  OUT: '-|−|–|d|dr|debit|s|soll|lastschrift|belastung|out|sortie|debito|cargo|debe|egreso|salida|withdrawal|sent|envoye|enviado|db|n d|nd|nota de debito|cash out|money out|borc|af|debet|outflow|expense|dare|addebito|saida|дебет|расход',
};

const markSets = mapValues(marks, (texts) => new Set(texts.split('|')));

export function directionInCell(text: string): Direction | undefined {
  // `wordsOf` removes signs, so a text without letters, such as "+", is compared as it is.
  const words = /\p{L}/u.test(text) ? wordsOf(text) : text.trim();
  return (['IN', 'OUT'] as const).find((side) => markSets[side].has(words));
}

/**
 * The words for money that came in or went out, as used by M-Pesa, telebirr, Wave, Orange Money and similar services.
 */
const verbs: Readonly<Record<Direction, RegExp>> = {
  IN: /(?<!\p{L})(received|credited|re[cç]u|cr[ée]dit[ée]|recibi[oó]|recibiste|recibido|abonado|umepokea|(sent|paid) you(?! ha)|vous a (envoy|pay|transf[ée]r)[ée]|[tl]e (envió|pagó|ha enviado))(?!\p{L})/iu,
  OUT: /(?<!\p{L})(sent|paid|transferred|debited|your payment|withdr[ae]wn?|bought|envoy[ée]|pay[ée]|transf[ée]r[ée]|d[ée]bit[ée]|votre paiement|retrait|retir[ée]|enviado|enviaste|pagado|pagaste|[ts]u pago|umetuma)(?!\p{L})/iu,
};

/** The direction that a sentence names first: "received from", "sent to". */
export function directionInSentence(text: string): Direction | undefined {
  const verbPositions = (['IN', 'OUT'] as const)
    .map((direction) => ({ direction, at: text.search(verbs[direction]) }))
    .filter(({ at }) => at >= 0);
  const [first] = sortBy(verbPositions, ['at']);
  return first?.direction;
}

/** The direction in a column that is meant for it: a mark, or words such as "Payment received". */
export const directionInSide = (text: string): Direction | undefined =>
  directionInCell(text) ?? directionInSentence(text);

/** Finds the two most frequent texts, if together they are at least 80 % of all. Otherwise the result is empty. */
export function findPair(texts: readonly string[]): string[] {
  const groupsOfEqualTexts = [...groupBy(texts, (text) => text).values()];
  const twoLargestGroups = sortBy(groupsOfEqualTexts, [(group) => -group.length]).slice(0, 2);
  const pair = twoLargestGroups.map((group) => group.at(0) ?? '').filter((text) => text !== '');
  const coversMostTexts = sumBy(twoLargestGroups, (group) => group.length) >= texts.length * 0.8;
  return pair.length === 2 && coversMostTexts ? pair : [];
}
