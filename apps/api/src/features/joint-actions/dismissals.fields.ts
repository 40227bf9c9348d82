// A member can dismiss an invitation to a joint action, or a reminder to collect its goods, so that its home page no
// longer shows it. This file has the mutation for that, and the filter that leaves dismissed entries out of lists.
import { ID } from '@nestjs/graphql';
import { dismissalsStream, SetReminder, type Dismissals } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { enterpriseShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { stateLoader } from '../../core/queries/states';
import type { ToDo } from './tasks';

const loadDismissals = stateLoader<Dismissals>(dismissalsStream);

/** Leaves out the entries that their member has dismissed. An entry without a `dismissalId` can't be dismissed. */
export const keepUndismissed = <Entry extends Pick<ToDo, 'enterpriseId' | 'dismissalId'>>(
  entries: readonly Entry[],
  models: ReadModels,
): Promise<Entry[]> =>
  filterAsync(entries, async ({ enterpriseId, dismissalId }) => {
    if (!enterpriseId || !dismissalId) return true;
    return !(await loadDismissals(enterpriseId, models)).subjectIds.includes(dismissalId);
  });

export const dismissedIds = defineField(enterpriseShape, 'dismissedIds', {
  description: 'The last 100 reminders that it has dismissed with `setReminder`. Empty unless the viewer acts for it.',
  type: [ID],
  waitsFor: [],
  answer: async (viewer, { id }, models) =>
    (await viewer.actsFor(id)) ? (await loadDismissals(id, models)).subjectIds : [],
});

export const setReminder = mutation(SetReminder);
