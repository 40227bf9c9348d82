// Shows a subject as it was at a past moment, and lets the auditor step from event to event.
// The subject is "books", "indicators", the id of a member (for its indicators) or the id of a joint action.
import { orThrow } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import type { JSX } from 'preact';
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
import { readId, NameSearch, loadSubjects, type Subjects } from './subjects';
import { TrustCommitments, trustFields, type Trust } from './trust';
import { readDay, readParameter, readWholeNumber } from '../../address/parameters';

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

const actionDocument = graphql(
  `
    query ReplayAction($actionId: ID!, $asOf: DateTime, $sequence: Int) {
      replay: replayAction(actionId: $actionId, asOf: $asOf, sequence: $sequence) {
        ...ReplayFields
      }
    }
  `,
  [replayFields],
);

const booksDocument = graphql(
  `
    query ReplayBooks($asOf: DateTime, $sequence: Int) {
      replay: replayBooks(asOf: $asOf, sequence: $sequence) {
        ...ReplayFields
      }
    }
  `,
  [replayFields],
);

const indicatorsDocument = graphql(
  `
    query ReplayIndicators($enterpriseId: ID, $asOf: DateTime, $sequence: Int) {
      replay: replayIndicators(enterpriseId: $enterpriseId, asOf: $asOf, sequence: $sequence) {
        ...ReplayFields
        trust {
          ...TrustFields
        }
      }
    }
  `,
  [replayFields, trustFields],
);

/**
 * `state` has the subject's fields at the moment `asOf`, and `cut` names the lists in it that were shortened.
 * `lastEntry` is the last event up to that moment, and `changes` has the fields that this event changed. `previous` and
 * `next` are the sequence numbers of the neighbouring events. `action` is set if the subject is a joint action.
 */
type Replay = ResultOf<typeof replayFields> & {
  readonly action?: PastAction | undefined;
  readonly trust?: Trust | null;
};

/** Returns the names of the subjects that the viewer may replay, by subject. */
function buildChoices(
  { t, format }: MemberVisit,
  { actionCount }: Access,
  { actions, members }: Subjects,
): Record<string, string> {
  // The books and the indicators follow from all joint actions, so a permit for only some does not cover them.
  const isLimitedToActions = Boolean(actionCount);
  if (isLimitedToActions) return format.namesById(actions);
  return {
    ...t.labels('audit.replay.of', ['books', 'indicators']),
    ...format.namesById(actions),
    ...format.namesById(members),
  };
}

export const replay: AuditPage = async (visit) => {
  const { t, format, access } = visit;
  const subjects = await loadSubjects(visit, readId(visit, 'of'));
  const choices = buildChoices(visit, access, subjects);
  const [firstChoice] = Object.keys(choices);
  const subject = readId(visit, 'of') ?? firstChoice;
  const isUnknownSubject = subject !== undefined && !Object.hasOwn(choices, subject);
  if (isUnknownSubject) return undefined;
  const end = readDay(visit, 'day', 'end');
  const showPage = (shownDay: string, content: JSX.Element) =>
    inAuditFrame(
      visit,
      { tab: 'replay' },
      <>
        <Card>
          <ReplayForm access={access} subjects={subjects} subject={subject} day={shownDay} />
        </Card>
        <OpeningNotice access={access} of={subject} />
        <Notice>{t('audit.replay.withoutLateEntries')}</Notice>
        {content}
      </>,
    );
  const showProblem = (problem: string) =>
    showPage(readParameter(visit, 'day'), <Notice tone="wait">{problem}</Notice>);

  if (subject === undefined) return showProblem(t('audit.replay.noActions'));
  const result = await loadReplay(visit, subject, end);
  if (typeof result === 'string') return showProblem(result);
  const name = orThrow(choices[subject], 'the name of the replayed subject');
  return showPage(
    format.field(result.asOf),
    <>
      <PastState subject={subject} name={name} replay={withOwnLabels(result, access)} />
      {subject.startsWith('enterprise_') && result.trust?.commitments.length !== 0 && (
        <TrustCommitments of={result.trust} />
      )}
    </>,
  );
};

/**
 * Under a permit for everything, `jointActions` counts all to which anybody was invited. Elsewhere, "Joint actions" are
 * those in which somebody took part. So this number gets a label of its own.
 */
