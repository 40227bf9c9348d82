// The words in lists of past actions that count only in their context. "For" names participants only above names.
import { loadVocabulary } from '../vocabulary';
import type { Meaning } from './meanings';

type Word =
  | Meaning
  | 'duration'
  | 'appData'
  | 'anyName'
  | 'everyone'
  | 'except'
  | 'each'
  | 'with'
  | 'category'
  | 'payment'
  | 'repayment'
  | 'openDebt'
  | 'income'
  | 'deleted'
  | 'hourly';

export const { getPatterns, means, mentions } = loadVocabulary<Word>('action-words');
