// The trainings and visits of a cluster, and how many came.
import { Type, type Static } from '@sinclair/typebox';
import { nullable, described, type Instant, type PersonId } from '@jointly/kernel';
import {
  directory,
  defineDocument,
  trainingShape,
  type MandateDocument,
  type TrainingDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';

/** A count of fewer people could reveal the sex or age of one of them. */
export const smallestGroup = 3;

const visibleTo =
  'Only for coordinators, treasurers and cluster development agents. Agents get null if fewer than three are known.';

export const attendanceShape = defineDocument(
  'Attendance',
  'How many came to trainings and visits, each counted once.',
  {
    members: described(Type.Integer(), 'The members that came.'),
    women: nullable(Type.Integer(), `The women who speak for these members, where their sex is known. ${visibleTo}`),
    men: nullable(Type.Integer(), `The men, where their sex is known. ${visibleTo}`),
    under35: nullable(Type.Integer(), `Those under 35, where their year of birth is known. ${visibleTo}`),
  },
);
type Attendance = Static<typeof attendanceShape>;

export const attendedShape = defineDocument('Training', trainingShape.description!, {
  ...trainingShape.properties,
  attendance: nullable(attendanceShape, 'How many came. Null if the viewer may not see totals of all members.'),
});

/** How many members had come to a training or a visit before then, or until now. */
export const trainedUntil = (held: readonly TrainingDocument[], at?: Instant): number =>
  new Set(held.filter(({ heldAt }) => !at || heldAt < at).flatMap(({ enterpriseIds }) => enterpriseIds)).size;

interface ClusterArgs {
  readonly id: string;
}

const withoutWhoCame = (training: TrainingDocument) => ({
  ...training,
  enterpriseIds: [],
  attendance: null,
  evidence: { ...training.evidence, isSignedList: true },
});

/** Everybody may know what took place. Who came is for people who may see totals over all members. */
export const trainings = defineQuery({
  waitsFor: [directory.name],
  answer: async (viewer, { id }: ClusterArgs, models) => {
    const held = await models.directory.trainings(viewer.association, id);
    if (!viewer.seesTotals) return held.map(withoutWhoCame);
    const count = await attendanceIn(viewer, models);
    return held.map((one) => ({ ...one, attendance: count([one]) }));
  },
});

export interface PeriodArgs extends ClusterArgs {
  readonly start?: Instant | null;
  readonly end?: Instant | null;
}

/** Of all trainings and visits in a period, for viewers who may see totals over all members; null for others. */
export const attendance = defineQuery({
  waitsFor: [directory.name],
  answer: async (viewer, { id, start, end }: PeriodArgs, models): Promise<Attendance | null> => {
    if (!viewer.seesTotals) return null;
    const held = await models.directory.trainings(viewer.association, id);
    const count = await attendanceIn(viewer, models);
    return count(held.filter(({ heldAt }) => (!start || heldAt >= start) && (!end || heldAt < end)));
  },
});

/**
 * Counts who came by the sex and age of the people who speak for the members. The difference of two counts can reveal
 * the sex or age of one person. So only coordinators, treasurers and development agents get these counts, and others
 * who may see totals get the number of members.
 */
async function attendanceIn(viewer: Viewer, models: ReadModels) {
  const { association, seesMembers } = viewer;
  const isAgent = viewer.holds('CDA');
  const mandates = await models.directory.mandatesIn(association);
  const led = mandates.flatMap(({ given, enterpriseId }) => (given === 'ELECTED' ? [enterpriseId] : []));
  const ledEnterprises = await models.directory.enterprisesById(association, [...new Set(led)]);
  const consortia = new Set(ledEnterprises.flatMap(({ id, kind }) => (kind === 'CONSORTIUM' ? [id] : [])));
  const delegates = delegatesAt(models.clock.now(), mandates, consortia);
  const people = await models.directory.personsById(association, [...new Set(delegates.values())]);
  // `models.name` decrypts any personal field.
  const known = new Map(
    people.map(({ id, sex, yearOfBirth }) => [id, { sex: models.name(sex), born: Number(models.name(yearOfBirth)) }]),
  );
  return (held: readonly TrainingDocument[]): Attendance => {
    const members = new Set(held.flatMap(({ enterpriseIds }) => enterpriseIds));
    const delegatesWhoCame = [...new Set([...members].map((id) => delegates.get(id)))].flatMap(
      (id) => known.get(id!) ?? [],
    );
    const year = Number(held.at(-1)?.heldAt.slice(0, 4));
    const ofSex = delegatesWhoCame.filter(({ sex }) => sex !== null);
    const ofAge = delegatesWhoCame.filter(({ born }) => born > 0);
    const count = (all: typeof delegatesWhoCame, isCounted: (one: (typeof delegatesWhoCame)[number]) => boolean) =>
      seesMembers || (isAgent && all.length >= smallestGroup) ? all.filter(isCounted).length : null;
    return {
      members: members.size,
      women: count(ofSex, ({ sex }) => sex === 'FEMALE'),
      men: count(ofSex, ({ sex }) => sex === 'MALE'),
      under35: count(ofAge, ({ born }) => year - born < 35),
    };
  };
}

/**
 * The delegate of each enterprise at this time. If it has several, the latest one counts. Elected officers speak for
 * their consortium. Elected leaders of networks are left out: they act for many enterprises, and do not come to a
 * training for each of them.
 */
function delegatesAt(
  now: Instant,
  mandates: readonly MandateDocument[],
  consortia: ReadonlySet<string>,
): Map<string, PersonId> {
  const current = mandates
    .filter(
      ({ given, enterpriseId }) =>
        given === 'DELEGATE' || given === 'CONFIRMED_ON_BEHALF' || (given === 'ELECTED' && consortia.has(enterpriseId)),
    )
    .filter(({ start, end, endedAt }) => endedAt === null && start <= now && (end === null || now < end))
    .sort((one, other) => (`${one.start} ${one.id}` < `${other.start} ${other.id}` ? -1 : 1));
  return new Map(current.map(({ enterpriseId, personId }) => [enterpriseId, personId]));
}
