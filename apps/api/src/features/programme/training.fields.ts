// The trainings and visits of a cluster, and how many came.
import { Type, type Static } from '@sinclair/typebox';
import { nullable, described, type Instant, type PersonId } from '@jointly/kernel';
import {
  clusterShape,
  defineDocument,
  directory,
  trainingShape,
  type MandateDocument,
  type TrainingDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { sortBy, uniq } from 'es-toolkit';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { hasEnded } from '../parties/has-ended';
import { nullIfHidden, SomePeriodArgs } from './period.args';

/** A count of fewer people could reveal the sex or age of one of them. */
export const smallestGroup = 3;

const visibleTo =
  'Only for coordinators, treasurers and cluster development agents. Null if it is known of nobody, and for agents if of fewer than three.';

const attendanceShape = defineDocument('Attendance', 'How many came to trainings and visits, each counted once.', {
  members: described(Type.Integer(), 'The members that came.'),
  guests: described(Type.Integer(), 'The trainers and workers that came, who speak for no member.'),
  sexUnknown: described(Type.Integer(), 'The members and guests that came, and whose sex is not recorded.'),
  women: nullable(
    Type.Integer(),
    `The women among the guests and those who speak for these members, where their sex is known. ${visibleTo}`,
  ),
  men: nullable(Type.Integer(), `The men, where their sex is known. ${visibleTo}`),
  under35: nullable(Type.Integer(), `Those under 35, where their year of birth is known. ${visibleTo}`),
});
type Attendance = Static<typeof attendanceShape>;

const attendedShape = defineDocument('Training', trainingShape.description!, {
  ...trainingShape.properties,
  attendance: nullable(attendanceShape, 'How many came. Null if the viewer may not see totals of all members.'),
});

/** How many members, or guests, had come to a training or a visit before then, or until now. */
export const trainedUntil = (
  held: readonly TrainingDocument[],
  at?: Instant,
  who: 'enterpriseIds' | 'guestIds' = 'enterpriseIds',
): number =>
  new Set(held.filter(({ heldAt }) => !at || heldAt < at).flatMap((one): readonly string[] => one[who] ?? [])).size;

const withoutWhoCame = (training: TrainingDocument) => ({
  ...training,
  enterpriseIds: [],
  guestIds: [],
  attendance: null,
});

/** Everybody may know what took place. Who came is for people who may see totals over all members. */
export const trainings = defineField(clusterShape, 'trainings', {
  description: 'Its trainings and visits, the earliest first.',
  type: [attendedShape],
  cost: 100,
  waitsFor: [directory],
  async answer(viewer, { id }, models) {
    const held = await models.directory.trainings(id);
    if (!viewer.seesTotals) return held.map(withoutWhoCame);
    const count = await attendanceCounter(viewer, held, models);
    return held.map((one) => ({ ...one, attendance: count([one]) }));
  },
});

export const attendance = defineField(clusterShape, 'attendance', {
  description: `How many came to its trainings and visits in a period. ${nullIfHidden}`,
  type: attendanceShape,
  nullable: true,
  args: SomePeriodArgs,
  cost: 100,
  waitsFor: [directory],
  async answer(viewer, { id, start, end }, models): Promise<Attendance | null> {
    if (!viewer.seesTotals) return null;
    const held = await models.directory.trainings(id);
    const count = await attendanceCounter(viewer, held, models);
    return count(held.filter(({ heldAt }) => (!start || heldAt >= start) && (!end || heldAt < end)));
  },
});

/**
 * Counts who came by the sex and age of the people who speak for the members. The difference of two counts can reveal
 * the sex or age of one person. So only coordinators, treasurers and development agents get these counts, and others
 * who may see totals get the number of members.
 */
async function attendanceCounter(viewer: Viewer, all: readonly TrainingDocument[], models: ReadModels) {
  const { seesMembers } = viewer;
  const isAgent = viewer.holds('CDA');
  const mandates = await models.directory.mandates();
  const ledIds = mandates.flatMap(({ given, enterpriseId }) => (given === 'ELECTED' ? [enterpriseId] : []));
  const ledEnterprises = await models.directory.enterprisesById(uniq(ledIds));
  const consortia = new Set(ledEnterprises.flatMap(({ id, kind }) => (kind === 'CONSORTIUM' ? [id] : [])));
  const delegates = delegatesAt(models.clock.now(), mandates, consortia);
  const people = await models.directory.personsById(
    uniq([...delegates.values(), ...all.flatMap(({ guestIds = [] }) => guestIds)]),
  );
  // `models.name` decrypts any personal field.
  const known = new Map(
    people.map(({ id, sex, yearOfBirth }) => [id, { sex: models.name(sex), born: Number(models.name(yearOfBirth)) }]),
  );
  return (held: readonly TrainingDocument[]): Attendance => {
    const members = new Set(held.flatMap(({ enterpriseIds }) => enterpriseIds));
    const guests = new Set(held.flatMap(({ guestIds = [] }) => guestIds));
    const speakers = [...members].map((id) => delegates.get(id));
    const came = uniq([...speakers, ...guests]).flatMap((id) => known.get(id!) ?? []);
    const year = Number(held.at(-1)?.heldAt.slice(0, 4));
    const withKnownSex = came.filter(({ sex }) => sex !== null);
    const withKnownAge = came.filter(({ born }) => born > 0);
    const countIfVisible = (group: typeof came, isCounted: (one: (typeof came)[number]) => boolean) =>
      (seesMembers && group.length > 0) || (isAgent && group.length >= smallestGroup)
        ? group.filter(isCounted).length
        : null;
    return {
      members: members.size,
      guests: guests.size,
      sexUnknown: [...speakers, ...guests].filter((id) => !known.get(id!)?.sex).length,
      women: countIfVisible(withKnownSex, ({ sex }) => sex === 'FEMALE'),
      men: countIfVisible(withKnownSex, ({ sex }) => sex === 'MALE'),
      under35: countIfVisible(withKnownAge, ({ born }) => year - born < 35),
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
  const inForce = mandates
    .filter(
      ({ given, enterpriseId }) =>
        given === 'DELEGATE' || given === 'CONFIRMED_ON_BEHALF' || (given === 'ELECTED' && consortia.has(enterpriseId)),
    )
    .filter((mandate) => mandate.start <= now && !hasEnded(mandate, now));
  const current = sortBy(inForce, [(one) => `${one.start} ${one.id}`]);
  return new Map(current.map(({ enterpriseId, personId }) => [enterpriseId, personId]));
}
