// Finds where the lines of a log were damaged. One lost line makes many checks fail, and makes innocent people look as
// if they had no right to act. So a verdict names the damage as the cause, and judges nobody by what comes after it.
//
// Each association's events are numbered from 1 (`sequence`). If event 8 follows event 5, then 6 and 7 are missing. If
// 6 comes later, it was moved. A checkpoint is a signed hash of an association's first `size` events.
import { platform, type AssociationId } from '@jointly/kernel';
import type { Finding } from './checks/check';
import { maxListed } from './findings';
import type { AuditInput } from './input';
import { isForChecks } from './run-checks';

export interface Damage {
  /** `rewritten`: an event was changed together with its hash. `cutOff`: no checkpoint follows the last event. */
  readonly kind: 'missing' | 'changed' | 'rewritten' | 'repeated' | 'moved' | 'unreadable' | 'cutOff';
  readonly association: AssociationId;
  /** The number of the first event that it may concern. */
  readonly sequence: number;
  /** The number of the last one. */
  readonly lastSequence: number;
}

type Position = Pick<Finding, 'association' | 'sequence'>;

export class Damages {
  /** The first ones, in the order of the file. */
  readonly listed: Damage[] = [];
  private readonly damagedLogs = new Set<AssociationId>();
  private readonly highestSequences = new Map<AssociationId, number>();
  /** The damaged lines since the last intact event. Each may have been an event, whose absence is then no news. */
  private damagedLineCount = 0;
  /**
   * An export has a party's name on a line of its own, after its event. This is the damage that was noted for such a
   * line in another place. It counts as moved, unless the next event shows that its own event is missing.
   */
  private strayName: Damage | undefined;

  /** Whether this association's events so far are all there. Its founding rests on the installation's own log. */
  isIntact(association: AssociationId): boolean {
    return !this.damagedLogs.has(association) && !this.damagedLogs.has(platform);
  }

  /** Takes the next line of the file: an event, a figure that the server has `shown`, or something unreadable. */
  take(input: AuditInput): void {
    if (input.is === 'event') {
      const position = { association: input.entry.place.association, sequence: input.entry.sequence };
      if (input.fault === undefined) this.takeIntactEvent(position);
      else this.takeDamagedLine('changed', position);
    }
    if (input.is === 'shown' && isForChecks(input)) this.takeFigure(input);
    if (input.is !== 'unreadable') return;
    if (input.damage === 'unreadable') this.takeDamagedLine('unreadable', input);
    if (input.damage === 'strayName' && this.isIntact(input.association)) this.strayName = this.add('moved', input);
  }

  /**
   * Notes that a checkpoint of `size` events does not fit the events before it.
   * @param from the first event that no earlier checkpoint covers
   */
  noteContradiction(association: AssociationId, from: number, size: number): void {
    const highest = this.highestSequences.get(association) ?? 0;
    if (size > highest) this.passGap({ association, sequence: size + 1 });
    else if (this.damagedLogs.has(association)) return;
    else if (size < highest) this.add('moved', { association, sequence: size });
    else this.add('rewritten', { association, sequence: from }, size);
  }

  /** Notes that no checkpoint follows the association's last event. */
  noteOpenEnd(association: AssociationId): void {
    // A file is usually cut in the middle of a line.
    if (this.damagedLineCount > 0 && this.listed.at(-1)?.kind === 'unreadable') this.listed.pop();
    this.add('cutOff', { association, sequence: this.highestSequences.get(association) ?? 0 });
  }

  /**
   * A figure comes after the last event that it counts. If that event has not come, the events up to it are missing.
   */
  private takeFigure({ association, sequence }: Position): void {
    if (sequence > (this.highestSequences.get(association) ?? 0)) this.passGap({ association, sequence: sequence + 1 });
  }

  private takeDamagedLine(kind: Damage['kind'], position: Position): void {
    this.add(kind, position);
    this.damagedLineCount++;
  }

  private takeIntactEvent(position: Position): void {
    const { association, sequence } = position;
    const highest = this.highestSequences.get(association) ?? 0;
    if (sequence > highest + 1) this.passGap(position);
    if (sequence <= highest) this.noteLateEvent(position);
    this.highestSequences.set(association, Math.max(highest, sequence));
    this.damagedLineCount = 0;
    this.strayName = undefined;
  }

  /** Notes that the events between the highest one so far and this position are not there. */
  private passGap({ association, sequence }: Position): void {
    const firstMissing = (this.highestSequences.get(association) ?? 0) + 1;
    this.highestSequences.set(association, sequence - 1);
    this.damagedLogs.add(association);
    // The damaged lines were reported already, and may be just these events.
    if (sequence - firstMissing <= this.damagedLineCount) return;
    if (this.strayName && this.listed.at(-1) === this.strayName) this.listed.pop();
    this.add('missing', { association, sequence: firstMissing + this.damagedLineCount }, sequence - 1);
  }

  /** An event that comes after a later one was either moved, and is then not missing, or is there twice. */
  private noteLateEvent(position: Position): void {
    const { association, sequence } = position;
    const index = this.listed.findIndex(
      (damage) => damage.association === association && damage.sequence <= sequence && sequence <= damage.lastSequence,
    );
    const known = this.listed[index];
    if (!known) this.add('repeated', position);
    else if (known.kind === 'missing') this.listed[index] = { ...known, kind: 'moved' };
  }

  private add(kind: Damage['kind'], { association, sequence }: Position, lastSequence = sequence): Damage {
    const damage = { kind, association, sequence, lastSequence };
    this.damagedLogs.add(association);
    if (this.listed.length < maxListed) this.listed.push(damage);
    return damage;
  }
}
