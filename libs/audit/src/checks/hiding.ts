// Checks that an export hides only what its permit does not cover. An export does not name its permit, but the log has
// all permits. A permit is mostly given after the events that it covers, so this is decided after the last event.
import { sortBy } from 'es-toolkit';
import { associationStream, isInForce, isWithin, type AssociationState, type Permit } from '@jointly/domain';
import { getOrAdd, platform, type AssociationId, type Instant, type StreamId } from '@jointly/kernel';
import type { Entry } from '../entry';
import { History } from '../history';
import { listPermitIds, isOfParties, isShownUnder } from '../exports/scope';
import type { Check, Finding } from './check';

interface HiddenEvent {
  readonly sequence: number;
  readonly stream: StreamId;
  readonly recordedAt: Instant;
}

const hiddenRightsMessage =
  'it is about people or their rights, and is hidden: nobody can check who was allowed to act';

/** @param auditor only this person's permit counts; without it, any permit that covers all that the export shows */
export function hiding(auditor?: string): Check {
  const exports = new Map<AssociationId, ExportedAssociation>();
  const check: Check = (entry) => {
    const { association } = entry.place;
    // Of the installation's own log, every export shows only the operators.
    if (association === platform) return [];
    getOrAdd(exports, association, () => new ExportedAssociation(association)).take(entry);
    return [];
  };
  check.atEnd = () => [...exports.values()].flatMap((exported) => exported.findWronglyHidden(auditor));
  return check;
}

/** What an export shows and hides of one association. */
class ExportedAssociation {
  private readonly history = new History();
  private readonly hidden: HiddenEvent[] = [];
  /** For each combination of ids by which a permit can name shown events: the first and the last time. */
  private readonly shown = new Map<string, readonly [first: Instant, last: Instant]>();
  private end = '' as Instant;

  constructor(private readonly association: AssociationId) {}

  take({ sequence, event, place: { stream, recordedAt } }: Entry): void {
    this.end = recordedAt;
    if (event && stream === associationStream(this.association)) this.fold(event);
    if (!event) {
      this.hidden.push({ sequence, stream, recordedAt });
      return;
    }
    // Earlier releases showed the parties at all times, so these events say nothing about the permit.
    if (isOfParties(stream)) return;
    const ids = listPermitIds(event).join(' ');
    this.shown.set(ids, [this.shown.get(ids)?.[0] ?? recordedAt, recordedAt]);
  }

  /** The hidden events that the permit covers. Of several permits, the one that covers the fewest of them counts. */
  findWronglyHidden(auditor: string | undefined): Finding[] {
    const permits = this.permits().filter((permit) =>
      auditor ? permit.personId === auditor : this.coversShown(permit),
    );
    const coverage = permits.map((permit) => ({
      permit,
      // The place of a hidden event in an account does not say which joint action it is about.
      covered: this.hidden.filter((event) => isShownUnder(permit.scope, { ...event, data: {} })),
    }));
    const [best] = sortBy(coverage, [({ covered }) => covered.length]);
    const noPermit = auditor ? `${auditor} has no permit in force` : 'no permit in force gives this export';
    const reason = best ? `the permit of ${best.permit.personId} covers it` : noPermit;
    const says = `it is hidden, but ${reason}`;
    const { association } = this;
    return (best?.covered ?? this.hidden).map(({ sequence, stream }) => ({
      association,
      sequence,
      stream,
      says: isOfParties(stream) ? hiddenRightsMessage : says,
    }));
  }

  private fold(event: NonNullable<Entry['event']>): void {
    try {
      this.history.add(this.history.upcast(event));
    } catch {
      // The check of the rules reports an event that is unknown or impossible.
    }
  }

  private permits(): Permit[] {
    const state = this.history.at(associationStream(this.association)).state as AssociationState;
    const grants = state.status === 'ACTIVE' ? state.grants : [];
    return grants.filter((grant): grant is Permit => grant.scope !== undefined && isInForce(grant, this.end));
  }

  /** Whether the permit allows every event that the export shows. */
  private coversShown({ scope }: Permit): boolean {
    const isPermitted = (id: string) => scope.actions?.includes(id) ?? true;
    return [...this.shown].every(
      ([ids, times]) => times.every((time) => isWithin(scope, time)) && ids.split(' ').some(isPermitted),
    );
  }
}
