// Tells an officer with a firm that the figures leave out the joint actions of one or two members.
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query IncompleteSums($clusterId: ID) {
    hasIncompleteSums(clusterId: $clusterId)
  }
`);

export const hasIncompleteSums = async ({ query }: MemberVisit, clusterId: string | null = null) =>
  Boolean((await query(document, { clusterId })).hasIncompleteSums);

/** The notice as the last row of a download. */
export const listNoticeRows = ({ t }: MemberVisit, isIncomplete: boolean) =>
  isIncomplete ? [[t('programme.incompleteSums')]] : [];
