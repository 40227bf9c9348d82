import { purchaseMistakes, roundMistakes } from './buying';
import { campaignMistakes, machineMistakes } from './funded';
import type { Mistakes } from './mistake';
import { moneyMistakes } from './money';
import { priceAloneMistakes } from './prices-alone';
import { consortiumMistakes, markMistakes, saleMistakes } from './selling';

export const mistakes: Mistakes = {
  ...moneyMistakes,
  ...purchaseMistakes,
  ...roundMistakes,
  ...machineMistakes,
  ...campaignMistakes,
  ...saleMistakes,
  ...consortiumMistakes,
  ...markMistakes,
  ...priceAloneMistakes,
};
