// Trainings and visits: their rows in the plan, and the page that records one.
import type { ComponentChildren } from 'preact';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, CheckboxList, Form, Input, MenuFormWithReason, PageHeader, present, Task } from '../../components';
import type { PageContent } from '../../frame';
import type { Named } from '../../parts/pickers/parties';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { GuestFields, loadTrainedPeople } from './guests';
import type { Attendance, Training } from './query';
import { membersByName, withOwnNumber } from '../../parts/pickers/members-by-name';
import { joinWithDots } from '../../texts/join';

/** Describes who came, such as "Members: 12, Women: 7". Groups of which nobody came are left out. */
export function describeAttendance({ t, format }: MemberVisit, attendance: Attendance): string {
  const groups = ['members', 'guests', 'women', 'men', 'sexUnknown', 'under35'] as const;
  const counts: string[] = [];
  for (const group of groups) {
    const count = attendance[group];
    if (count) counts.push(`${t(`programme.training.counts.${group}`)}: ${format.number(count)}`);
  }
  return counts.join(', ');
}

interface RowProps {
  readonly clusterId: string;
  readonly training: Training;
}

/** A training as a row of the plan. It has a link only for people who may see who came. */
export function TrainingRow({ clusterId, training: { id, topic, place, heldAt, attendance, trainer } }: RowProps) {
  const visit = useMemberVisit();
  return (
    <Task
      title={topic}
      href={attendance ? visit.linkTo('clusters', clusterId, 'training', id) : undefined}
      note={joinWithDots(
        visit.format.day(heldAt),
        place,
        trainer?.name && visit.t('programme.training.ledBy', { name: trainer.name }),
        attendance && describeAttendance(visit, attendance),
      )}
    />
  );
}

const trainingDocument = graphql(`
  query Training($id: ID!) {
    cluster(id: $id) {
      plans {
        activities {
          name
        }
      }
      trainings {
        id
        topic
        place
        heldAt
        activity
        enterprises {
          id
          name
        }
        guests {
          id
          name
        }
        trainer {
          id
          name
        }
        evidence {
          path
        }
      }
    }
  }
`);

/** Shows the page that records a training or a visit. With an `id`, the page corrects or removes that training. */
export async function trainingPage(
  visit: MemberVisit,
  clusterId: string,
  id?: string,
): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const { cluster } = await visit.query(trainingDocument, { id: clusterId });
  const training = cluster?.trainings.find((candidate) => candidate.id === id);
  if (!cluster || (id && !training)) return undefined;
  const members = (await membersByName(visit, clusterId)).map(withOwnNumber);
  const trainedPeople = await loadTrainedPeople(visit);
  const clusterLink = linkTo('clusters', clusterId);
  return {
    title: t('programme.training.record'),
    isNarrow: true,
    body: (
      <>
        <PageHeader
          back={[clusterLink, t('programme.title')]}
          title={training?.topic ?? t('programme.training.record')}
        >
          {training?.evidence.path && <a href={training.evidence.path}>{t('programme.training.signedList')}</a>}
        </PageHeader>
        <Card>
          <TrainingForm clusterId={clusterId} cluster={cluster} training={training} members={members}>
            <GuestFields known={trainedPeople} training={training} />
          </TrainingForm>
        </Card>
        {training && (
          <MenuFormWithReason
            title={t('programme.training.remove')}
            note={training.topic}
            isDangerous
            mutation="removeTraining"
            values={{ clusterId, trainingId: id }}
            then={clusterLink}
          />
        )}
      </>
    ),
  };
}

type RecordedCluster = ResultField<typeof trainingDocument, 'cluster'>;

interface TrainingFormProps {
  readonly clusterId: string;
  readonly cluster: RecordedCluster;
  /** The training to correct. Absent for a new one. */
  readonly training: RecordedCluster['trainings'][number] | undefined;
  readonly members: readonly Named[];
  readonly children: ComponentChildren;
}

/**
 * The form that asks what the training was about, and who came. The members that came are listed first, even if they
 * have left since.
 */
function TrainingForm({ clusterId, cluster, training, members, children }: TrainingFormProps) {
  const { t, format, linkTo } = useMemberVisit();
  const attendees = training?.enterprises ?? [];
  // The training may belong to an activity of an earlier plan.
  const plannedNames = cluster.plans.at(-1)?.activities.map(({ name }) => name) ?? [];
  const activities = present([...plannedNames, training?.activity]).map((name) => ({ id: name, name }));
  return (
    <Form
      mutation={training ? 'correctTraining' : 'recordTraining'}
      values={{ clusterId, trainingId: training?.id }}
      then={linkTo('clusters', clusterId)}
      submit={t('programme.training.submit')}
    >
      <Input name="topic" label={t('programme.training.topic')} value={training?.topic} size={32} />
      <Input name="place" label={t('programme.training.place')} value={training?.place} size={20} />
      <Input name="heldAt" day="start" label={t('programme.training.day')} value={training?.heldAt ?? format.now} />
      <Input
        name="activity"
        label={t('programme.training.activity')}
        options={activities}
        blank="–"
        value={training?.activity ?? ''}
      />
      <CheckboxList
        name="enterpriseIds"
        label={t('programme.training.attendees')}
        options={[...attendees, ...members]}
        ticked={attendees}
      />
      {children}
      {/* Members can't open the signed list, since it shows who else came. */}
      <input type="hidden" name="isSignedList" value="true" />
      <Input name="evidence" label={t('programme.training.signedList')} />
    </Form>
  );
}
