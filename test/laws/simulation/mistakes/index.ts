import { purchaseMistakes, roundMistakes } from './buying';
import { campaignMistakes, machineMistakes } from './funded';
import { memberMistakes } from './members';
import type { Mistakes } from './mistake';
import { moneyMistakes } from './money';
import { priceAloneMistakes } from './prices-alone';
import { recordMistakes } from './records';
import { consortiumMistakes, markMistakes, saleMistakes } from './selling';

/** The mistakes in what is entered while it happens. */
export const runningMistakes: Mistakes = {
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

export const mistakes: Mistakes = { ...runningMistakes, ...recordMistakes, ...memberMistakes };
