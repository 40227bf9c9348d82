// Reads a row in which the members' cells only say who took part. Each of them has one equal share.
import { Decimal } from 'decimal.js';
import { isBlank, multiply } from './figures';
import type { Figures, Line } from './meanings';

export const isTick = (text: string): boolean =>
  /^(?:[x×✓✔✅☑√y]\ufe0f?|yes|oui|s[ií]|sim|ja|true|vrai|verdadero)$/iu.test(text);

export const saysNo = (text: string): boolean =>
  isBlank(text) || /^(?:0|n|non?|não|nein|nee|false|faux|falso)$/iu.test(text);

/** Returns the figures of the whole action, in which a quantity of 1 is one share. @throws Unanswered */
export function toEqualShares(line: Line, figures: Figures, count: number) {
  const { quantity, price, priceAlone, ...amounts } = figures;
  const whole: Figures = amounts;
  for (const meaning of ['amount', 'alone', 'saved'] as const) {
    if (whole[meaning] && line.ask(`TICKED:${meaning}`, ['ACTION', 'MEMBER'], meaning) === 'MEMBER')
      whole[meaning] = multiply(whole[meaning], count);
  }
  const cost = whole.amount ?? whole.total;
  const unitCount = quantity ?? (price && cost && new Decimal(cost).div(price));
  if (!unitCount && (price ?? priceAlone)) throw line.refuse('NO_SHARES');
  if (!cost) whole.amount = multiply(price, unitCount);
  whole.alone ??= multiply(priceAlone, unitCount);
  line.doubt('SHARED_EQUALLY');
  return whole;
}
