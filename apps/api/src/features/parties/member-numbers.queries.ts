import type { EnterpriseId } from '@jointly/kernel';
import { directory, wholeList, type EnterpriseDocument } from '@jointly/read-models';
import { defineQuery } from '../../core/queries/query';

/** The next member number: one more than the highest in the register, such as 13 after "M-12". Gaps are not filled. */
export const nextMemberNumber = (register: readonly EnterpriseDocument[]): number =>
  1 + Math.max(0, ...register.map(({ memberNumber }) => Number(memberNumber?.slice('M-'.length) ?? 0)));

/**
 * The member number of an enterprise, or the next free one if it is not registered yet. A registration that is sent
 * again keeps its number.
 */
export const memberNumberFor = defineQuery({
  waitsFor: [directory],
  // The answer must include the last registration, so that the next enterprise gets another number.
  latest: true,
  async answer(_viewer, id: EnterpriseId, { directory }): Promise<string> {
    const { entries } = await directory.enterprises(wholeList);
    return entries.find((enterprise) => enterprise.id === id)?.memberNumber ?? `M-${nextMemberNumber(entries)}`;
  },
});
