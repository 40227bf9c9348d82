// Splits the saving that the query `results` shows into its parts: joint actions, or the members in one joint action.
import { Type } from '@sinclair/typebox';
import { once, orderBy, pick } from 'es-toolkit';
import { addUpLists, resultRowShape, type ResultLine } from '@jointly/indicators';
import { described, groupBy, idsOf } from '@jointly/kernel';
import { defineDocument, type Scope } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import { readBacking } from '../accounts/saving-backing';
import type { VisibleLog } from './log-entries';
import { subjectShape } from './log-entry-shapes';
import { loadNames } from './names';

const amountNames = [
  'saved',
  'membersSaved',
  'borneByAssociation',
  'uncounted',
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

/** The key for the association's own lines, which name no member. They count in the total, but are no part. */
const associationsKey = '';

/** Groups the result lines by joint action or, within one, by member. */
async function readParts(
  subject: Scope,
  { scope: { end }, models: { results } }: VisibleLog,
): Promise<ReadonlyMap<string, readonly ResultLine[]>> {
  const isWholeAssociation = !subject.action && !subject.enterprise;
  if (isWholeAssociation) {
    const linesOfEachAction = await results.linesByAction();
    return new Map(linesOfEachAction.map((lines) => [lines[0]?.action.id ?? associationsKey, lines]));
  }
  // `end` is the end of an auditor's permit. An entry that was made later can have lines on both sides of it.
  const lines = (await results.lines(subject)).filter(({ at }) => !end || at < end);
  if (subject.action) return groupBy(lines, ({ enterprise }) => enterprise ?? associationsKey);
  return groupBy(lines, ({ action }) => action.id);
}

/** Returns the total and its parts, for the query `savingTrace`. A part whose amounts are all zero is left out. */
export async function traceResults(subject: Scope, { scope, models }: VisibleLog) {
  const { currency } = await requireAssociation(models);
  const addUp = (lists: readonly (readonly ResultLine[])[]) => pick(addUpLists(lists, currency), amountNames);
  const byPart = await readParts(subject, { scope, models });
  const sums = [...byPart]
    .map(([id, lines]) => ({ id, sum: addUp([lines]) }))
    .filter(({ id }) => id !== associationsKey)
    .filter(({ sum }) => Object.values(sum).some(({ minor }) => minor !== 0));
  const names = await loadNames(idsOf(sums), scope, models);
  const parts = sums.map(({ id, sum }) => ({ of: { id, name: names.get(id) ?? null }, ...sum }));
  return {
    total: addUp([...byPart.values()]),
    loadBacking: once(() => readBacking([...byPart.values()].flat(), models)),
    parts: orderBy(parts, [({ saved }) => saved.minor, ({ of: subject }) => subject.id], ['desc', 'asc']),
  };
}
