import type { DomainEvent } from '@jointly/kernel';
import type { Projection, Recorded } from '../projection';
import { documents, type DocumentTable } from '../tables';

/** A read model with one table, in which each event changes the documents that `keys` names. */
export const documentProjection = <E extends DomainEvent, Document extends object, Column extends string = never>(
  definition: Pick<Projection<E>, 'name' | 'foldVersion' | 'categories'> &
    Pick<DocumentTable<Document, Column>, 'columns' | 'indexes'> & {
      keys(event: Recorded<E>): readonly string[];
      evolve(document: Document | undefined, event: Recorded<E>, key: string): Document | undefined;
    },
): Projection<E, { readonly documents: DocumentTable<Document, Column> }> => ({
  name: definition.name,
  foldVersion: definition.foldVersion,
  categories: definition.categories,
  tables: { documents: documents<Document, Column>(definition) },
  fold(event, tables) {
    const target = tables.documents as {
      get(key: string): Document | undefined;
      put(key: string, value: Document): void;
    };
    for (const key of definition.keys(event)) {
      const known = target.get(key);
      const next = definition.evolve(known, event, key);
      if (next !== undefined && next !== known) target.put(key, next);
    }
  },
});
