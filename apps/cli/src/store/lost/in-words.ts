// Describes the events that were lost when a backup was restored, one line for each, so that officers can enter them
// again. No read model has these events, so names and titles are taken from the log from before the restore.
import { compact } from 'es-toolkit';
import { listPermitIds } from '@jointly/audit';
import { allEvents, AssociationErased, ErasureRecordAccepted, findTimeZone, findTitle } from '@jointly/domain';
import type { LogRows } from '@jointly/event-store';
import {
  EventRegistry,
  isPartyId,
  isSealed,
  oneLine,
  parseStreamId,
  readLeafBody,
  type AssociationId,
  type RecordedEvent,
  type SealedField,
} from '@jointly/kernel';
import type { Opener } from '@jointly/privacy';
import { describeEvent, isBookkeeping } from '@jointly/read-models';

const registry = new EventRegistry(allEvents);

const instantPattern = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/g;

/**
 * Whether nobody has to enter the event again. The system records erasures too, but the operator has to repeat them.
 */
const isAutomatic = (event: RecordedEvent): boolean =>
  isBookkeeping(event) && event.type !== AssociationErased.type && event.type !== ErasureRecordAccepted.type;

/** Describes the events of one association. */
export class LostHistory {
  private readonly titles = new Map<string, string>();
  /** For each person, enterprise and supplier: the last event with its encrypted name. */
  private readonly namingEvents = new Map<string, RecordedEvent>();
  private timeZone = 'UTC';

  /** @param openers decrypt names; without any, ids are shown */
  constructor(
    private readonly log: LogRows,
    private readonly association: AssociationId,
    private readonly openers: readonly Opener[],
  ) {
    // Most events have no name and no title, and need not be parsed.
    for (const { body } of log.rows(association))
      if (/"(name|title)":|"SplitExpense"/.test(body)) this.noteNames(registry.upcast(readLeafBody(body)));
  }

  /** One line for each event from this number on. A terminal would obey control characters, so they are removed. */
  *linesFrom(firstSequence: number): Iterable<string> {
    const { timeZone } = this;
    // Swedish has dates such as 2026-12-31.
    const clock = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
    const inLocalTime = (instant: string): string => clock.format(new Date(instant));
    yield `Times are those of ${oneLine(timeZone)}.`;
    for (const { sequence, body } of this.log.rows(this.association, firstSequence)) {
      const event = registry.upcast(readLeafBody(body));
      const line = `${sequence}  ${event.recordedAt}  ${oneLine(this.describe(event))}`;
      yield line.replaceAll(instantPattern, (text) => (Date.parse(text) ? inLocalTime(text) : text));
    }
  }

  private describe(event: RecordedEvent): string {
    const sentence = describeEvent(event, {
      nameOf: (id) => this.findName(id),
      // A payment is recognised by its reference. Other personal texts stay encrypted.
      open: (field, sealed) => (field === 'reference' ? this.open(sealed, event) : undefined),
    });
    const titles = listPermitIds(event).map((id) => (id === this.association ? undefined : this.titles.get(id)));
    const title = titles.findLast((candidate) => candidate !== undefined);
    const within = title && !sentence.includes(title) ? `${title}: ` : '';
    const line = `${isAutomatic(event) ? '(automatic) ' : ''}${within}${sentence}`;
    return [line, ...this.listDetails(event, line)].join(' ');
  }

  /** What the history's page shows beside a sentence, and what is needed to enter the event again. */
  private listDetails({ stream, data, occurredAt, recordedAt }: RecordedEvent, line: string): string[] {
    const { id } = parseStreamId(stream);
    const subjectId = data['programKeyId'] ?? (isPartyId(id) ? id : undefined);
    const subject = typeof subjectId === 'string' ? this.findName(subjectId) : undefined;
    const date = data['paidAt'] ?? (occurredAt === recordedAt ? undefined : occurredAt);
    return compact([
      subject && !line.includes(subject) && `It concerns ${subject}.`,
      typeof date === 'string' && !line.includes(date) && `It is dated ${date}.`,
    ]);
  }

  private noteNames(event: RecordedEvent): void {
    const { id } = parseStreamId(event.stream);
    const title = findTitle(event);
    if (title !== undefined) this.titles.set(id, title);
    const { programKeyId, name } = event.data;
    if (typeof programKeyId === 'string' && typeof name === 'string') this.titles.set(programKeyId, name);
    if (isPartyId(id) && isSealed(event.data['name'])) this.namingEvents.set(id, event);
    this.timeZone = findTimeZone(event) ?? this.timeZone;
  }

  /** Null if the name was erased. */
  private findName(id: string): string | null | undefined {
    if (!isPartyId(id)) return this.titles.get(id);
    const event = this.namingEvents.get(id);
    return event && this.openers.length > 0 ? this.open(event.data['name'] as SealedField, event) : id;
  }

  private open(field: SealedField, event: RecordedEvent): string | null {
    const texts = this.openers.map((opener) => opener.open(field, event));
    return texts.find((text) => typeof text === 'string') ?? null;
  }
}