function withOwnLabels(replay: Replay, { isFull }: Access): Replay {
  if (!isFull) return replay;
  const rename = <Named extends { readonly field: string }>(named: Named): Named =>
    named.field === 'jointActions' ? { ...named, field: 'actionsOffered' } : named;
  const relabel = (fields: Replay['state']) =>
    fields.map((row) => ({ ...rename(row), before: row.before.map(rename), after: row.after.map(rename) }));
  return { ...replay, state: relabel(replay.state), changes: relabel(replay.changes) };
}

function queryReplay(visit: AuditVisit, subject: string, moment: { asOf: string | null; sequence: number | null }) {
  if (subject === 'books') return visit.query(booksDocument, moment);
  if (subject === 'indicators') return visit.query(indicatorsDocument, moment);
  if (subject.startsWith('enterprise_')) return visit.query(indicatorsDocument, { ...moment, enterpriseId: subject });
  return visit.query(actionDocument, { ...moment, actionId: subject });
}

/** Returns the replay, or a sentence that says why there is none. */
async function loadReplay(visit: AuditVisit, subject: string, end: string | null): Promise<Replay | string> {
  const moment = { asOf: end && lastMomentBefore(end), sequence: readWholeNumber(visit, 'entry', 1) ?? null };
  try {
    const data = await queryReplay(visit, subject, moment);
    const loadedReplay = unlessWithheld(() => data.replay);
    if (!loadedReplay) return visit.t('audit.outsidePeriod');
    return { ...loadedReplay, action: await loadPastAction(visit, subject, loadedReplay) };
  } catch (error) {
    const isSequenceRefused = error instanceof QueryFailed && error.errors[0]?.extensions?.['field'] === 'sequence';
    if (isSequenceRefused) return visit.t('audit.replay.tooLong');
    throw error;
  }
}

interface FormProps {
  readonly access: Access;
  readonly subjects: Subjects;
  readonly subject?: string | undefined;
  readonly day?: string;
}

function ReplayForm({ access, subjects, subject, day }: FormProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  return (
    <form class="inline" action={linkTo('audit', 'replay')}>
      <NameSearch of={subjects} />
      <Field name="of" label={t('audit.replay.what')} options={buildChoices(visit, access, subjects)} value={subject} />
      <Field type="date" name="day" label={t('audit.replay.asOf')} value={day} max={format.field(format.now)} />
      <button>{t('common.show')}</button>
    </form>
  );
}

interface PastProps {
  readonly subject: string;
  readonly name: string;
  readonly replay: Replay;
}

/** A joint action is shown with the summary of its own page. Any other subject is shown with its plain fields. */
function PastState({ subject, name, replay }: PastProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { asOf, lastEntry, previous, next, changes, state, cut, action } = replay;
  const stepButton = (sequence: number | null, label: string) =>
    sequence && (
      <LinkButton href={linkWith(visit, ['replay'], { of: subject, entry: `${sequence}` })}>{label}</LinkButton>
    );
  const stepButtons = (
    <Row>
      {stepButton(previous, t('audit.replay.previous'))}
      {stepButton(next, t('audit.replay.next'))}
    </Row>
  );
  const title = t('audit.replay.state', { name, day: format.dayAndYear(asOf), time: format.time(asOf) });
  // A joint action that existed but has no last entry had its last event before the period of the viewer's permit.
  if (!lastEntry && action)
    return (
      <ActionSummary title={title} of={action.summary}>
        <Card title={t('audit.replay.lastEntry')} action={stepButtons}>
          <p>{t('audit.replay.beforePermit')}</p>
        </Card>
      </ActionSummary>
    );
  if (!lastEntry)
    return (
      <Card isFlush>
        <EmptyState icon="clock" title={t('audit.replay.nothingYet', { day: format.day(asOf) })} action={stepButtons} />
      </Card>
    );
  const hasChanges = (action?.changes ?? changes).length > 0;
  const lastEntryCard = (
    <Card
      title={t('audit.replay.lastEntry')}
      note={formatMoment(visit, lastEntry.recordedAt)}
      action={stepButtons}
      isFlush
    >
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
      {lastEntryCard}
    </ActionSummary>
  ) : (
    <Fields title={title} of={state} cut={cut}>
      {lastEntryCard}
    </Fields>
  );
}
