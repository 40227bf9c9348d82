// Keeps the events that an audited file shows, by their numbers. For each, it finds who proposed and approved it, and
// which papers (documents such as receipts) it names as evidence.
import { uniq } from 'es-toolkit';
import { listDecisionSteps } from '@jointly/domain';
import { getOrAdd, type Instant, type RecordedEvent } from '@jointly/kernel';
import {
  describeStep,
  findApprovedChange,
  listShownSteps,
  personWhoActed,
  selectDecisionSteps,
  withProposerAsActor,
  type DecidingStep,
  type FoundStep,
  type NumberedEvent,
} from '../decisions';
import { findPaperHashes } from '../papers';

export interface TimelineEntry {
  readonly sequence: number;
  readonly recordedAt: Instant;
  /** Null if the system recorded it. */
  readonly recordedById: string | null;
  /** The event, and the proposal that it decides. A sentence is written from both. */
  readonly event: RecordedEvent;
  readonly proposal: RecordedEvent | undefined;
  /** If the system recorded it, or it carries out an approval: the number of the entry that led to it. */
  readonly causedBy: number | null;
  /** Who proposed, approved, checked or rejected it. An entry without steps of its own has those of its cause. */
  readonly decisions: readonly ReturnType<typeof describeStep>[];
  /** The SHA-256 of each paper that the entry, its proposal or its cause names. */
  readonly papers: readonly string[];
}

export class TimelineEntries {
  private readonly events = new Map<number, RecordedEvent>();
  private readonly sequencesById = new Map<string, number>();
  private readonly stepsBySubject = new Map<string, FoundStep[]>();
  /** For an event that an approver's command recorded after the approval: the number of that approval. */
  private readonly approvals = new Map<number, number>();
  private lastApproval: NumberedEvent | undefined;

  add(sequence: number, event: RecordedEvent): void {
    this.events.set(sequence, event);
    this.sequencesById.set(event.eventId, sequence);
    const steps = listDecisionSteps(event);
    for (const { id, as } of steps) getOrAdd(this.stepsBySubject, id, () => []).push({ as, sequence });
    if (steps.some(({ as }) => as === 'APPROVES') && personWhoActed(event)) this.lastApproval = { sequence, event };
    else if (this.lastApproval && this.lastApproval.event.metadata.commandId === event.metadata.commandId)
      this.approvals.set(sequence, this.lastApproval.sequence);
  }

  /** Undefined if the event is hidden, or the log has none with this number. */
  find(sequence: number): TimelineEntry | undefined {
    const event = this.events.get(sequence);
    if (!event) return undefined;
    const steps = this.listSteps({ sequence, event });
    const change = this.listSteps(findApprovedChange({ sequence, event }, (earlier) => this.events.get(earlier)));
    const proposals = steps.filter(({ as }) => as === 'OPENS').map((step) => step.event);
    const cause = this.findCause({ sequence, event });
    const decisions = listShownSteps(sequence, steps, change).map(describeStep);
    const papers = [event, ...proposals].flatMap(({ data }) => findPaperHashes(JSON.stringify(data)));
    return {
      sequence,
      recordedAt: event.recordedAt,
      recordedById: personWhoActed(event),
      event: withProposerAsActor(event, change),
      proposal: proposals[0],
      causedBy: cause?.sequence ?? null,
      decisions: decisions.length > 0 ? decisions : (cause?.decisions ?? []),
      papers: uniq([...papers, ...(cause?.papers ?? [])]),
    };
  }

  private findCause({ sequence, event }: NumberedEvent): TimelineEntry | undefined {
    // An event that follows from a deadline names itself as its cause, so only earlier events count.
    const cause = this.sequencesById.get(event.metadata.causationId) ?? sequence;
    if (!personWhoActed(event)) return cause < sequence ? this.find(cause) : undefined;
    const approval = this.approvals.get(sequence);
    return approval ? this.find(approval) : undefined;
  }

  private listSteps(numbered: NumberedEvent | undefined): DecidingStep[] {
    const steps = numbered ? selectDecisionSteps(numbered, this.stepsBySubject) : [];
    return steps.flatMap((step) => {
      const event = this.events.get(step.sequence);
      return event ? { ...step, event } : [];
    });
  }
}
