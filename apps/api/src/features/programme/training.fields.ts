// The trainings and visits of a cluster, and how many came.
import { Type, type Static } from '@sinclair/typebox';
import { described, idsOf, localYear, nullable, orThrow, type Instant, type PersonId } from '@jointly/kernel';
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
import { requireAssociation } from '../../core/queries/states';
import { isFew } from '../../core/rights/small-groups';
import type { Viewer } from '../../core/rights/viewer';
import { hasEnded } from '../parties/has-ended';
import { AttendanceArgs, nullIfHidden } from './period.args';
import { lastQuarterEnd, seesOnlyQuarters } from './quarters';

/** The smallest group about which a figure is shown. A figure about fewer could reveal the details of one of them. */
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

const attendedShape = defineDocument('Training', orThrow(trainingShape.description, 'the description of a training'), {
  ...trainingShape.properties,
  attendance: nullable(attendanceShape, 'How many came. Null if the viewer may not see totals of all members.'),
});

/**
 * Counts the different members, or guests, that came to a training or a visit before `until`. Without it, all count.
 */
export function trainedUntil(
  heldTrainings: readonly TrainingDocument[],
  until?: Instant,
  attendeeField: 'enterpriseIds' | 'guestIds' = 'enterpriseIds',
): number {
  const earlierTrainings = heldTrainings.filter(({ heldAt }) => !until || heldAt < until);
  const attendeeIds = earlierTrainings.flatMap((training): readonly string[] => training[attendeeField] ?? []);
  return new Set(attendeeIds).size;
}

const withoutAttendees = (training: TrainingDocument) => ({
  ...training,
  enterpriseIds: [],
  guestIds: [],
  attendance: null,
});

/** Lists a cluster's trainings for everybody. Only viewers who may see totals over all members learn who came. */
export const trainings = defineField(clusterShape, 'trainings', {
  description: 'Its trainings and visits, the earliest first.',
  type: [attendedShape],
  cost: 100,
  waitsFor: [directory],
  async answer(viewer, { id }, models) {
    const heldTrainings = await models.directory.trainings(id);
    if (!viewer.seesTotals) return heldTrainings.map(withoutAttendees);
    const countAttendance = await loadAttendanceCounter(viewer, heldTrainings, models);
    return heldTrainings.map((training) => ({ ...training, attendance: countAttendance([training]) }));
  },
});

export const attendance = defineField(clusterShape, 'attendance', {
  description: `How many came to its trainings and visits in a period. ${nullIfHidden} With \`byQuarter\`, the role PROGRAMME gets finished quarters, and null for one or two attendees.`,
  type: attendanceShape,
  nullable: true,
  args: AttendanceArgs,
  cost: 100,
  waitsFor: [directory],
  async answer(viewer, { id, byQuarter, ...period }, models): Promise<Attendance | null> {
    // The agency (the role PROGRAMME) gets only whole quarters, so each bound moves back to the end of a quarter.
    const isAgency = seesOnlyQuarters(viewer) && byQuarter === true;
    if (!viewer.seesTotals && !isAgency) return null;
    const start = isAgency && period.start ? await lastQuarterEnd(models, period.start) : period.start;
    const end = isAgency ? await lastQuarterEnd(models, period.end ?? undefined) : period.end;
    const heldTrainings = await models.directory.trainings(id);
    const countAttendance = await loadAttendanceCounter(viewer, heldTrainings, models);
    const isInPeriod = ({ heldAt }: TrainingDocument) => (!start || heldAt >= start) && (!end || heldAt < end);
    const counts = countAttendance(heldTrainings.filter(isInPeriod));
    return isAgency && isFew(counts.members + counts.guests) ? null : counts;
  },
});

/**
 * Returns a function that counts who came to some of these trainings. A member counts with the sex and age of its
 * delegate. The difference of two counts can reveal the sex or age of one person. So only coordinators, treasurers and
 * development agents get these counts, and others who may see totals get the number of members.
 */
