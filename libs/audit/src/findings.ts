// Collects the faults and remarks of a verification in the order of its inputs, also if two threads find them.
import { pick, sortBy } from 'es-toolkit';
import type { AssociationId } from '@jointly/kernel';
import type { Finding, Remark } from './checks/check';

/** The most faults, remarks and other ids that a verdict lists. All faults are counted. */
export const maxListed = 20;

interface NumberedFinding {
  readonly inputNumber: number;
  readonly finding: Finding;
}

export type FoundSoFar = Pick<Findings, 'faults' | 'remarks' | 'faultsInAll' | 'uncomparedFigureCount'>;

const mergeInOrder = (own: readonly NumberedFinding[], added: readonly NumberedFinding[]): NumberedFinding[] =>
  sortBy([...own, ...added], ['inputNumber']).slice(0, maxListed);

export class Findings {
  faults: NumberedFinding[] = [];
  remarks: NumberedFinding[] = [];
  faultsInAll = 0;
  uncomparedFigureCount = 0;
  /** How many of all faults may be only consequences of damage. */
  consequenceCount = 0;
  private inputNumber = 0;

  constructor(private readonly isIntact: (association: AssociationId) => boolean = () => true) {}

  beginNextInput(): void {
    this.inputNumber++;
  }

  /** Adds a remark of a check, as a fault unless it is harmless. */
  addRemark(location: Omit<Finding, 'says'>, remark: Remark, mostRemarks = maxListed): void {
    const finding = pick({ ...location, ...remark }, ['association', 'sequence', 'stream', 'says']);
    if (!remark.harmless) this.addFault(finding);
    else if (this.remarks.length < mostRemarks) this.remarks.push({ inputNumber: this.inputNumber, finding });
  }

  addFault({ association, sequence, stream, says }: Finding): void {
    this.faultsInAll++;
    const followsDamage = !this.isIntact(association);
    if (followsDamage) this.consequenceCount++;
    const finding = { association, sequence, ...(stream && { stream }), says, ...(followsDamage && { followsDamage }) };
    if (this.faults.length < maxListed) this.faults.push({ inputNumber: this.inputNumber, finding });
  }

  /** Adds what further checks found in the same inputs. For each input, their findings come last. */
  merge(found: FoundSoFar): void {
    this.faults = mergeInOrder(this.faults, found.faults);
    this.remarks = mergeInOrder(this.remarks, found.remarks);
    this.faultsInAll += found.faultsInAll;
    this.uncomparedFigureCount += found.uncomparedFigureCount;
  }
}
