// Verifies a whole log or export. The caller passes each input to `take`, and then asks for the `verdict`. Each event
// is added to its association's hash tree, which is compared with checkpoints, and is given to all checks.
import { pick } from 'es-toolkit';
import type { AssociationId, Instant } from '@jointly/kernel';
import { associationBook } from '@jointly/domain';
import type { Check, Finding } from './checks/check';
import { ErasureRecordCheck } from './checks/erasure';
import { hasOtherId, readCheckpoint, type Kept } from './proofs/checkpoint';
import { Damages, type Damage } from './damage';
import type { Entry } from './entry';
import type { ShownFigure } from './figures/figures';
import { Findings, maxListed } from './findings';
import type { AuditInput } from './input';
import { isAmount, PeriodCheck, type RecomputedPeriod } from './period';
import { UntrustedNote, type NoteKey } from './proofs/note';
import { Roots } from './proofs/roots';
import type { RulesResult } from './rules-apart';
import { checkEntry, checkFigure, isForChecks } from './run-checks';
import { StatementCheck } from './statement/check';
import type { RecomputedStatement } from './statement/lines';

export type { Damage, Finding };

/** The result for an association after all its events were read. */
export interface Verified {
  readonly association: AssociationId;
  readonly events: number;
  /** The number of events whose content an export hides. Only their place in the log is shown. */
  readonly hidden: number;
  /** Set if hidden events are marked as votes, as in the archive of coordinators and treasurers. */
  readonly hidesVotes?: true;
  readonly first: Instant;
  readonly last: Instant;
  /** The root of the tree in base64. */
  readonly root: string;
  /** The number of events that are covered by a checkpoint which somebody else kept. */
  readonly confirmed: number;
}

export interface Verdict {
  readonly associations: readonly Verified[];
  /** The first faults; empty if there are none. */
  readonly faults: readonly Finding[];
  readonly faultsInAll: number;
  /**
   * Absent if no line is missing, changed or out of order. Otherwise these are the causes, and `consequences` counts the
   * faults that may only follow from them. Rights, rules and figures are not checked after the first cause,
   * and nothing may be concluded from `period` and `statements`.
   */
  readonly damage?: { readonly causes: readonly Damage[]; readonly consequences: number };
  /** What is worth knowing, but is no fault. */
  readonly remarks: readonly Finding[];
  /** Why checkpoints that somebody kept from an earlier day do not match this log. */
  readonly unmet: readonly string[];
  /** The number of a server's figures that were compared. */
  readonly figures: number;
  /**
   * The log's ids in signed checkpoints that differ from the id in the key or in a kept checkpoint. A log gets a new id
   * when it is moved. Absent if there are none.
   */
  readonly otherLogIds?: readonly string[];
  /** The figures of the period of a permit, beside those of the server. Only an export under such a permit has them. */
  readonly period?: RecomputedPeriod;
  /** The closed statements that an export reaches, each beside its recomputation. Absent if there are none. */
  readonly statements?: readonly RecomputedStatement[];
}

type EventCounts = Omit<Verified, 'association' | 'root' | 'confirmed'>;

function findAssociation(input: AuditInput): AssociationId {
  if (input.is === 'event') return input.entry.place.association;
  if (input.is === 'checkpoint') return input.checkpoint.association;
  return input.is === 'opened' ? input.event.association : input.association;
}

/** Verifies a log or an export from its first event to its last, without keeping events in memory. */
export class Verification {
  private readonly roots: Roots;
  private readonly seen = new Map<AssociationId, EventCounts>();
  private readonly damages = new Damages();
  private readonly findings = new Findings((association) => this.damages.isIntact(association));
  /** The sequence number of each association's first changed event. */
  private readonly firstChangedSequences = new Map<AssociationId, number>();
  private readonly otherLogIds = new Set<string>();
  private readonly period = new PeriodCheck();
  private readonly statements = new StatementCheck();
  private readonly erasureRecords = new ErasureRecordCheck();
  private shownFigureCount = 0;

  /**
   * @param kept the checkpoints that somebody kept from earlier days
   * @param key the log's public key; without it, signatures are not checked
   */
  constructor(
    private readonly checks: readonly Check[],
    private readonly kept: readonly Kept[] = [],
    private readonly key?: NoteKey,
  ) {
    this.roots = new Roots(kept);
  }

  /** Returns whether the input's log is intact so far. Nothing should be concluded from an input after damage. */
  take(input: AuditInput): boolean {
    this.findings.beginNextInput();
    this.damages.take(input);
    const isIntact = this.damages.isIntact(findAssociation(input));
    this.period.take(input);
    this.statements.take(input, this.period.opening);
    // A decrypted name needs no check here. Its key was checked when the name was read.
    if (input.is === 'event') this.takeEvent(input.entry, input.fault);
    if (input.is === 'checkpoint') this.compareCheckpoint(input);
    if (input.is === 'unreadable') this.findings.addFault(input);
    if (input.is === 'shown' && isIntact && isForChecks(input)) this.compareFigure(input);
    return isIntact;
  }

