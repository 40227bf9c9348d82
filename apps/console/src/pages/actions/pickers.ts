// What people choose from where a command needs an id.
import { unlessWithheld } from '../../api/withheld';
import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import type { Named } from '../../parts/pickers/parties';
import type { subjectDocument } from './subject.query';
import type { ResultField } from '../../api/graphql';

export type Subject = Extract<ResultField<typeof subjectDocument, 'node'>, { viewerActions: unknown }>;

/** The parts as options of a field, each named by its `words`. Empty if the viewer may not see them. */
const toOptions = <Part extends { readonly id: string }>(
  parts: () => readonly Part[] | null | undefined,
  words: (part: Part) => readonly (string | null | undefined)[],
): Named[] =>
  unlessWithheld(() => parts()?.map((part) => ({ id: part.id, name: joinWithCommas(...words(part)) }))) ?? [];

/** The parts of a joint action, by the name of the field that takes their id. */
export function listParts({ format }: MemberVisit, subject: Subject): Readonly<Record<string, readonly Named[]>> {
  const grantId = toOptions(
    () => ('fundings' in subject ? subject.fundings.flatMap(({ grants }) => grants) : []),
    (one) => [one.grantor, format.money(one.amount)],
  );
  switch (subject.__typename) {
    case 'BulkPurchase':
      return {
        deliveryId: toOptions(
          () => subject.deliveries,
          (one) => [format.day(one.recordedAt), format.quantity(one.quantity)],
        ),
      };
    case 'Campaign':
      return {
        grantId,
        costId: toOptions(
          () => subject.campaignCosts,
          (one) => [`${one.line}`, format.money(one.amount)],
        ),
      };
    case 'Consortium':
      return {
        grantId,
        guaranteeId: toOptions(
          () => subject.guarantees,
          (one) => [one.enterprise?.name, format.money(one.debt)],
        ),
      };
    case 'SharedAsset':
      return {
        grantId,
        costId: toOptions(
          () => subject.assetCosts?.nodes.filter(({ voidedAt }) => !voidedAt),
          (one) => [format.day(one.incurredAt), format.money(one.amount)],
        ),
        maintenanceId: toOptions(
          () => subject.maintenance.nodes.filter(({ completedAt }) => !completedAt),
          (one) => [one.title, one.start && format.day(one.start)],
        ),
        readingId: toOptions(
          () => subject.readings?.nodes,
          (one) => [format.day(one.at), format.number(one.reading)],
        ),
        runId: toOptions(
          () => subject.runs.nodes,
          (one) => [one.title, format.day(one.start)],
        ),
      };
    default:
      return {};
  }
}
