// The card "Coming up" on the home page. It lists a member's next bookings, goods to collect or to deliver, fairs and
// meetings. After these come the joint actions that were opened from suggestions which the member had answered
// (`opened`).
import { graphql, type ResultField } from '../../api/graphql';
import { Row, Task, TaskCard } from '../../components';
import { findPathOfAction } from '../../parts/joint-actions/folders';
import type { Opened } from '../../parts/suggestions/opened.query';
import { DismissButton } from '../../parts/tasks/dismissal';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { OpenedLine } from './opened-suggestions';

const document = graphql(`
  query ComingUp($firm: ID!) {
    enterprise(id: $firm) {
      comingUp {
        kind
        title
        at
        place
        dismissalId
        subject {
          id
          ... on Booking {
            asset {
              id
              timeZone
            }
          }
        }
      }
    }
  }
`);
type Appointment = ResultField<typeof document, 'enterprise'>['comingUp'][number];

const icons = {
  BOOKING: 'equipment',
  COLLECTION: 'truck',
  DELIVERY: 'tag',
  FAIR: 'campaign',
  MEETING: 'people',
} as const;

const mostUnfolded = 3;

const findAsset = ({ subject }: Appointment) => (subject && 'asset' in subject ? subject.asset : null);

function describeDay({ t, format }: MemberVisit, appointment: Appointment): string | undefined {
  const { kind, at, dismissalId } = appointment;
  if (kind === 'BOOKING') return format.inZone(findAsset(appointment)?.timeZone ?? format.timeZone).shortDayAndTime(at);
  if (kind === 'MEETING') return format.shortDayAndTime(at);
  if (kind === 'DELIVERY') return t('comingUp.by', { day: format.lastDay(at) });
  // Only goods that have arrived have a `dismissalId`, with which the member can say that it has collected them.
  return dismissalId ? t('comingUp.since', { day: format.shortDay(at) }) : format.weekday(at);
}

function Entry({ of: appointment, firm }: { readonly of: Appointment; readonly firm: Firm }) {
  const visit = useMemberVisit();
  const { t, linkAs } = visit;
  const { kind, title, place, dismissalId, subject } = appointment;
  const href = linkAs(firm.id, ...(findPathOfAction(findAsset(appointment)?.id ?? subject?.id ?? '') ?? []));
  // Nobody is asked to collect goods before their day.
  const isExpected = kind === 'COLLECTION' && !dismissalId && appointment.at > visit.format.now;
  const note = joinWithDots(describeDay(visit, appointment), place);
  return (
    <Task
      title={t('comingUp.entry', { kind: isExpected ? 'PICKUP' : kind, title })}
      href={href}
      note={note}
      icon={icons[kind]}
    >
      {dismissalId && (
        <Row>
          <DismissButton firm={firm} subjectId={dismissalId} about="goods" />
        </Row>
      )}
    </Task>
  );
}

/** An officer's own Home has no `firm`, and shows only the suggestions. */
export async function loadComingUp(visit: MemberVisit, opened: readonly Opened[], firm?: Firm) {
  const { t, linkAs } = visit;
  const appointments = (firm && (await visit.query(document, { firm: firm.id })).enterprise?.comingUp) ?? [];
  const isListed = ({ action }: Opened) => appointments.some(({ subject }) => subject?.id === action?.id);
  const lines = [
    ...appointments.flatMap((appointment) => (firm ? <Entry of={appointment} firm={firm} /> : [])),
    ...opened.filter((suggestion) => !isListed(suggestion)).map((suggestion) => <OpenedLine {...suggestion} />),
  ];
  const hasBookings = appointments.some(({ kind }) => kind === 'BOOKING');
  const calendarLink = hasBookings && <a href={linkAs(firm?.id, 'equipment', 'calendar')}>{t('calendar.add')}</a>;
  const laterLines = lines.length > mostUnfolded && (
    <details class="stage later">
      <summary class="disclose">{t('comingUp.more', { count: lines.length - mostUnfolded })}</summary>
      <ul>{lines.slice(mostUnfolded)}</ul>
    </details>
  );
  const card = (
    <TaskCard title={t('comingUp.title')} action={calendarLink} below={laterLines} empty={false}>
      {lines.slice(0, mostUnfolded)}
    </TaskCard>
  );
  return { card, count: lines.length };
}
