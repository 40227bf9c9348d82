// Finds the members of a list in the register.
import { legalIdentityStream, type LegalIdentityState } from '@jointly/domain';
import type { AssociationId } from '@jointly/kernel';
import { directory, type EnterpriseDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineQuery } from '../../core/queries/queries';
import { hasEnded } from './has-ended';
import { nextMemberNumber } from './member-numbers';

/** A registered enterprise, with the details that a list may correct. */
export interface KnownMember {
  readonly id: string;
  readonly name: string | null;
  readonly village: string | null;
  readonly isMember: boolean;
  readonly delegates: readonly KnownDelegate[];
}

/** A delegate of the enterprise. The mandate may still wait for confirmation. */
export interface KnownDelegate {
  readonly id: string;
  readonly name: string | null;
  readonly phone: string | null;
  readonly otherPhones: string | null;
  readonly email: string | null;
  readonly sex: string | null;
  readonly yearOfBirth: string | null;
}

interface Listed {
  readonly id?: string;
  /** The keyed hash of its registration number or, if it has none, of its name. */
  readonly legalIdentity: string;
  readonly registrationNumber?: string;
}

/** Finds members by their ids, their registration numbers or their member numbers. */
export const listedAlready = defineQuery({
  waitsFor: [directory.name],
  latest: true,
  answer: async ({ association }, members: readonly Listed[], models) => {
    const { entries } = await models.directory.enterprises(association, { first: 100_000 });
    const byId = new Map(entries.map((entry) => [entry.id as string, entry]));
    const byNumber = new Map(entries.flatMap((entry) => (entry.memberNumber ? [[entry.memberNumber, entry]] : [])));
    const find = async ({ id = '', legalIdentity, registrationNumber = '' }: Listed) => {
      const { state } = await models.load<LegalIdentityState>(legalIdentityStream(association, legalIdentity));
      const found = byId.get(id) ?? byNumber.get(registrationNumber) ?? byId.get(state.enterpriseId ?? '');
      return found ? knownOf(association, found, models) : null;
    };
    return { known: await Promise.all(members.map(find)), nextNumber: nextMemberNumber(entries) };
  },
});

async function knownOf(
  association: AssociationId,
  entry: EnterpriseDocument,
  models: ReadModels,
): Promise<KnownMember> {
  const mandates = await models.directory.mandatesFor(association, entry.id);
  const now = models.clock.now();
  const current = mandates.filter((one) => !hasEnded(one, now)).map(({ personId }) => personId);
  const persons = current.length > 0 ? await models.directory.personsById(association, current) : [];
  const { name: decrypted } = models;
  return {
    id: entry.id,
    name: decrypted(entry.name),
    village: decrypted(entry.village),
    isMember: entry.membership === 'MEMBER',
    delegates: persons.map((one) => ({
      id: one.id,
      name: decrypted(one.corrections?.name ?? one.name),
      phone: decrypted(one.newPhone ?? one.phone),
      otherPhones: decrypted(one.otherPhones),
      email: decrypted(one.newEmail ?? one.email),
      sex: decrypted(one.sex),
      yearOfBirth: decrypted(one.yearOfBirth),
    })),
  };
}
