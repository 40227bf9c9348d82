// Writes lost events as lines for the officers who enter them again. No read model has these events, so names and
// titles are taken from the earlier log itself.
import { listPermitIds } from '@jointly/audit';
import { allEvents, AssociationErased, ErasureRecordAccepted, findTimeZone } from '@jointly/domain';
import type { LogRows } from '@jointly/event-store';
import {
  EventRegistry,
  isSealed,
  oneLine,
  parseStreamId,
  readLeafBody,
  type AssociationId,
  type RecordedEvent,
  type SealedField,
} from '@jointly/kernel';
import type { Opener } from '@jointly/privacy';
import { describeEvent, findTitle, isBookkeeping } from '@jointly/read-models';

const registry = new EventRegistry(allEvents);

const isPartyId = (id: string): boolean => /^(enterprise|person|supplier)_/.test(id);

/** The system records an erasure, but the operator has to repeat it. */
const isAutomatic = (event: RecordedEvent): boolean =>
  isBookkeeping(event) && event.type !== AssociationErased.type && event.type !== ErasureRecordAccepted.type;

/** Describes the events of one association. */
export class LostHistory {
  private readonly titles = new Map<string, string>();
  /** For each person, enterprise and supplier: the last event with its encrypted name. */
  private readonly namingEvents = new Map<string, RecordedEvent>();
  private timeZone = 'UTC';

  /** @param opener decrypts names; without it, ids are shown */
  constructor(
    private readonly log: LogRows,
    private readonly association: AssociationId,
    private readonly opener: Opener | undefined,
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
    yield `Times are those of ${oneLine(timeZone)}.`;
    for (const { sequence, body } of this.log.rows(this.association, firstSequence)) {
      const event = registry.upcast(readLeafBody(body));
      yield `${sequence}  ${clock.format(new Date(event.recordedAt))}  ${oneLine(this.describe(event))}`;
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
    return `${isAutomatic(event) ? '(automatic) ' : ''}${within}${sentence}`;
  }

  private noteNames(event: RecordedEvent): void {
    const { id } = parseStreamId(event.stream);
    const title = findTitle(event);
    if (title !== undefined) this.titles.set(id, title);
    if (isPartyId(id) && isSealed(event.data['name'])) this.namingEvents.set(id, event);
    this.timeZone = findTimeZone(event) ?? this.timeZone;
  }

  /** Null if the name was erased. */
  private findName(id: string): string | null | undefined {
    if (!isPartyId(id)) return this.titles.get(id);
    const event = this.namingEvents.get(id);
    return event && this.opener ? this.open(event.data['name'] as SealedField, event) : id;
  }

  private open(field: SealedField, event: RecordedEvent): string | null {
    const text = this.opener?.open(field, event);
    return typeof text === 'string' ? text : null;
  }
}
