// Tells the person who approves which officers have stated an interest in the supplier or buyer.
import { flatMapAsync, uniq } from 'es-toolkit';
import { EntryDetail, listChanges, listOutsideParties } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { ProposalDocument } from '@jointly/read-models';

/**
 * Returns the officers' names as a line among the proposal's changes. The line has no value before, only one after.
 * @param state the state of the stream in which the proposal waits
 */
export async function partyInterests({ data }: ProposalDocument, state: unknown, { directory }: ReadModels) {
  const interests = await flatMapAsync(listOutsideParties(data, state), (id) => directory.interestsIn(id));
  const personIds = uniq(interests.map(({ personId }) => personId));
  return listChanges({}, { interestedOfficers: personIds.map((id) => new EntryDetail(id, 'name')) }, {});
}
