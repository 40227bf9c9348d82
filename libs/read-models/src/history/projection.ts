import { listDecisionSteps, actingCategories, associationStream, titledStream } from '@jointly/domain';
import { parseStreamId, type JsonObject, type JsonValue } from '@jointly/kernel';
import { defineProjection, documents, rows, type Documents, type Recorded } from '@jointly/projections';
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
  foldVersion: 8,
  categories: actingCategories,
  tables: {
    mentions: rows<Mention>({ columns: ['id', 'as'], indexes: [['association', 'id', 'as', 'sequence']] }),
    events: rows<EventRow>({
      columns: ['type', 'topic', 'owner', 'actor', 'enterprise', 'at', 'hasPaper', 'isBookkeeping'],
      indexes: [
        ['association', 'sequence'],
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
  fold(event: Recorded, { mentions, events, eventCounts, titled, texts }) {
    const { eventId, metadata } = event;
    mentions.append({ id: eventId, as: 'EVENT' });
    // If no event led to the command, the command itself is the cause.
    if (metadata.causationId !== metadata.commandId) mentions.append({ id: metadata.causationId, as: 'CAUSE' });
    for (const id of findSubjects(event)) mentions.append({ id, as: 'THING' });
    const papers = new Set(findCitedPapers(event.data).map(({ sha256 }) => sha256));
    for (const id of papers) mentions.append({ id, as: 'PAPER' });
    for (const step of listDecisionSteps(event)) mentions.append(step);
    const row = toRow(event, papers.size > 0);
    events.append(row);
    countEvent(row, eventCounts);
    noteTitle(event, titled);
    for (const text of listTextVersions(event)) texts.append(text);
  },
});

function toRow(event: Recorded, hasPaper: boolean): EventRow {
  const { type, stream, data, metadata, recordedAt: at } = event;
  const { enterpriseId } = data;
  const enterprise = typeof enterpriseId === 'string' ? enterpriseId : null;
  return {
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
  const id = [actor, type, topic, `${isBookkeeping}`];
  counts.put(id, { type, topic, actor, isBookkeeping, count: (counts.get(id)?.count ?? 0) + 1 });
}

/** Stores the title of a joint action, a cluster or the like, from its first event or from a correction. */
function noteTitle(event: Recorded, titled: Documents<TitledDocument>): void {
  const { association, type, stream, revision, data, sequence: since, recordedAt: openedAt } = event;
  // The stream of a recorded action begins with its proposal, which has the title in `said`.
  const title = data['title'] ?? data['name'] ?? (data['said'] as JsonObject | undefined)?.['title'];
  const isFirstEvent = revision === 0;
  const setsTitle = isFirstEvent || type === 'TitleCorrected' || type === 'JointActionRecorded';
  if (!setsTitle || typeof title !== 'string') return;
  const { id } = parseStreamId(stream);
  // `titledStream` returns a stream only for the kinds of thing that have titles. Names of people are not stored.
  const isTitledThing = titledStream({ association, data: { id } }) === stream;
  if (!isTitledThing) return;
  // A correction changes only the title, so the stored fields replace those of this event.
  titled.put(id, { id, stream, topic: topicOf(stream), since, openedAt, ...titled.get(id), title });
}

/**
 * Collects the ids of everything and everybody that an event is about. They are in the name of its stream, in its
 * metadata, and in every field whose name ends in `Id` or `Ids`.
 */
function findSubjects({ association, stream, data, metadata: { actor, onBehalfOf } }: Recorded): Set<string> {
  const ids = new Set<string>();
  const add = (id: JsonValue | undefined): void => {
    if (typeof id === 'string') ids.add(id);
  };
  const addIdFields = (part: JsonValue): void => {
    if (typeof part !== 'object' || Array.isArray(part)) return;
    const fields = part as JsonObject;
    for (const field in fields) {
      if (idFieldName.test(field)) asList(fields[field]).forEach(add);
    }
  };

  const { party, action } = data as { readonly party?: JsonObject; readonly action?: JsonObject };
  for (const id of [parseStreamId(stream).id, actor, onBehalfOf, party?.['id'], action?.['id']]) add(id);
  addIdFields(data);
  // The entries of lists, such as the lines of a batch, have ids too.
  for (const value of Object.values(data)) {
    if (Array.isArray(value)) value.forEach(addIdFields);
  }
  if (stream === associationStream(association)) add(association);
  return ids;
}

const idFieldName = /Ids?$/;

const asList = (value: JsonValue | undefined): readonly (JsonValue | undefined)[] =>
  Array.isArray(value) ? (value as JsonValue[]) : [value];
