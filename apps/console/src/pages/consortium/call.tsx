import { maySend } from '../../api/mutations';
import { DateTimeField, Field, MutationForm, SelectField } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { FindSupplier, searchedSupplier } from '../parties/find-supplier';
import { Agenda } from './agenda';
import { callDocument } from './call.query';

/** Calls a meeting: its time, the way of voting, and its agenda. */
export async function callMeeting(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const data = await visit.query(callDocument, { id, supplier: searchedSupplier(visit) });
  if (!data.consortium || !maySend(data.consortium, 'callMeeting')) return undefined;
  const { title, rules, law } = data.consortium;
  // The law applies where the statutes have no rule.
  const notice = [...rules, ...law].find(({ rule }) => rule === 'NOTICE_DAYS');
  return {
    title: t('meeting.call.title'),
    body: (
      <>
        <PageHeader back={[linkTo('consortia', id), title]} title={t('meeting.call.title')} />
        {/* A loan or a guarantee on the agenda names its lender, who is listed as a supplier. */}
        <FindSupplier visit={visit} of={data.suppliers} />
        <MutationForm mutation="callMeeting" values={{ consortiumId: id }} then={linkTo('consortia', id)} class="two">
          <div>
            <section>
              <div class="line">
                <MeetingTimes visit={visit} />
                {notice && (
                  <p class="small wide">{t('meeting.call.notice', { days: notice.value, clause: notice.clause })}</p>
                )}
              </div>
            </section>
          </div>
          <div>
            <section>
              <h2>{t('meeting.call.agenda')}</h2>
              <Agenda of={data} />
            </section>
            <div class="foot">
              <button class="do">{t('meeting.call.submit')}</button>
            </div>
          </div>
        </MutationForm>
      </>
    ),
  };
}

/** The fields of a meeting without its agenda. */
export function MeetingTimes({ visit: { t } }: { readonly visit: MemberVisit }) {
  return (
    <>
      <Field name="title" label={t('meeting.call.name')} size={32} required />
      {/* Begins a new line. */}
      <span class="wide" />
      <DateTimeField name="startsAt" label={t('meeting.call.begins')} required />
      <DateTimeField name="endsAt" label={t('meeting.call.ends')} required />
      <SelectField
        name="byTellers"
        label={t('meeting.call.votingMethod')}
        options={{ '': t('meeting.call.votingMethods.byPhone'), true: t('meeting.call.votingMethods.byTellers') }}
      />
    </>
  );
}
