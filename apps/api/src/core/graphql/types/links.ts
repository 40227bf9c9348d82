// Turns ids in documents into fields with the things themselves.
import { typeOfLink } from '../../entities/entity-registry';
import type { RequestContext } from '../context';

/** Finds the thing with an id, as the viewer may see it; null if they may not. */
export type LoadLinked = (context: RequestContext, type: string, id: string) => Promise<object | null>;

/** A field of the API that shows the thing whose id a document contains. */
export interface Link {
  /** The field of the document. */
  readonly from: string;
  readonly name: string;
  /** The name of the thing's type. */
  readonly type: string;
  readonly many: boolean;
}

/**
 * Returns the link for a document's field, or undefined if the field refers to no registered type. `supplierId` is
 * shown as `supplier`, and `approvedByIds` as `approvedBy`. A name that ends in "By" always refers to people.
 */
export function findLink(field: string): Link | undefined {
  // "supplierIds" is split into "supplier" and "s".
  const [, singular = '', pluralEnding] = /^(\w+)Id(s?)$/.exec(field) ?? [];
  const isPerson = singular.endsWith('By');
  const type = isPerson ? 'Person' : typeOfLink(singular);
  if (!type) return undefined;
  const many = pluralEnding === 's';
  const name = many && !isPerson ? `${singular}s` : singular;
  return { from: field, name, type, many };
}
