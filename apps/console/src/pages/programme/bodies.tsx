// A cluster has two governing bodies: its commission and its steering committee. A planner is a person who may change
// the cluster's plan, and also records the seats and the meetings of these bodies.
import { Card, Facts, Input, MenuForm, MenuFormWithReason, Row, RowMenu } from '../../components';
import { useVisit } from '../../visit';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { PaperLink } from './paper-link';
import type { Cluster, ClusterProps } from './query';
import { FieldRows } from './text-rows';
import { getStakeholderOptions } from '../../parts/members/stakeholders';

/** Shows a card for each body, with its seats and the minutes of its meetings. */
export function Bodies({ cluster, isPlanner }: ClusterProps) {
  const { t } = useVisit();
  const namesByBody = t.labels('programme.bodies.names', ['COMMISSION', 'STEERING_COMMITTEE']);
  return Object.entries(namesByBody).map(([body, name]) => (
    <BodyCard cluster={cluster} isPlanner={isPlanner} body={body} name={name} />
  ));
}

function BodyCard({ cluster, isPlanner, body, name }: ClusterProps & { readonly body: string; readonly name: string }) {
  const { t, format } = useVisit();
  const seats = cluster.bodies.find((entry) => entry.body === body)?.seats ?? [];
  const meetings = cluster.minutes.filter((minutes) => minutes.body === body);
  if (!isPlanner && seats.length === 0 && meetings.length === 0) return null;
  const values = { clusterId: cluster.id, body };
  const steps = isPlanner && (
    <Row>
      <RowMenu about={name}>
        <MinutesForm values={values} seats={seats} />
        <SeatsForm seats={seats} values={values} />
      </RowMenu>
    </Row>
  );
  const seatFacts = seats.map(
    (seat) => [format.name(seat), t(`programme.bodies.stakeholders.${seat.stakeholder}`)] as const,
  );
  return (
    <Card title={name} action={steps}>
      {seats.length > 0 ? <Facts of={seatFacts} /> : <small>{t('programme.bodies.noSeats')}</small>}
      {meetings.map((minutes) => (
        <MeetingMinutes minutes={minutes} values={values} seats={seats} isPlanner={isPlanner} />
      ))}
    </Card>
  );
}

type Minutes = Cluster['minutes'][number];

interface MeetingMinutesProps extends FormProps {
  readonly minutes: Minutes;
  readonly isPlanner: boolean;
}

/** Shows what one meeting decided. A planner can correct or withdraw the minutes. */
function MeetingMinutes({ minutes, values, seats, isPlanner }: MeetingMinutesProps) {
  const { t, format } = useVisit();
  const title = t('programme.bodies.meetingOf', { day: format.day(minutes.heldAt) });
  const decisions = minutes.decided?.split('\n').map((line) => <p>{line}</p>);
  return (
    <div>
      <Row>
        <h3>
          <PaperLink evidence={minutes.evidence}>{title}</PaperLink>
        </h3>
        {isPlanner && (
          <RowMenu about={title} facts={decisions}>
            <MinutesForm values={values} seats={seats} wrong={minutes} />
            <MenuFormWithReason
              title={t('mend.withdraw')}
              isDangerous
              mutation="voidClusterMinutes"
              values={{ clusterId: values.clusterId, minutesId: minutes.id }}
            />
          </RowMenu>
        )}
      </Row>
      {decisions}
    </div>
  );
}

interface FormProps {
  readonly values: { readonly clusterId: string; readonly body: string };
  readonly seats: Cluster['bodies'][number]['seats'];
}

/** The form that says who has a seat. It has empty rows for more seats. */
function SeatsForm({ seats, values }: FormProps) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('programme.bodies.fillSeats')}
      mutation="seatClusterBody"
      values={values}
      submit={t('programme.bodies.saveSeats')}
    >
      <FieldRows
        name="seats"
        rows={seats}
        more={10}
        fields={{
          name: { label: t('programme.bodies.seatHolder'), size: 24 },
          stakeholder: { label: t('programme.bodies.stakeholder'), options: getStakeholderOptions(t) },
        }}
      />
    </MenuForm>
  );
}

/** The form that records the minutes of a meeting. If `wrong` is given, the form corrects those minutes. */
function MinutesForm({ values, seats, wrong }: FormProps & { readonly wrong?: Minutes }) {
  const { t, format } = useVisit();
  // For a new meeting, the form suggests that everybody with a seat was invited.
  const suggestedInvited = seats.length > 0 ? seats.length : undefined;
  return (
    <MenuForm
      title={t(wrong ? 'mend.correct' : 'programme.bodies.recordMeeting')}
      button={wrong ? undefined : 'plain'}
      mutation="recordClusterMinutes"
      values={{ ...values, corrects: wrong?.id ?? '' }}
      submit={t(wrong ? 'mend.saveCorrection' : 'programme.bodies.saveMinutes')}
    >
      <Input name="heldAt" day="start" label={t('programme.bodies.metOn')} value={wrong?.heldAt ?? format.now} />
      <div class="inline">
        <Input name="present" label={t('programme.bodies.present')} value={wrong?.present} />
        <Input name="invited" label={t('programme.bodies.invited')} value={wrong ? wrong.invited : suggestedInvited} />
      </div>
      <Input name="decided" type="textarea" label={t('programme.bodies.decisions')} value={wrong?.decided} />
      <EarlierPaper of={wrong?.evidence} />
    </MenuForm>
  );
}
