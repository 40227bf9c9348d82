// A split is an expense that one member has paid and shares with others. It can take effect between them without an
// officer's approval, but it counts in the association's results only after officers have checked it. This file lists
// the splits that wait for such a check, and says how far the checks of one split have come.
import { Type } from '@sinclair/typebox';
import { countChecks, everMandated, listAgreedParts, personIdSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described } from '@jointly/kernel';
import { defineDocument, directory, numberVersion, recordedActions, recordedActionShape } from '@jointly/read-models';
import { defineField } from '../../../core/fields/define-field';
import { filterAsync } from '../../../core/queries/filter-async';
import { loadEnterprise } from '../../../core/queries/states';
import type { Viewer } from '../../../core/rights/viewer';
import { isStillReminded, type FindTasks } from '../../joint-actions/tasks';
import { recordsShownTo } from '../record.fields';

const mostListed = 50;

/**
 * Lists the splits that another firm has confirmed, and that the viewer has not checked yet. Officers can't check the
 * split of a firm for which they have ever acted.
 */
async function listToCheck(viewer: Viewer, models: ReadModels) {
  if (!viewer.hasOfficeAnywhere) return [];
  const confirmed = (await models.recordedActions.toCheck()).filter(
    (record) => listAgreedParts(record, record.linkedFirms).length > 0 && !record.checks?.[viewer.person],
  );
  const checkable = await filterAsync(confirmed, async ({ id, splitBy = '' }) => {
    const { isCoordinatorOrTreasurer } = await viewer.within(id);
    return isCoordinatorOrTreasurer && !everMandated(await loadEnterprise(splitBy, models), viewer.person);
  });
  return checkable.slice(-mostListed);
}

/** A missing check holds nobody up, so its task ends after a while. The split stays in `splitsToCheck`. */
export const findSplitsToCheck: FindTasks = async ({ viewer, models }) =>
  (await listToCheck(viewer, models))
    .filter(({ enteredAt }) => isStillReminded(enteredAt, models))
    .map(({ id }) => ({ command: 'checkSplit', dueAt: null, subjectId: id }));

export const splitsToCheck = defineField('Query', 'splitsToCheck', {
  description: `The latest ${mostListed} splits that another member has confirmed, and that wait for the viewer’s \`checkSplit\`.`,
  type: [recordedActionShape],
  pageSize: mostListed,
  waitsFor: [recordedActions, directory],
  async answer(viewer, _args, models) {
    const ids = (await listToCheck(viewer, models)).map(({ id }) => id);
    return recordsShownTo(viewer, ids, models);
  },
});

const checkShape = defineDocument('SplitCheck', 'How far officers have checked a split that nobody approved.', {
  version: described(Type.Integer(), 'The number of the present version, for `checkSplit`.'),
  checkerIds: described(Type.Array(personIdSchema), 'The officers who said that it may count.'),
  isLeftOut: described(Type.Boolean(), 'Whether an officer said that it may not, and none that it may.'),
});

export const checkOfSplit = defineField(recordedActionShape, 'check', {
  description: 'Null unless it is a split that nobody approved. Each correction needs new checks.',
  type: checkShape,
  nullable: true,
  waitsFor: [recordedActions],
  async answer(_viewer, { id }, models) {
    const [record] = await models.recordedActions.recordsById([id]);
    if (!record?.checksNeeded) return null;
    const verdicts = Object.entries(record.checks ?? {});
    const checkerIds = verdicts.flatMap(([person, mayCount]) => (mayCount ? person : []));
    return { version: numberVersion(record), checkerIds, isLeftOut: verdicts.length > 0 && countChecks(record) === 0 };
  },
});
