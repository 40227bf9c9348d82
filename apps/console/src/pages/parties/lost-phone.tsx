// The page on which two people sign out somebody who has lost their phone, and on which members can object.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Figure, Form, Notice, SelectField } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import type { ToDo } from '../to-do';
import { SettingsHeader } from './tabs';

export const lostPhoneFields = graphql(`
  fragment LostPhoneFields on LostPhone {
    id
    status
    codeStartsAt
    half
    mayConfirm
    mayCancel
    person {
      id
      name
    }
    reportedBy {
      name
    }
    confirmedBy {
      name
    }
  }
`);

const document = graphql(
  `
    query LostPhones {
      lostPhones {
        ...LostPhoneFields
      }
      association {
        roles {
          person {
            id
            name
          }
        }
      }
    }
  `,
  [lostPhoneFields],
);

type Report = ResultOf<typeof lostPhoneFields>;

/** What the report says, in one or two sentences. */
export function reportInWords({ t, format }: Pick<MemberVisit, 't' | 'format'>, report: Report): string {
  const { status, codeStartsAt: from } = report;
  const [name, reporter, confirmer] = [report.person, report.reportedBy, report.confirmedBy].map(
    (one) => one?.name ?? t('common.erasedName'),
  ) as [string, string, string];
  const time = from ? `${format.day(from)}, ${format.time(from)}` : '';
  return t(`lostPhone.status.${status}`, { name, reporter, confirmer, time });
}

/** The reports for the home page: those that the viewer can confirm, object to, or has half a code of. */
export const lostPhoneToDos = (visit: MemberVisit, all: readonly Report[] | null): ToDo[] =>
  (all ?? [])
    .filter(({ status, mayConfirm, half }) => mayConfirm || status === 'CONFIRMED' || half)
    .map((report) => ({
      title: reportInWords(visit, report),
      href: visit.linkTo('people', 'lost-phone'),
      icon: 'phone',
    }));

export async function lostPhone(visit: MemberVisit): Promise<PageContent> {
  const { t, who } = visit;
  const { lostPhones, association } = await visit.query(document, {});
  const others = Object.fromEntries(
    (association?.roles ?? []).flatMap(({ person }) =>
      person?.name && person.id !== who.me?.person?.id ? [[person.id, person.name]] : [],
    ),
  );
  const mayReport = who.me?.roles.some((role) => !['AUDITOR', 'PROGRAMME', 'CDA'].includes(role));
  return {
    title: t('lostPhone.title'),
    body: (
      <>
        <SettingsHeader visit={visit} title={t('lostPhone.title')} />
        {lostPhones?.map((report) => (
          <Reported visit={visit} report={report} />
        ))}
        <Card>
          <p>{t('lostPhone.help')}</p>
          {mayReport && (
            <Form mutation="reportLostPhone" submit={t('lostPhone.report')}>
              <SelectField name="personId" label={t('lostPhone.person')} options={{ '': '', ...others }} required />
            </Form>
          )}
        </Card>
      </>
    ),
  };
}

function Reported({ visit, report }: { readonly visit: MemberVisit; readonly report: Report }) {
  const { t } = visit;
  const values = { personId: report.person?.id, reportId: report.id };
  return (
    <Card>
      <Notice tone="wait">{reportInWords(visit, report)}</Notice>
      {report.half && (
        <div>
          {t('lostPhone.half')} <Figure value={report.half} />
        </div>
      )}
      {report.mayConfirm && (
        <Form mutation="confirmLostPhone" values={values} submit={t('lostPhone.confirm')}>
          <p>{t('lostPhone.confirmHelp')}</p>
        </Form>
      )}
      {report.mayCancel && (
        <Form mutation="cancelLostPhone" values={values} submit={t('lostPhone.cancel')} look="plain">
          <small>{t('lostPhone.cancelHelp')}</small>
        </Form>
      )}
    </Card>
  );
}
