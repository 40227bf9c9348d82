// The check of the rules takes more than half of a verification, so a caller may run it in another thread. The caller
// turns each input into a message for `RulesApart`, and passes the result to the verdict of all other checks.
import { pick } from 'es-toolkit';
import type { Check, Finding, Remark } from './checks/check';
import { rules } from './checks/rules';
import { parseEntry, type ParsedEntry } from './entry';
import type { ShownFigure } from './figures/figures';
import { Findings, type FoundSoFar } from './findings';
import type { AuditInput } from './input';
import { checkEntry, checkFigure, isForChecks } from './run-checks';

/** An event is sent as text, which is quicker to parse again than its objects are to copy. */
type EventMessage = { readonly is: 'event' } & Pick<ParsedEntry, 'sequence' | 'body' | 'isVote'>;

export type RulesMessage = EventMessage | { readonly is: 'skipped' } | ShownFigure;

export interface RulesResult {
  readonly found: FoundSoFar;
  readonly atEnd: readonly (Finding & Remark)[];
}

/** @param isIntact what `Verification.take` returned for this input */
export function toRulesMessage(input: AuditInput, isIntact = true): RulesMessage {
  if (isIntact && input.is === 'shown' && isForChecks(input)) return input;
  if (!isIntact || input.is !== 'event') return { is: 'skipped' };
  const { sequence, body, isVote } = input.entry;
  return { is: 'event', sequence, body, isVote };
}

/** Reads a body as the end of an export's line. In a forged line, further fields can follow the event. */
function parseBody({ sequence, body, isVote }: EventMessage): ParsedEntry {
  const { data } = JSON.parse(`{"data":${body}}`) as { readonly data: ParsedEntry['read'] };
  return Object.assign(parseEntry(sequence, body, data), { isVote });
}

export class RulesApart {
  private readonly check: Check;
  private readonly findings = new Findings();

  constructor(hasServerFigures: boolean) {
    this.check = rules(hasServerFigures);
  }

  take(message: RulesMessage): void {
    const { check, findings } = this;
    findings.beginNextInput();
    if (message.is === 'event') checkEntry([check], parseBody(message), findings);
    if (message.is === 'shown') checkFigure([check], message, findings);
  }

  result(): RulesResult {
    const found = pick(this.findings, ['faults', 'remarks', 'faultsInAll', 'uncomparedFigureCount']);
    return { found, atEnd: this.check.atEnd?.() ?? [] };
  }
}