  /** @param ofRules the result of `RulesApart`, if it got the same inputs */
  verdict(ofRules?: RulesResult): Verdict {
    if (ofRules) this.findings.merge(ofRules.found);
    this.checkEnds(ofRules);
    const { period, statements } = this.recompute();
    const { faults, faultsInAll, remarks, uncomparedFigureCount, consequenceCount } = this.findings;
    const causes = this.damages.listed;
    const figures = this.shownFigureCount - uncomparedFigureCount + (period?.figures.length ?? 0);
    const associations = [...this.seen].map(([association, seen]) => ({
      association,
      ...seen,
      root: Buffer.from(this.roots.root(association)).toString('base64'),
      confirmed: this.confirmed(association),
    }));
    const otherLogIdsField = this.otherLogIds.size > 0 && { otherLogIds: [...this.otherLogIds] };
    return {
      associations,
      faults: faults.map(({ finding }) => finding),
      faultsInAll,
      remarks: remarks.map(({ finding }) => finding),
      unmet: this.roots.unmet(),
      figures,
      ...(causes.length > 0 && { damage: { causes, consequences: consequenceCount } }),
      ...otherLogIdsField,
      ...(period && { period }),
      ...(statements.length > 0 && { statements }),
    };
  }

  /** Adds what can only be found after the last event. */
  private checkEnds(ofRules: RulesResult | undefined): void {
    for (const { association, sequence } of this.roots.unsigned()) {
      this.damages.noteOpenEnd(association);
      const says = 'no checkpoint covers it: the end of this export is missing';
      this.findings.addFault({ association, sequence, says });
    }
    const foundAtEnd = [...(ofRules?.atEnd ?? []), ...this.checks.flatMap((check) => check.atEnd?.() ?? [])];
    // `addRemark` records a fault unless the remark is `harmless`. `Infinity` lifts the limit on listed remarks.
    for (const finding of foundAtEnd)
      if (this.damages.isIntact(finding.association)) this.findings.addRemark(finding, finding, Infinity);
  }

  /** Compares the period and the statements with the events. After damage, honest figures would look like faults. */
  private recompute(): { period: RecomputedPeriod | undefined; statements: readonly RecomputedStatement[] } {
    const { period, remarks: periodRemarks } = this.period.result();
    const { statements, remarks: statementRemarks } = this.statements.result();
    for (const remark of [...periodRemarks, ...statementRemarks]) {
      const location = pick(remark, ['association', 'sequence', 'stream']);
      if (this.damages.isIntact(remark.association)) this.findings.addRemark(location, remark);
    }
    return { period, statements };
  }

  /** The number of events that the kept checkpoint confirms. It confirms none if one of them was changed. */
  private confirmed(association: AssociationId): number {
    const coveredCount = this.roots.confirmed.get(association) ?? 0;
    const firstChangedSequence = this.firstChangedSequences.get(association) ?? Infinity;
    const areAllUnchanged = coveredCount < firstChangedSequence;
    return areAllUnchanged ? coveredCount : 0;
  }

  private takeEvent(entry: Entry, fault: string | undefined): void {
    this.roots.add(entry);
    this.count(entry);
    const { association, stream } = entry.place;
    const location = { association, sequence: entry.sequence, stream };
    if (fault !== undefined) {
      this.findings.addFault({ ...location, says: fault });
      const firstChangedSoFar = this.firstChangedSequences.get(association) ?? Infinity;
      this.firstChangedSequences.set(association, Math.min(entry.sequence, firstChangedSoFar));
    }
    if (!this.damages.isIntact(association)) {
      const checksOfPlace = this.checks.filter(({ ofPlace }) => ofPlace);
      return checkEntry(checksOfPlace, entry, this.findings);
    }
    for (const remark of this.erasureRecords.check(entry, this.key))
      this.findings.addRemark(location, remark, Infinity);
    checkEntry(this.checks, entry, this.findings);
  }

  private compareFigure(figure: ShownFigure): void {
    this.shownFigureCount++;
    checkFigure(this.checks, figure, this.findings);
  }

  private compareCheckpoint({ checkpoint, note }: Extract<AuditInput, { is: 'checkpoint' }>): void {
    const { association, size } = checkpoint;
    try {
      if (note !== undefined && this.key) this.checkSignature(note, this.key);
    } catch (error) {
      if (!(error instanceof UntrustedNote)) throw error;
      this.findings.addFault({
        association,
        sequence: size,
        says: `the checkpoint after it can’t be trusted: ${error.message}`,
      });
    }
    const contradiction = this.roots.contradiction(checkpoint);
    if (!contradiction) return;
    this.damages.noteContradiction(association, contradiction.from, size);
    this.findings.addFault({ association, sequence: contradiction.from, says: contradiction.says });
  }

  /** @throws UntrustedNote */
  private checkSignature(note: string, key: NoteKey): void {
    const { logId } = readCheckpoint(note, key);
    if (hasOtherId(logId, key, this.kept) && this.otherLogIds.size < maxListed) this.otherLogIds.add(logId);
  }

  private count({ event, isVote, place: { association, recordedAt } }: Entry): void {
    const seen = this.seen.get(association) ?? { events: 0, hidden: 0, first: recordedAt };
    const counts = { events: seen.events + 1, hidden: seen.hidden + (event ? 0 : 1), last: recordedAt };
    this.seen.set(association, { ...seen, ...counts, ...(isVote && { hidesVotes: true }) });
  }
}

/**
 * Returns the figures of the period that a report lists. They count only what was recorded in the period. So a statement
 * that was closed later replaces their amounts of money, unless the server's differ.
 */
export function selectReportedPeriod({ period, statements = [], damage }: Verdict): RecomputedPeriod | undefined {
  if (!period || damage) return undefined;
  const isReplaced = statements.some(({ book, closedAt }) => book === associationBook && closedAt > period.asOf);
  if (!isReplaced) return period;
  return {
    ...period,
    figures: period.figures.filter((figure) => !isAmount(figure) || figure.shown !== figure.recomputed),
  };
}
