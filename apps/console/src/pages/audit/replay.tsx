// A joint action, the books or the indicators as they were at a moment, and the steps from event to event.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, EmptyState, Field, LinkButton, Notice, Row } from '../../components';
import { lastMomentBefore } from '../../texts/moments';
import { QueryFailed, useMemberVisit, type MemberVisit } from '../../visit';
import { entryFields, formatMoment, Papers, describeDecisions, describeWithLink } from './entry-parts';
import { Differences, Fields, recordedFields } from './fields';
import { inAuditFrame, linkWith, type AuditPage, type AuditVisit, type Access } from './frame';
import { ActionChanges, ActionSummary, loadPastAction, type PastAction } from './past-action';
import { OpeningNotice } from './recompute';
import { readDay, readId, NameSearch, loadSubjects, type Subjects } from './subjects';

const replayFields = graphql(
  `
    fragment ReplayFields on Replay {
      asOf
      upTo
      previous
      next
      lastEntry {
        ...EntryFields
      }
      changes {
        ...RecordedFields
      }
      state {
        ...RecordedFields
      }
      cut {
        field
        count
      }
    }
  `,
  [entryFields, recordedFields],
);

const ofAction = graphql(
  `
    query ReplayAction($actionId: ID!, $asOf: DateTime, $sequence: Int) {
      replay: replayAction(actionId: $actionId, asOf: $asOf, sequence: $sequence) {
        ...ReplayFields
      }
    }
  `,
  [replayFields],
);

const ofBooks = graphql(
  `
    query ReplayBooks($asOf: DateTime, $sequence: Int) {
      replay: replayBooks(asOf: $asOf, sequence: $sequence) {
        ...ReplayFields
      }
    }
  `,
  [replayFields],
);

const ofIndicators = graphql(
  `
    query ReplayIndicators($enterpriseId: ID, $asOf: DateTime, $sequence: Int) {
      replay: replayIndicators(enterpriseId: $enterpriseId, asOf: $asOf, sequence: $sequence) {
        ...ReplayFields
      }
    }
  `,
  [replayFields],
);

type Replay = ResultOf<typeof replayFields> & { readonly action?: PastAction | undefined };

/** The books and the indicators follow from all joint actions, so a permit that names some does not open them. */
const buildChoices = (
  visit: MemberVisit,
  { actionCount }: Access,
  { actions, members }: Subjects,
): Record<string, string> => ({
  ...(!actionCount && visit.t.labels('audit.replay.of', ['books', 'indicators'])),
  ...visit.format.namesById(actions),
  ...(!actionCount && visit.format.namesById(members)),
});

export const replay: AuditPage = async (visit) => {
  const { t } = visit;
  const subjects = await loadSubjects(visit, readId(visit, 'of'));
  const choices = buildChoices(visit, visit.access, subjects);
  const of = readId(visit, 'of') ?? Object.keys(choices)[0];
  if (of !== undefined && !Object.hasOwn(choices, of)) return undefined;
  const day = readDay(visit, 'day', 'end');
  const found = day.error ?? (of === undefined ? t('audit.replay.noActions') : await loadReplay(visit, of, day.at));
  const shownDay = typeof found === 'string' ? day.typed : visit.format.field(found.asOf);
  return inAuditFrame(
    visit,
    { tab: 'replay' },
    <>
      <Card>
        <ReplayForm access={visit.access} subjects={subjects} of={of} day={shownDay} />
      </Card>
      <OpeningNotice access={visit.access} of={of} />
      {typeof found === 'string' ? (
        <Notice tone="wait">{found}</Notice>
      ) : (
        <Past of={of!} name={choices[of!]!} replay={found} />
      )}
    </>,
  );
};

/** `of` is "books", "indicators", the id of a member (for its indicators) or that of a joint action. */
function queryReplay(visit: AuditVisit, of: string, moment: { asOf: string | null; sequence: number | null }) {
  if (of === 'books') return visit.query(ofBooks, moment);
  if (of === 'indicators') return visit.query(ofIndicators, moment);
  if (of.startsWith('enterprise_')) return visit.query(ofIndicators, { ...moment, enterpriseId: of });
  return visit.query(ofAction, { ...moment, actionId: of });
}

/** The replay, or a sentence that says why there is none. */
async function loadReplay(visit: AuditVisit, of: string, end: string | null): Promise<Replay | string> {
  const entry = /^[1-9]\d{0,8}$/.exec(readId(visit, 'entry') ?? '')?.[0];
  const moment = { asOf: end && lastMomentBefore(end), sequence: entry ? Number(entry) : null };
  try {
    const data = await queryReplay(visit, of, moment);
    const found = unlessWithheld(() => data.replay);
    return found ? { ...found, action: await loadPastAction(visit, of, found) } : visit.t('audit.outsidePeriod');
  } catch (error) {
    if (error instanceof QueryFailed && error.errors[0]?.extensions?.['field'] === 'sequence')
      return visit.t('audit.replay.tooLong');
    throw error;
  }
}

interface FormProps {
  readonly access: Access;
  readonly subjects: Subjects;
  readonly of?: string | undefined;
  readonly day?: string;
}

function ReplayForm({ access, subjects, of, day }: FormProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  return (
    <form class="inline" action={linkTo('audit', 'replay')}>
      <NameSearch of={subjects} />
      <Field name="of" label={t('audit.replay.what')} options={buildChoices(visit, access, subjects)} value={of} />
      <Field type="date" name="day" label={t('audit.replay.asOf')} value={day} max={format.field(format.now)} />
      <button>{t('common.show')}</button>
    </form>
  );
}

interface PastProps {
  readonly of: string;
  readonly name: string;
  readonly replay: Replay;
}

function Past({ of, name, replay: { asOf, lastEntry, previous, next, changes, state, cut, action } }: PastProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const step = (sequence: number | null, label: string) =>
    sequence && <LinkButton href={linkWith(visit, ['replay'], { of, entry: `${sequence}` })}>{label}</LinkButton>;
  const steps = (
    <Row>
      {step(previous, t('audit.replay.previous'))}
      {step(next, t('audit.replay.next'))}
    </Row>
  );
  const title = t('audit.replay.state', { name, day: format.dayAndYear(asOf), time: format.time(asOf) });
  if (!lastEntry && action)
    return (
      <ActionSummary title={title} of={action.summary}>
        <Card title={t('audit.replay.lastEntry')} action={steps}>
          <p>{t('audit.replay.beforePermit')}</p>
        </Card>
      </ActionSummary>
    );
  if (!lastEntry)
    return (
      <Card isFlush>
        <EmptyState icon="clock" title={t('audit.replay.nothingYet', { day: format.day(asOf) })} action={steps} />
      </Card>
    );
  const hasChanges = (action?.changes ?? changes).length > 0;
  const lastEvent = (
    <Card title={t('audit.replay.lastEntry')} note={formatMoment(visit, lastEntry.recordedAt)} action={steps} isFlush>
      <div class="body stack tight">
        <p>{describeWithLink(visit, lastEntry)}</p>
        <small>{describeDecisions(visit, lastEntry)}</small>
        <Papers of={lastEntry} />
        {!hasChanges && <small>{t('audit.replay.noChanges')}</small>}
      </div>
      {hasChanges && (action ? <ActionChanges of={action.changes} /> : <Differences of={changes} />)}
    </Card>
  );
  return action ? (
    <ActionSummary title={title} of={action.summary}>
      {lastEvent}
    </ActionSummary>
  ) : (
    <Fields title={title} of={state} cut={cut}>
      {lastEvent}
    </Fields>
  );
}
