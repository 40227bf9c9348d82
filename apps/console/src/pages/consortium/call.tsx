import { maySend } from '../../api/mutations';
import { Card, Checkbox, Form, Input, Row } from '../../components';
import type { PageContent } from '../../frame';
import { useVisit, type MemberVisit } from '../../visit';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { Agenda } from './agenda';
import { callDocument } from './call.query';
import { withHeader } from '../../parts/page-content';

/** Calls a meeting: its time, the way of voting, and its agenda. */
export async function callMeeting(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const data = await visit.query(callDocument, { id, supplier: searchedSupplier(visit) });
  if (!data.consortium || !maySend(data.consortium, 'callMeeting')) return undefined;
  const title = t('meeting.call.title');
  const back = linkTo('consortia', id);
  return withHeader(
    {
      back: [back, data.consortium.title],
      title,
      isNarrow: true,
    },
    <>
      {/* A loan or a guarantee on the agenda names its lender, who is listed as a supplier. */}
      <FindSupplier of={data.suppliers} />
      <Form
        mutation="callMeeting"
        values={{ consortiumId: id }}
        then={back}
        cancel={back}
        submit={t('meeting.call.submit')}
      >
        <Card>
          <MeetingTimes of={data.consortium} />
        </Card>
        <Agenda of={data} />
      </Form>
    </>,
  );
}

type Rules = readonly { readonly rule: string; readonly value: string }[];
type Statutes = { readonly title: string; readonly rules: Rules; readonly law: Rules };

/** How many days in advance a meeting has to be called. The law applies where the statutes have no rule. */
export function findNoticeDays({ rules, law }: Omit<Statutes, 'title'>): number {
  const noticeRule = [...rules, ...law].find(({ rule }) => rule === 'NOTICE_DAYS');
  return Number(noticeRule?.value) || 0;
}

/**
 * The fields of a meeting without its agenda. They propose the first day that the notice period allows. `byTellers`
 * preselects that tellers count the votes in the room.
 */
export function MeetingTimes({ of: consortium, byTellers }: { readonly of: Statutes; readonly byTellers?: boolean }) {
  const { t, format } = useVisit();
  const days = findNoticeDays(consortium);
  const earliestDay = format.fieldInDays(days + 1);
  return (
    <>
      <Input
        name="title"
        label={t('meeting.call.name')}
        hint={t('meeting.call.notice', { days })}
        value={t('meeting.call.usualName', { title: consortium.title })}
      />
      <Row>
        <Input name="startsAt" label={t('meeting.call.begins')} text={`${earliestDay}T10:00`} />
        <Input name="endsAt" label={t('meeting.call.ends')} text={`${earliestDay}T18:00`} />
      </Row>
      <Input
        name="byTellers"
        type="radio"
        label={t('meeting.call.votingMethod')}
        value={byTellers ? 'true' : ''}
        options={{ '': t('meeting.call.votingMethods.byPhone'), true: t('meeting.call.votingMethods.byTellers') }}
      />
      <Checkbox name="canEndEarly">{t('meeting.call.canEndEarly')}</Checkbox>
    </>
  );
}
