// Applies the rules to the part of the log that a reader may see.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sql } from 'kysely';
import { orderBy } from 'es-toolkit';
import { isWithin, type Permit } from '@jointly/domain';
import { groupBy, indexBy, partId } from '@jointly/kernel';
import { parseDocument } from '../documents';
import type { Reader } from '../reader';
import type { Finding, FindingRule } from './documents';
import { mostSteps, type Observation, type Observed } from './observed';
import type { findings } from './projection';
import type { Notes } from './tables';
import { rules } from './rules';
import { inOrder, type Found } from './rules/rule';

/** The joint actions and the period that a reader may see. Empty for all. */
export type Limits = Pick<Permit['scope'], 'actions' | 'start' | 'end'>;

const allRules = Object.keys(rules) as FindingRule[];
const allKinds = ['purchase', 'round', 'late', 'change', 'rule', 'relief', 'paper', 'approvals', 'ownMatters'] as const;

/** Other requests are answered after this many observations were read, and after each rule. */
const rowsInStep = 500;

export class FindingQueries {
  constructor(private readonly reader: Reader<typeof findings>) {}

  /** The findings by rule, the latest first within each. Under limits, only those within one joint action. */
  async all(limits: Limits = {}): Promise<Finding[]> {
    const isFull = !limits.actions && !limits.start && !limits.end;
    const observed = await this.observed(isFull ? allKinds : ['purchase', 'paper']);
    return this.find(allRules, isFull ? [observed] : byAction(observed, limits), limits);
  }

  /** The findings about which people are warned before they approve a baseline or an award. */
  async beforeApproval(): Promise<Finding[]> {
    const observed = await this.observed(['purchase', 'round']);
    return this.find(['SPLIT_PURCHASES', 'HIGH_BASELINE'], [observed], {});
  }

  private async find(names: FindingRule[], parts: readonly Observed[], limits: Limits) {
    const answers = await this.reader.find('notes');
    const notes = indexBy(answers, 'findingId');
    const all: Finding[][] = [];
    for (const rule of names) {
      const found = parts.flatMap(rules[rule]).filter(({ steps }) => steps.every(({ at }) => isWithin(limits, at)));
      const shown = found.map((one) => toFinding(rule, one, notes));
      all.push(orderBy(shown, [(one) => one.sequences.at(-1)!], ['desc']));
      await nextTurn();
    }
    return all.flat();
  }

  private async observed(kinds: readonly Observation['kind'][]): Promise<Observed> {
    const byKey = new Map<string, Observation>();
    for (const kind of kinds) {
      // An observation that changes meanwhile gets a higher number, and is read again.
      for (let after: readonly [number, number] | undefined = [0, 0]; after; await nextTurn()) {
        const rows = await this.page(kind, after);
        for (const row of rows) byKey.set(row.key, parseDocument(row));
        after = rows.length < rowsInStep ? undefined : [rows.at(-1)!.sequence, rows.at(-1)!.rowid];
      }
    }
    return Object.fromEntries(groupBy(byKey.values(), ({ kind }) => kind));
  }

  private page(kind: string, [sequence, rowid]: readonly [number, number]) {
    return this.reader
      .from('observed', { kind })
      .select(['key', 'document', 'sequence', sql<number>`rowid`.as('rowid')])
      .where(sql<boolean>`(sequence, rowid) > (${sequence}, ${rowid})`)
      .orderBy('sequence')
      .orderBy(sql`rowid`)
      .limit(rowsInStep)
      .execute();
  }
}

/** The observations of each joint action within the limits, each by themselves. */
function byAction({ purchase = [], paper = [] }: Observed, limits: Limits): Observed[] {
  const isNamed = (id: string) => limits.actions?.includes(id) ?? true;
  const purchases = purchase.filter(({ id, opened }) => isNamed(id) && isWithin(limits, opened.at));
  const papers = paper.flatMap((one) => {
    const uses = one.uses.filter(({ actionId, at }) => isNamed(actionId) && isWithin(limits, at));
    return [...groupBy(uses, ({ actionId }) => actionId).values()].map((group) => ({ ...one, uses: group }));
  });
  return [...purchases.map((one) => ({ purchase: [one] })), ...papers.map((one) => ({ paper: [one] }))];
}

function toFinding(
  rule: FindingRule,
  { key, steps, parts = [], ...details }: Found,
  notes: Map<string, Notes>,
): Finding {
  const id = partId('finding', rule, String(key));
  const orderedSteps = inOrder(steps);
  const [first, last] = [orderedSteps[0]!, orderedSteps.at(-1)!];
  const answer = notes.get(id);
  return {
    id,
    rule,
    personIds: [],
    firstAt: first.at,
    lastAt: last.at,
    ...details,
    parts: parts.slice(-mostSteps),
    sequences: orderedSteps.slice(-mostSteps - 1).map(({ sequence }) => sequence),
    notes: answer?.notes ?? [],
    isAnswered: answer !== undefined && answer.sequence > last.sequence,
  };
}
