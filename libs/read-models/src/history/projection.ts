import { listDecisionSteps, actingCategories, associationStream, findTitle } from '@jointly/domain';
import { parseStreamId, type JsonObject, type JsonValue } from '@jointly/kernel';
import {
  defineProjection,
  documents,
  eventLists,
  rows,
  type Documents,
  type EventLists,
  type Recorded,
} from '@jointly/projections';
import { listed } from '../documents';
import { isBookkeeping } from './bookkeeping';
import { findCitedPapers } from './decisions';
import type { EventCount, EventRow, Mention, TitledDocument } from './documents';
import { listTextVersions, type TextRow } from './texts';
import { chooseListedTopic, topicOf } from './topics';

/**
 * The read model of histories: an index of the events about each thing and each person. The events themselves stay in
 * the log.
 */
export const history = defineProjection({
  name: 'history',
  foldVersion: 10,
  categories: actingCategories,
  tables: {
    subjects: eventLists(),
    mentions: rows<Mention>({ columns: ['id', 'as'], indexes: [['association', 'id', 'as', 'sequence']] }),
    events: rows<EventRow>({
      columns: ['id', 'type', 'topic', 'owner', 'actor', 'enterprise', 'at', 'hasPaper', 'isBookkeeping'],
      indexes: [
        ['association', 'sequence'],
        // With only two columns, SQLite would choose this index to read all events, and would jump about the table.
        ['association', 'id', 'sequence'],
        ['association', 'owner', 'sequence'],
        ['association', 'topic', 'sequence'],
      ],
    }),
    eventCounts: documents<EventCount, keyof EventCount>({
      columns: { type: 'type', topic: 'topic', actor: 'actor', isBookkeeping: 'isBookkeeping', count: 'count' },
      indexes: [['association']],
    }),
    titled: listed<TitledDocument>(),
    texts: rows<TextRow>({
      columns: ['id', 'owner', 'edited', 'text', 'formerText', 'isEdit', 'at'],
      indexes: [['association', 'id', 'sequence']],
    }),
  },
  fold(event: Recorded, { subjects, mentions, events, eventCounts, titled, texts }) {
    const { metadata } = event;
    // If no event led to the command, the command itself is the cause.
    if (metadata.causationId !== metadata.commandId) mentions.append({ id: metadata.causationId, as: 'CAUSE' });
    const papers = findCitedPapers(event.data);
    if (papers.length > 0)
      for (const id of new Set(papers.map(({ sha256 }) => sha256))) mentions.append({ id, as: 'PAPER' });
    for (const step of listDecisionSteps(event)) mentions.append(step);
    const row = toRow(event, papers.length > 0);
    events.append(row);
    noteSubjects(event, row.owner, subjects);
    countEvent(row, eventCounts);
    noteTitle(event, titled);
    for (const text of listTextVersions(event, row.owner)) texts.append(text);
  },
});

function toRow(event: Recorded, hasPaper: boolean): EventRow {
  const { type, stream, data, metadata, recordedAt: at } = event;
  const { enterpriseId } = data;
  const enterprise = typeof enterpriseId === 'string' ? enterpriseId : null;
  return {
    id: event.eventId,
    type,
    topic: chooseListedTopic(event),
    owner: parseStreamId(stream).id,
    actor: metadata.actor,
    enterprise,
    at,
    hasPaper: hasPaper ? 1 : 0,
    isBookkeeping: isBookkeeping(event) ? 1 : 0,
  };
}

function countEvent({ type, topic, actor, isBookkeeping }: EventRow, counts: Documents<EventCount>): void {
  const id = `${actor}/${type}/${topic}/${isBookkeeping}`;
  counts.put(id, { type, topic, actor, isBookkeeping, count: (counts.get(id)?.count ?? 0) + 1 });
}

function noteTitle(event: Recorded, titled: Documents<TitledDocument>): void {
  const title = findTitle(event);
  if (title === undefined) return;
  const { stream, sequence: since, recordedAt: openedAt } = event;
  const { id } = parseStreamId(stream);
  // A correction changes only the title, so the stored fields replace those of this event.
  titled.put(id, { id, stream, topic: topicOf(stream), since, openedAt, ...titled.get(id), title });
}

/**
 * Lists an event under everything and everybody that it is about. Their ids are in the name of its stream, in its
 * metadata, and in every field whose name ends in `Id` or `Ids`.
 */
function noteSubjects({ association, stream, data, metadata }: Recorded, owner: string, subjects: EventLists): void {
  const { party, action } = data as { readonly party?: JsonObject; readonly action?: JsonObject };
  for (const id of [owner, metadata.actor, metadata.onBehalfOf, party?.['id'], action?.['id']]) noteId(id, subjects);
  noteIdFields(data, subjects);
  // The entries of lists, such as the lines of a batch, have ids too.
  for (const field in data) {
    const value = data[field];
    if (Array.isArray(value)) for (const entry of value as JsonValue[]) noteIdFields(entry, subjects);
  }
  if (stream.startsWith('association-') && stream === associationStream(association)) subjects.add(association);
}

function noteIdFields(part: JsonValue, subjects: EventLists): void {
  if (typeof part !== 'object' || Array.isArray(part)) return;
  const fields = part as JsonObject;
  for (const field in fields) {
    if (!field.endsWith('Id') && !field.endsWith('Ids')) continue;
    const value = fields[field];
    if (Array.isArray(value)) for (const id of value) noteId(id, subjects);
    else noteId(value, subjects);
  }
}

function noteId(id: unknown, subjects: EventLists): void {
  if (typeof id === 'string') subjects.add(id);
}
