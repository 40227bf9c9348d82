// The mutations that join two entries of one enterprise or person, and separate them again.
import { compact, uniq } from 'es-toolkit';
import { MalformedCommand } from '@jointly/event-store';
import { associationBook, isHistory, JoinEntries, joinRefusal, SeparateEntries } from '@jointly/domain';
import type { PersonId } from '@jointly/kernel';
import { directory, history } from '@jointly/read-models';
import type { MutationContext, MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { Node } from '../../core/graphql/types/interfaces';
import { changedEntity } from '../../core/commands/payload';
import type { Identified } from '../../core/entities/entity-registry';
import { defineQuery } from '../../core/queries/query';
import { hasEnded } from './has-ended';

/**
 * Looks up an enterprise or a person that may be joined to another entry. `hasHistory` says whether the entry has
 * events that count as a history, or has duplicates of its own. `personIds` are the delegates of an enterprise, and
 * `enterpriseIds` are the enterprises that a person acts for.
 */
const duplicateEntry = defineQuery({
  waitsFor: [directory, history],
  latest: true,
  async answer(_viewer, { id }: Identified, models) {
    const isPerson = id.startsWith('person_');
    // The entry's account with the association is left out, since the command checks that account itself.
    const excludedAccountId = `${associationBook}-${id}`;
    const [eventTypes, [entry], allMandates] = await Promise.all([
      models.history.typesAbout(id, excludedAccountId),
      isPerson ? models.directory.personsById([id]) : models.directory.enterprisesById([id]),
      isPerson ? models.directory.mandatesOfPerson(id as PersonId) : models.directory.mandatesOfEnterprise(id),
    ]);
    const mandates = allMandates.filter((mandate) => !hasEnded(mandate, models.clock.now()));
    return {
      hasHistory: eventTypes.some(isHistory) || Boolean(entry?.duplicateIds?.length),
      personIds: isPerson ? [] : uniq(mandates.map(({ personId }) => personId)),
      enterpriseIds: isPerson ? uniq(mandates.map(({ enterpriseId }) => enterpriseId)) : [],
    };
  },
});

/**
 * Refuses an entry that has a history. Call it only after the command was tried, so that a person without the right to
 * send the command does not learn whether the entry has a history.
 * @throws MalformedCommand
 */
export async function requireNoHistory({ ask }: MutationContext, id: string): Promise<void> {
  if ((await ask(duplicateEntry, { id })).hasHistory) throw new MalformedCommand([joinRefusal('ENTRY_HAS_HISTORY')]);
}

/**
 * Sends `JoinEntries` with the facts that only the read models have: the duplicate's mandates, and who has a history.
 */
const join: MutationHandler = async (work, data) => {
  const duplicateId = data['duplicateId'] as string;
  const originalId = data['originalId'] as string;
  const { hasHistory, ...linkedByMandate } = await work.ask(duplicateEntry, { id: duplicateId });
  const original = await work.ask(duplicateEntry, { id: originalId });
  const withHistory = compact([hasHistory && duplicateId, original.hasHistory && originalId]);
  return work.send(JoinEntries, { ...data, ...linkedByMandate, withHistory });
};

const returns = [changedEntity(Node)];

export const duplicateMutations = [
  mutation(JoinEntries, { returns, handle: join }),
  mutation(SeparateEntries, { returns }),
];
