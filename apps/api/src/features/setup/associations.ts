import { deburr } from 'es-toolkit';
import type { Installation } from '@jointly/installation';
import type { AssociationId } from '@jointly/kernel';
import { directory } from '@jointly/read-models';

/**
 * Returns the ids of all associations, after the read model has caught up with the log. Without that wait, a server
 * would look empty while the read model is being rebuilt.
 * @throws ProjectionBehind
 */
export async function loadAssociationIds({ models }: Installation, maxWaitMs = 10_000): Promise<AssociationId[]> {
  await models.status.waitFor([directory.name], await models.head(), maxWaitMs);
  return models.acrossAssociations.associationIds();
}

/** The id is in every link, and a text message has little room. */
const maxIdLength = 20;

/**
 * An id made of the first words of an association's name, such as right_edible_oil. Words like "de" are left out.
 * @param isReserved whether an address of the server begins with this word
 */
export function idFromName(name: string, isReserved: (id: string) => boolean, suffix = ''): string {
  const maxLength = maxIdLength - suffix.length;
  // A word begins with a letter and has at least three characters.
  const plainName = deburr(name).toLowerCase();
  const words = plainName.match(/[a-z][a-z\d]{2,}/g) ?? [];
  const [first = 'association', ...others] = words;
  let id = first.slice(0, maxLength);
  for (const word of others) {
    if (`${id}_${word}`.length > maxLength) break;
    id = `${id}_${word}`;
  }
  id += suffix;
  return isReserved(id) ? `${id}_1` : id;
}
