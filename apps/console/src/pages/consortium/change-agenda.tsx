// The forms that add, correct and withdraw items on the agenda of a meeting that has not begun.
import { maySend } from '../../api/mutations';
import { Form, MenuForm, Notice } from '../../components';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import { FindSupplier, searchedSupplier, WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { useVisit, type MemberVisit } from '../../visit';
import { Agenda } from './agenda';
import { findNoticeDays } from './call';
import { callDocument, type MeetingCallData } from './call.query';
import { FilledMotion } from './filled-motion';
import type { Item, Meeting } from './query';

export const mayCallMeetings = ({ consortium }: Meeting): boolean =>
  consortium !== null && maySend(consortium, 'callMeeting');

/**
 * Whether voting on the item has begun. From then on, the item has its attendance (`standing`), a result or ballots.
 */
const hasVotingBegun = ({ standing, result, ballots }: Item): boolean =>
  Boolean(standing ?? result) || ballots.length > 0;

export const mayChangeAgenda = (meeting: Meeting): boolean =>
  mayCallMeetings(meeting) && !meeting.isCancelled && !meeting.items.some(hasVotingBegun);

/** Loads the members, suppliers, assets and joint actions that a motion can name. */
export const loadChoices = (visit: MemberVisit, { consortium }: Meeting): Promise<MeetingCallData> =>
  visit.query(callDocument, { id: consortium?.id ?? '', supplier: searchedSupplier(visit) });

/**
 * Says which changes to the agenda are still possible, and whether the notice period can still be kept. A second call
 * repeats a meeting that had no quorum.
 */
export function AgendaRules({ meeting: { consortium, startsAt, isSecondCall } }: { readonly meeting: Meeting }) {
  const { t, format } = useVisit();
  if (isSecondCall) return <small>{t('meeting.change.atSecondCall')}</small>;
  const days = consortium ? findNoticeDays(consortium) : 0;
  // Local times such as `2026-02-20T11:00` can be compared as texts.
  const timeOfDay = format.timeField(format.now).slice('YYYY-MM-DD'.length);
  const endOfNoticePeriod = `${format.fieldInDays(days)}${timeOfDay}`;
  const isLate = format.timeField(startsAt) < endOfNoticePeriod;
  if (isLate) return <Notice tone="wait">{t('meeting.change.tooLate', { days })}</Notice>;
  return <small>{t('meeting.change.inTime', { days })}</small>;
}

interface MendItemProps {
  readonly meeting: Meeting;
  readonly item: Item;
  readonly choices: MeetingCallData;
}

/**
 * The forms that correct and withdraw an item. A resolution is corrected with `EditQuestion` instead, and a motion to
 * dissolve has nothing to correct.
 */
export function MendItem({ meeting, item: { id: itemId, motion }, choices }: MendItemProps) {
  const { t } = useVisit();
  // This item was added automatically, because officers spent more than their limit.
  if (motion.subject === 'APPROVE_EXCESS') return null;
  return (
    <WithSupplierSearch of={motion.supplier && choices.suppliers} forms={['correctAgendaItem']}>
      {motion.subject !== 'RESOLUTION' && motion.subject !== 'DISSOLVE' && (
        <MenuForm
          title={t('mend.correct')}
          mutation="correctAgendaItem"
          values={{ itemId }}
          submit={t('mend.saveCorrection')}
        >
          <FilledMotion motion={motion} row="motion." of={choices} />
          <AgendaRules meeting={meeting} />
        </MenuForm>
      )}
      {meeting.items.length > 1 && (
        <MenuForm
          title={t('mend.withdraw')}
          mutation="withdrawAgendaItem"
          values={{ itemId }}
          submit={t('meeting.change.withdraw')}
          isDangerous
        >
          <small>{t('meeting.change.withdrawHelp')}</small>
        </MenuForm>
      )}
    </WithSupplierSearch>
  );
}

/** `/meetings/…/add`: further items for the agenda. */
export async function addItems(visit: MemberVisit, meeting: Meeting): Promise<PageContent | undefined> {
  if (!mayChangeAgenda(meeting) || meeting.isSecondCall) return undefined;
  const { t, linkTo } = visit;
  const choices = await loadChoices(visit, meeting);
  const back = linkTo('meetings', meeting.id);
  return withHeader(
    { back: [back, meeting.title], title: t('meeting.change.add'), isNarrow: true },
    <>
      <AgendaRules meeting={meeting} />
      <FindSupplier of={choices.suppliers} />
      <Form
        mutation="addAgendaItems"
        values={{ meetingId: meeting.id }}
        then={back}
        cancel={back}
        submit={t('meeting.change.addSubmit')}
      >
        <Agenda of={choices} isCalled />
      </Form>
    </>,
  );
}
