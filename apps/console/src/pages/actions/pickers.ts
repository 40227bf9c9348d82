// What people choose from where a command needs an id.
import type { ResultOf } from 'gql.tada';
import { allOf } from '../../api/all';
import { unlessWithheld } from '../../api/withheld';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';
import { sortedByName } from '../parties/members-by-name';
import { membersDocument, peopleDocument, suppliersDocument, type subjectDocument } from './subject.query';

export type Subject = Extract<NonNullable<ResultOf<typeof subjectDocument>['node']>, { viewerActions: unknown }>;

export interface Named {
  readonly id: string;
  readonly name: string | null;
}

const named = <Part extends { readonly id: string }>(
  parts: () => readonly Part[] | null | undefined,
  words: (part: Part) => readonly (string | null | undefined)[],
): Named[] =>
  unlessWithheld(() => parts()?.map((part) => ({ id: part.id, name: joinWithCommas(...words(part)) }))) ?? [];

/** The parts of a joint action, by the name of the field that takes their id. */
export function partsOf({ format }: MemberVisit, subject: Subject): Readonly<Record<string, readonly Named[]>> {
  const grantId = named(
    () => ('fundings' in subject ? subject.fundings.flatMap(({ grants }) => grants) : []),
    (one) => [one.grantor, format.money(one.amount)],
  );
  switch (subject.__typename) {
    case 'BulkPurchase':
      return {
        deliveryId: named(
          () => subject.deliveries,
          (one) => [format.day(one.recordedAt), format.quantity(one.quantity)],
        ),
      };
    case 'Campaign':
      return {
        grantId,
        costId: named(
          () => subject.campaignCosts,
          (one) => [`${one.line}`, format.money(one.amount)],
        ),
      };
    case 'Consortium':
      return {
        grantId,
        guaranteeId: named(
          () => subject.guarantees,
          (one) => [one.enterprise?.name, format.money(one.debt)],
        ),
      };
    case 'SharedAsset':
      return {
        grantId,
        costId: named(
          () => subject.assetCosts?.nodes.filter(({ voidedAt }) => !voidedAt),
          (one) => [format.day(one.incurredAt), format.money(one.amount)],
        ),
        maintenanceId: named(
          () => subject.maintenance.nodes.filter(({ completedAt }) => !completedAt),
          (one) => [one.title, one.start && format.day(one.start)],
        ),
        readingId: named(
          () => subject.readings?.nodes,
          (one) => [format.day(one.at), format.number(one.reading)],
        ),
        runId: named(
          () => subject.runs.nodes,
          (one) => [one.title, format.day(one.start)],
        ),
      };
    default:
      return {};
  }
}

async function members(visit: MemberVisit): Promise<Named[]> {
  const all = await allOf(async (after) => {
    const data = await visit.query(membersDocument, { after });
    return unlessWithheld(() => data.enterprises);
  });
  return sortedByName(visit, all);
}

async function suppliers(visit: MemberVisit): Promise<Named[]> {
  const all = await allOf(async (after) => (await visit.query(suppliersDocument, { after })).suppliers);
  return all.filter(({ status }) => status === 'ACTIVE');
}

/** Officers, and the people who act for members. */
async function people(visit: MemberVisit): Promise<Named[]> {
  const officers: (Named | null)[] = [];
  const firms = await allOf(async (after) => {
    const { association, enterprises } = await visit.query(peopleDocument, { after });
    officers.push(...(association?.roles.map(({ person }) => person) ?? []));
    return enterprises;
  });
  const delegates = firms.flatMap(({ mandates }) => mandates.filter((one) => !one.endedAt).map(({ person }) => person));
  return [officers, delegates].flatMap((all) =>
    sortedByName(
      visit,
      all.filter((one) => one !== null),
    ),
  );
}

/** Parties of the association, by the name of the field that takes their id. */
export const parties: Readonly<Record<string, (visit: MemberVisit) => Promise<Named[]>>> = {
  absent: members,
  buyerId: members,
  enterpriseId: members,
  relatedId: members,
  to: members,
  grantorId: suppliers,
  supplierId: suppliers,
  partyId: async (visit) => [...(await members(visit)), ...(await suppliers(visit))],
  custodians: people,
};
