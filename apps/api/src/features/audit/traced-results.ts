// Splits the saving that the query `results` shows into its parts: joint actions, or the members in one joint action.
import { Type } from '@sinclair/typebox';
import { orderBy, pick } from 'es-toolkit';
import { addUpLists, resultRowShape, type ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { described, groupBy, idsOf } from '@jointly/kernel';
import { defineDocument, type Scope } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import type { VisibleLog } from './log-entries';
import { subjectShape } from './log-entry-shapes';
import { loadNames } from './names';

const amountNames = [
  'saved',
  'membersSaved',
  'borneByAssociation',
  'costAlone',
  'costTogether',
  'subsidy',
  'incomeAlone',
  'incomeTogether',
  'gained',
  'softSaved',
] as const;

const amounts = pick(resultRowShape.properties, amountNames);

const totalShape = defineDocument('TracedSaving', 'A saving of all times, by the rule of `results`.', amounts);

const partShape = defineDocument('TracedSavingPart', 'What one joint action, or one member in it, adds to the total.', {
  of: described(subjectShape, 'The joint action or the member.'),
  ...amounts,
});

export const tracedResultFields = {
  total: described(totalShape, 'The saving that `results` shows. Each bill counts once.'),
  parts: described(
    Type.Array(partShape),
    'The largest first. Joint actions add up to `total.saved`, and the members in one to `total.membersSaved`.',
  ),
};

/** Groups the result lines by joint action or, within one, by member. The association's own lines have the key ''. */
async function readParts(subject: Scope, { results }: ReadModels): Promise<ReadonlyMap<string, readonly ResultLine[]>> {
  if (!subject.action && !subject.enterprise)
    return new Map((await results.linesByAction()).map((lines) => [lines[0]?.action.id ?? '', lines]));
  const lines = await results.lines(subject);
  return groupBy(lines, ({ action, enterprise }) => (subject.action ? (enterprise ?? '') : action.id));
}

export async function traceResults(subject: Scope, { scope, models }: VisibleLog) {
  const { currency } = await requireAssociation(models);
  const addUp = (lists: readonly (readonly ResultLine[])[]) => pick(addUpLists(lists, currency), amountNames);
  const byPart = await readParts(subject, models);
  const sums = [...byPart]
    .map(([id, lines]) => ({ id, sum: addUp([lines]) }))
    .filter(({ id, sum }) => id !== '' && Object.values(sum).some(({ minor }) => minor !== 0));
  const names = await loadNames(idsOf(sums), scope, models);
  const parts = sums.map(({ id, sum }) => ({ of: { id, name: names.get(id) ?? null }, ...sum }));
  return {
    total: addUp([...byPart.values()]),
    parts: orderBy(parts, [({ saved }) => saved.minor, ({ of: subject }) => subject.id], ['desc', 'asc']),
  };
}
