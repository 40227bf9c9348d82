import { Card, Facts, FoldedForm, FormWithReason, Input } from '../../components';
import { useVisit } from '../../visit';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { PaperLink } from './paper-link';
import type { Cluster, ClusterProps } from './query';
import { FieldRows } from './text-rows';
import { getStakeholderOptions } from '../../parts/members/stakeholders';

/** The commission and the steering committee: who has a seat, what they decided, and the forms for both. */
export function Bodies({ cluster: { id: clusterId, bodies, minutes }, isPlanner }: ClusterProps) {
  const { t, format } = useVisit();
  return Object.entries(t.labels('programme.bodies.names', ['COMMISSION', 'STEERING_COMMITTEE'])).map(
    ([body, name]) => {
      const seats = bodies.find((one) => one.body === body)?.seats ?? [];
      const minutesOfBody = minutes.filter((one) => one.body === body);
      if (!isPlanner && seats.length + minutesOfBody.length === 0) return null;
      return (
        <Card title={name}>
          {seats.length > 0 && (
            <Facts
              of={seats.map((seat) => [format.name(seat), t(`programme.bodies.stakeholders.${seat.stakeholder}`)])}
            />
          )}
          {minutesOfBody.map((held) => (
            <div>
              <h3>
                <PaperLink evidence={held.evidence}>
                  {t('programme.bodies.meetingOf', { day: format.day(held.heldAt) })}
                </PaperLink>
              </h3>
              {held.decided?.split('\n').map((line) => (
                <p>{line}</p>
              ))}
              {isPlanner && <MinutesForm values={{ clusterId, body }} seats={seats} wrong={held} />}
              {isPlanner && (
                <FormWithReason
                  title={t('mend.withdraw')}
                  mutation="voidClusterMinutes"
                  values={{ clusterId, minutesId: held.id }}
                />
              )}
            </div>
          ))}
          {isPlanner && <SeatsForm seats={seats} values={{ clusterId, body }} />}
          {isPlanner && <MinutesForm values={{ clusterId, body }} seats={seats} />}
        </Card>
      );
    },
  );
}

interface FormProps {
  readonly values: { readonly clusterId: string; readonly body: string };
  readonly seats: Cluster['bodies'][number]['seats'];
}

/** Who has a seat, with empty rows for more. */
function SeatsForm({ seats, values }: FormProps) {
  const { t } = useVisit();
  return (
    <FoldedForm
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
    </FoldedForm>
  );
}

function MinutesForm({ values, seats, wrong }: FormProps & { readonly wrong?: Cluster['minutes'][number] }) {
  const { t, format } = useVisit();
  return (
    <FoldedForm
      title={t(wrong ? 'mend.correct' : 'programme.bodies.recordMeeting')}
      mutation="recordClusterMinutes"
      values={{ ...values, corrects: wrong?.id ?? '' }}
      submit={t(wrong ? 'mend.saveCorrection' : 'programme.bodies.saveMinutes')}
    >
      <Input name="heldAt" day="start" label={t('programme.bodies.metOn')} value={wrong?.heldAt ?? format.now} />
      <div class="inline">
        <Input name="present" label={t('programme.bodies.present')} value={wrong?.present} />
        <Input
          name="invited"
          label={t('programme.bodies.invited')}
          value={wrong ? wrong.invited : seats.length || undefined}
        />
      </div>
      <Input name="decided" type="textarea" label={t('programme.bodies.decisions')} value={wrong?.decided} />
      <EarlierPaper of={wrong?.evidence} />
    </FoldedForm>
  );
}
