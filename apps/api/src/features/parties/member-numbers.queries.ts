import {
  enterpriseStream,
  keepsReservedNumber,
  legalIdentityStream,
  type EnterpriseState,
  type LegalIdentityState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId } from '@jointly/kernel';
import { directory, wholeList } from '@jointly/read-models';
import { memberNumberKey } from '@jointly/tables';
import { defineQuery } from '../../core/queries/query';

/** Finds the id of the enterprise for which a number is reserved. Undefined if a correction has freed the number. */
export async function findOwnerId(number: string, models: ReadModels): Promise<string | undefined> {
  const { association } = models;
  const legalIdentity = models.legalIdentityKey(association, number);
  const reservation = await models.load<LegalIdentityState>(legalIdentityStream(association, legalIdentity));
  const { enterpriseId } = reservation.state;
  if (enterpriseId === undefined) return undefined;
  const owner = await models.load<EnterpriseState>(enterpriseStream(association, enterpriseId));
  return keepsReservedNumber(owner.state, legalIdentity) ? enterpriseId : undefined;
}

/**
 * The next member number: one more than the highest, such as 13 after "M-12" or "m012". Gaps are not filled. A number
 * that was entered as a registration number is passed over.
 */
export async function nextMemberNumber(numbers: readonly (string | null | undefined)[], models: ReadModels) {
  let next =
    1 + Math.max(0, ...numbers.map((number) => Number(/^m (\d{1,6})$/.exec(memberNumberKey(number ?? ''))?.[1] ?? 0)));
  while (await findOwnerId(`M-${next}`, models)) next++;
  return next;
}

export const isNumberOfAnother = defineQuery({
  waitsFor: [directory],
  latest: true,
  async answer(viewer, { id, number }: Readonly<Record<'id' | 'number', string>>, models): Promise<boolean> {
    // Anybody else is refused for lack of the role.
    if (!viewer.holds('COORDINATOR')) return false;
    const { entries } = await models.directory.enterprises(wholeList);
    return entries.some(
      (entry) =>
        entry.id !== id && entry.memberNumber && memberNumberKey(entry.memberNumber) === memberNumberKey(number),
    );
  },
});

/**
 * The member number of an enterprise, or the next free one if it is not registered yet. A registration that is sent
 * again keeps its number.
 */
export const memberNumberFor = defineQuery({
  waitsFor: [directory],
  // The answer must include the last registration, so that the next enterprise gets another number.
  latest: true,
  async answer(_viewer, id: EnterpriseId, models): Promise<string> {
    const { entries } = await models.directory.enterprises(wholeList);
    const numbers = entries.map(({ memberNumber }) => memberNumber);
    const registered = entries.find((enterprise) => enterprise.id === id && !enterprise.hasOwnNumber);
    return registered?.memberNumber ?? `M-${await nextMemberNumber(numbers, models)}`;
  },
});
