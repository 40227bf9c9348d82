import { actingCategories, associationStream } from '@jointly/domain';
import { parseStreamId, type JsonObject, type JsonValue } from '@jointly/kernel';
import { defineProjection, rows, type Recorded } from '@jointly/projections';
import type { Mention } from './documents';

/**
 * The read model of histories: an index of the events about each thing and each person. The events themselves stay in
 * the log.
 */
export const history = defineProjection({
  name: 'history',
  foldVersion: 3,
  categories: actingCategories,
  tables: {
    mentions: rows<Mention>({ columns: ['id', 'as'], indexes: [['association', 'id', 'as', 'sequence']] }),
  },
  fold(event: Recorded, { mentions }) {
    const { eventId, metadata } = event;
    mentions.append({ id: eventId, as: 'EVENT' });
    // If no event led to the command, the command itself is the cause.
    if (metadata.causationId !== metadata.commandId) mentions.append({ id: metadata.causationId, as: 'CAUSE' });
    for (const id of new Set(subjectsOf(event))) mentions.append({ id, as: 'THING' });
  },
});

/**
 * The ids of everything and everybody that an event is about: in its stream, its metadata, and every field whose name
 * ends in `Id` or `Ids`.
 */
function subjectsOf({ association, stream, data, metadata: { actor, onBehalfOf } }: Recorded): string[] {
  const { party, action } = data as { readonly party?: JsonObject; readonly action?: JsonObject };
  const listItems = Object.values(data).flatMap((value) => (Array.isArray(value) ? (value as JsonValue[]) : []));
  const named = [data, ...listItems.filter((one) => typeof one === 'object' && one !== null)]
    .flatMap((part) => Object.entries(part as JsonObject))
    .flatMap(([field, value]) => (/Ids?$/.test(field) ? [value].flat() : []));
  const all: (JsonValue | undefined)[] = [parseStreamId(stream).id, actor, onBehalfOf, party?.['id'], action?.['id']];
  return [...all, ...named, stream === associationStream(association) && association].filter(
    (id) => typeof id === 'string',
  );
}
