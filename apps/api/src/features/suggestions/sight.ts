// Who sees a suggestion, and who sees its answers.
import { isMember } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { orThrow } from '@jointly/kernel';
import { directory, suggestions, type SuggestionDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { loadEnterprise } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

export const suggestionModels = [suggestions, directory];

/** A coordinator whose role is limited manages only the suggestions from its clusters. */
const managesSuggestion = (viewer: Viewer, { clusterId }: SuggestionDocument): boolean =>
  viewer.officersAs(['COORDINATOR', 'TREASURER'], [clusterId]).includes(viewer.person);

/** Officers and members see suggestions. Former members, auditors and programme staff see none. */
export async function seesSuggestions(viewer: Viewer, models: ReadModels): Promise<boolean> {
  if (viewer.hasOfficeAnywhere) return true;
  for (const id of await viewer.ownEnterprises()) if (isMember(await loadEnterprise(id, models))) return true;
  return false;
}

export async function seesAllAnswers(viewer: Viewer, id: string, models: ReadModels): Promise<boolean> {
  const suggestion = await requireSuggestion(id, models);
  return suggestion.disclosure === 'OPEN' || managesSuggestion(viewer, suggestion);
}

/** A closed suggestion is hidden from all but its author and those who manage it. */
export async function suggestionsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  if (!(await seesSuggestions(viewer, models))) return [];
  const visible = await filterAsync(
    await models.suggestions.byIds(ids),
    async (suggestion) =>
      suggestion.status !== 'CLOSED' ||
      managesSuggestion(viewer, suggestion) ||
      viewer.actsFor(suggestion.enterpriseId),
  );
  return visible.map((suggestion): SuggestionDocument => {
    const hasExpired = suggestion.status === 'OPEN' && suggestion.expiresAt <= models.clock.now();
    return hasExpired ? { ...suggestion, status: 'EXPIRED' } : suggestion;
  });
}

export const requireSuggestion = async (id: string, models: ReadModels): Promise<SuggestionDocument> =>
  orThrow((await models.suggestions.byIds([id]))[0], 'the suggestion');
