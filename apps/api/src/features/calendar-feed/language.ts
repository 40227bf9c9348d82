import type { ReadModels } from '@jointly/installation';
import { translatorFor, type Translate } from '@jointly/languages';

/** The texts of a feed are in the association's language. */
export const loadTranslator = async ({ directory }: ReadModels): Promise<Translate> =>
  translatorFor((await directory.association())?.locale);
