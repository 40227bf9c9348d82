// A budget line that gets another name keeps its costs.
import { uniq } from 'es-toolkit';
import type { Map } from 'immutable';
import { inputRefusal, type Refusal } from '@jointly/kernel';
import type { BudgetLine } from './events';

type Renamed = readonly { readonly formerName: string; readonly name: string }[] | undefined;

/** The parts of a campaign that refer to budget lines by name. */
interface WithLines {
  readonly lines: readonly BudgetLine[];
  readonly costs: Map<string, { readonly line: string }>;
}

export const newNameOfLine = (renamed: Renamed, line: string): string =>
  renamed?.find(({ formerName }) => formerName === line)?.name ?? line;

export function withRenamedLines<Campaign extends WithLines>(campaign: Campaign, renamed: Renamed): Campaign {
  if (!renamed) return campaign;
  return {
    ...campaign,
    lines: campaign.lines.map((line) => ({ ...line, name: newNameOfLine(renamed, line.name) })),
    costs: campaign.costs.map((cost) => ({ ...cost, line: newNameOfLine(renamed, cost.line) })),
  };
}

/**
 * Returns the refusal for invalid renamings. Each former name must be in the approved budget, and each new name only in
 * the new budget (`lines`). Lines can neither merge nor swap names, since their costs would then be compared with the
 * price of another line.
 */
export function renamingRefusal(
  campaign: WithLines,
  lines: readonly BudgetLine[],
  renamed: Renamed = [],
): Refusal | undefined {
  const hasLine = (budget: readonly BudgetLine[], name: string) => budget.some((line) => line.name === name);
  const names = renamed.flatMap(({ formerName, name }) => [formerName, name]);
  const areValid = renamed.every(
    ({ formerName, name }) =>
      hasLine(campaign.lines, formerName) && !hasLine(campaign.lines, name) && hasLine(lines, name),
  );
  return areValid && uniq(names).length === names.length
    ? undefined
    : inputRefusal('renamed', 'must give approved lines new names that no other line has');
}