async function loadAttendanceCounter(viewer: Viewer, allTrainings: readonly TrainingDocument[], models: ReadModels) {
  const isAgent = viewer.holds('CDA');
  const { timeZone } = await requireAssociation(models);
  const delegates = await loadDelegates(models);
  const allGuestIds = allTrainings.flatMap(({ guestIds = [] }) => guestIds);
  const detailsByPerson = await loadDetails(uniq([...delegates.values(), ...allGuestIds]), models);

  const countIfVisible = (group: readonly PersonDetails[], isCounted: (person: PersonDetails) => boolean) => {
    if (group.length === 0) return null;
    const isVisibleToAgent = isAgent && group.length >= smallestGroup;
    const isVisible = viewer.seesMembers || isVisibleToAgent;
    return isVisible ? group.filter(isCounted).length : null;
  };
  // `personId` is undefined for a member that has no delegate.
  const findDetails = (personId: PersonId | undefined) => personId && detailsByPerson.get(personId);

  return (heldTrainings: readonly TrainingDocument[]): Attendance => {
    const members = new Set(heldTrainings.flatMap(({ enterpriseIds }) => enterpriseIds));
    const guests = new Set(heldTrainings.flatMap(({ guestIds = [] }) => guestIds));
    const delegateIds = [...members].map((id) => delegates.get(id));
    const attendeeIds = [...delegateIds, ...guests];
    const people = uniq(attendeeIds).flatMap((id) => findDetails(id) ?? []);
    const withKnownSex = people.filter(({ sex }) => sex !== null);
    const withKnownAge = people.filter(({ yearOfBirth }) => yearOfBirth > 0);
    const yearOfLastTraining = Number(localYear(heldTrainings.at(-1)?.heldAt ?? models.clock.now(), timeZone));
    return {
      members: members.size,
      guests: guests.size,
      sexUnknown: attendeeIds.filter((id) => !findDetails(id)?.sex).length,
      women: countIfVisible(withKnownSex, ({ sex }) => sex === 'FEMALE'),
      men: countIfVisible(withKnownSex, ({ sex }) => sex === 'MALE'),
      under35: countIfVisible(withKnownAge, ({ yearOfBirth }) => yearOfLastTraining - yearOfBirth < 35),
    };
  };
}

interface PersonDetails {
  readonly sex: string | null;
  /** It is 0 if it is not known. */
  readonly yearOfBirth: number;
}

async function loadDetails(personIds: readonly string[], models: ReadModels): Promise<Map<string, PersonDetails>> {
  const people = await models.directory.personsById(personIds);
  const details = new Map<string, PersonDetails>();
  // `models.name` decrypts any personal field.
  for (const { id, sex, yearOfBirth } of people)
    details.set(id, { sex: models.name(sex), yearOfBirth: Number(models.name(yearOfBirth)) });
  return details;
}

/** Loads the id of each enterprise's present delegate, by the enterprise's id. */
async function loadDelegates(models: ReadModels): Promise<Map<string, PersonId>> {
  const mandates = await models.directory.mandates();
  const electedMandates = mandates.filter(({ given }) => given === 'ELECTED');
  const enterprises = await models.directory.enterprisesById(
    uniq(electedMandates.map(({ enterpriseId }) => enterpriseId)),
  );
  const consortia = new Set(idsOf(enterprises.filter(({ kind }) => kind === 'CONSORTIUM')));
  return delegatesAt(models.clock.now(), mandates, consortia);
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
  const speaksForEnterprise = ({ given, enterpriseId }: MandateDocument): boolean => {
    if (given === 'ELECTED') return consortia.has(enterpriseId);
    return given === 'DELEGATE' || given === 'CONFIRMED_ON_BEHALF';
  };
  const isInForce = (mandate: MandateDocument): boolean => mandate.start <= now && !hasEnded(mandate, now);
  const mandatesInForce = mandates.filter(speaksForEnterprise).filter(isInForce);
  // The map keeps the last mandate of each enterprise, which is the latest one after sorting.
  const sortedMandates = sortBy(mandatesInForce, [(mandate) => `${mandate.start} ${mandate.id}`]);
  return new Map(sortedMandates.map(({ enterpriseId, personId }) => [enterpriseId, personId]));
}
