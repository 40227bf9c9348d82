// Two officers may not be enough to approve a record in which their own firms have a stake. That depends on the typed
// figures, so these forms ask `recordThirdPerson`. Other forms ask `outlooks`, which knows only ids.
import type { VariablesOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query RecordThirdPerson(
    $figures: RecordFiguresInput
    $settlement: RecordSettlement
    $partyName: String
    $partyMemberId: ID
    $corrects: ID
    $withdraws: ID
  ) {
    recordThirdPerson(
      figures: $figures
      settlement: $settlement
      partyName: $partyName
      partyMemberId: $partyMemberId
      corrects: $corrects
      withdraws: $withdraws
    ) {
      need
      hasNobody
    }
  }
`);

/** Says that a change of a record will need a third person, and what avoids that. Empty if two officers are enough. */
export async function warnOfThirdPerson(visit: MemberVisit, change: VariablesOf<typeof document>): Promise<string> {
  const data = await visit.query(document, change);
  const { need, hasNobody } = unlessWithheld(() => data.recordThirdPerson) ?? {};
  if (!need || need === 'NOT_NEEDED') return '';
  const reason = visit.t(`recorded.thirdPerson.${need}`);
  const remedy = visit.t(need === 'ABOVE_LIMIT' ? 'frame.tooFewApprovers' : 'frame.thirdPersonIsMissing');
  return hasNobody ? `${reason} ${remedy}` : reason;
}
