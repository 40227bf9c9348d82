// An auditor's permit can be limited to a period or to some joint actions. An export under such a permit hides the
// content of all other events. This file checks that the export hides no event that the permit covers.
// An export does not name its permit, but its events include all permits. A permit is usually given after the events
// that it covers, so the check decides only after the last event.
// The archive of coordinators and treasurers needs no permit. It may hide votes, and nothing else.
import { sortBy } from 'es-toolkit';
import { associationStream, isInForce, isWithin, type AssociationState, type Permit } from '@jointly/domain';
import { getOrAdd, ifSet, platform, type AssociationId, type Instant, type StreamId } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import { History } from '../history';
import { listPermitIds, isOfParties, isShownUnder } from '../exports/scope';
import type { Check, Finding } from './check';

interface HiddenEvent {
  readonly sequence: number;
  readonly stream: StreamId;
  readonly recordedAt: Instant;
  readonly isVote: boolean | undefined;
}

const hiddenRightsMessage =
  'it is about people or their rights, and is hidden: nobody can check who was allowed to act';

/**
 * Creates the check.
 * @param auditor the person whose permit counts. Without it, any permit counts that allows all that the export shows.
 */
export function hiding(auditor?: string): Check {
  const exports = new Map<AssociationId, ExportedAssociation>();
  const check: Check = (entry) => {
    const { association } = entry.place;
    // The installation's own log is not checked. Every export hides all of it but the events about operators.
    if (association === platform) return [];
    getOrAdd(exports, association, () => new ExportedAssociation(association)).take(entry);
    return [];
  };
  check.atEnd = () =>
    [...exports.values()].flatMap((exportedAssociation) => exportedAssociation.findWronglyHidden(auditor));
  return check;
}

/** What an export shows and hides of one association. */
class ExportedAssociation {
  private readonly history = new History();
  private readonly hidden: HiddenEvent[] = [];
  /**
   * The times of the first and the last shown event of each group. A group's key has the ids by which a permit can name
   * its events: the id of their stream and the id of their joint action, with a space between them.
   */
  private readonly shown = new Map<string, { readonly firstAt: Instant; readonly lastAt: Instant }>();
  /** The time of the last event so far. */
  private end = '' as Instant;
  private isArchiveAllowed = false;

  constructor(private readonly association: AssociationId) {}

  take({ sequence, event, isVote, place: { stream, recordedAt } }: ParsedEntry): void {
    this.end = recordedAt;
    this.isArchiveAllowed ||= event?.type === 'ArchiveAllowed' || event?.type === 'AssociationClosed';
    if (event && stream === associationStream(this.association)) this.fold(event);
    if (!event) {
      this.hidden.push({ sequence, stream, recordedAt, isVote });
      return;
    }
    // Earlier releases exported the events about people and enterprises from any time, whatever the permit's period
    // was. So these events say nothing about the permit.
    if (isOfParties(stream)) return;
    const groupKey = listPermitIds(event).join(' ');
    const firstAt = this.shown.get(groupKey)?.firstAt ?? recordedAt;
    this.shown.set(groupKey, { firstAt, lastAt: recordedAt });
  }

  /**
   * Reports each hidden event that the permit covers. If several permits fit the export, the one that covers the fewest
   * hidden events counts. If no permit fits, every hidden event is reported.
   */
  findWronglyHidden(auditor: string | undefined): Finding[] {
    if (!auditor && this.isArchiveAllowed && this.hidden.every(({ isVote }) => isVote)) return [];
    const fittingPermits = this.listPermitsInForce().filter((permit) =>
      auditor ? permit.personId === auditor : this.coversShown(permit),
    );
    const coverages = fittingPermits.map((permit) => ({ permit, coveredEvents: this.listHiddenCoveredBy(permit) }));
    const [narrowest] = sortBy(coverages, [({ coveredEvents }) => coveredEvents.length]);
    if (narrowest)
      return this.reportHidden(narrowest.coveredEvents, `the permit of ${narrowest.permit.personId} covers it`);
    const reason = auditor ? `${auditor} has no permit in force` : 'no permit in force gives this export';
    return this.reportHidden(this.hidden, reason);
  }

  private listHiddenCoveredBy({ scope }: Permit): HiddenEvent[] {
    // The data of a hidden event is unknown. So an event in an account can't be assigned to a joint action.
    const unknownData = {};
    return this.hidden.filter((event) => isShownUnder(scope, { ...event, data: unknownData }));
  }

  private reportHidden(events: readonly HiddenEvent[], reason: string): Finding[] {
    const says = `it is hidden, but ${reason}`;
    const { association } = this;
    return events.map(({ sequence, stream }) => ({
      association,
      sequence,
      stream,
      says: isOfParties(stream) ? hiddenRightsMessage : says,
    }));
  }

  private fold(event: NonNullable<ParsedEntry['event']>): void {
    try {
      this.history.add(this.history.upcast(event));
    } catch {
      // The check of the rules reports an event that is unknown or impossible.
    }
  }

  /** Lists the permits that are in force at the export's last event. A permit is a granted role with a `scope`. */
  private listPermitsInForce(): Permit[] {
    const state = this.history.at(associationStream(this.association)).state as AssociationState;
    const grants = state.status === 'ACTIVE' ? state.grants : [];
    return grants.filter((grant): grant is Permit => grant.scope !== undefined && isInForce(grant, this.end));
  }

  /** Whether the permit allows every event that the export shows. */
  private coversShown({ scope }: Permit): boolean {
    // A permit that lists no joint actions allows all of them.
    const isPermitted = (id: string) => scope.actions?.includes(id) ?? true;
    // Late entries belong to the period but are recorded after it, so such a permit's end can't be checked here.
    const period = scope.coversLateEntries ? ifSet({ start: scope.start }) : scope;
    return [...this.shown].every(([groupKey, { firstAt, lastAt }]) => {
      const isInPermittedPeriod = isWithin(period, firstAt) && isWithin(period, lastAt);
      const ids = groupKey.split(' ');
      return isInPermittedPeriod && ids.some(isPermitted);
    });
  }
}
