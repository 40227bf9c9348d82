// The saving that `results` shows, with the joint actions or members that it consists of.
import { Type } from '@sinclair/typebox';
import { orderBy, pick } from 'es-toolkit';
import { addUpResults, resultRowShape, type ResultLine } from '@jointly/indicators';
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

export async function traceResults(subject: Scope, { scope, models }: VisibleLog) {
  const { currency } = await requireAssociation(models);
  const addUp = (lines: readonly ResultLine[]) => pick(addUpResults(lines, currency), amountNames);
  const lines = await models.results.lines(subject);
  const sums = [...groupBy(lines, ({ action, enterprise }) => (subject.action ? (enterprise ?? '') : action.id))]
    .map(([id, ofPart]) => ({ id, sum: addUp(ofPart) }))
    .filter(({ id, sum }) => id !== '' && Object.values(sum).some(({ minor }) => minor !== 0));
  const names = await loadNames(idsOf(sums), scope, models);
  const parts = sums.map(({ id, sum }) => ({ of: { id, name: names.get(id) ?? null }, ...sum }));
  return {
    total: addUp(lines),
    parts: orderBy(parts, [({ saved }) => saved.minor, ({ of }) => of.id], ['desc', 'asc']),
  };
}
