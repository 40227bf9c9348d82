import type { ReadModels } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { translatorFor, type Translate } from '@jointly/languages';

/** The texts of a feed are in the association's language. */
export const translatorOf = async (association: AssociationId, { directory }: ReadModels): Promise<Translate> =>
  translatorFor((await directory.association(association))?.locale);
