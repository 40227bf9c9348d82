// Turns ids in documents into fields with the things themselves.
import type { RequestContext } from './context';
import { entityTypes, type EntityType } from './entity-types';

/** Finds the thing with an id, as the viewer may see it; null if they may not. */
export type Linked = (context: RequestContext, type: EntityType, id: string) => Promise<object | null>;

/** A field of the API that shows the thing whose id a document contains. */
export interface Link {
  /** The field of the document. */
  readonly from: string;
  readonly name: string;
  readonly type: EntityType;
  readonly many: boolean;
}

const typesByField = new Map(
  Object.entries(entityTypes).flatMap(([type, { fields }]) => fields.map((field) => [field, type as EntityType])),
);

const isLink = new RegExp(`^(${[...typesByField.keys()].join('|')}|\\w+By)Id(s?)$`);

/** `supplierId` is shown as `supplier`, and `approvedByIds` as `approvedBy`, so that clients get more than an id. */
export function linkOf(field: string): Link | undefined {
  const [, one, plural] = isLink.exec(field) ?? [];
  if (one === undefined) return undefined;
  const isPerson = one.endsWith('By');
  return {
    from: field,
    name: plural && !isPerson ? `${one}s` : one,
    type: isPerson ? 'Person' : typesByField.get(one)!,
    many: plural === 's',
  };
}
