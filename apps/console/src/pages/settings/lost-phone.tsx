// The page about lost phones. One person reports that an officer has lost their phone, and a second person confirms the
// report. This signs the officer out. A day later, each of the two people gets one half of a new sign-in code. Members
// can object on this page.
import { graphql } from '../../api/graphql';
import { Card, Figure, Form, Input, LinkButton, Notice, Row } from '../../components';
import type { PageContent } from '../../frame';
import { isViewer, useMemberVisit, type MemberVisit } from '../../visit';
import { lostPhoneFields, reportInWords, type Report } from '../../parts/tasks/lost-phones';
import { printedLinkFields, printedLinkInWords, type PrintedLink } from '../../parts/tasks/printed-links';
import { settingsPage } from './header';

const document = graphql(
  `
    query LostPhones {
      lostPhones {
        ...LostPhoneFields
      }
      printedSignInLinks {
        ...PrintedLinkFields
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
  [lostPhoneFields, printedLinkFields],
);

export async function lostPhone(visit: MemberVisit): Promise<PageContent> {
  const { t, who } = visit;
  const { lostPhones, printedSignInLinks, association } = await visit.query(document);
  const otherOfficers: Record<string, string> = {};
  for (const { person } of association?.roles ?? []) {
    if (person?.name && person.id !== who.me?.person?.id) otherOfficers[person.id] = person.name;
  }
  const mayReport = who.me?.roles.some((role) => !['AUDITOR', 'PROGRAMME', 'CDA'].includes(role));
  return settingsPage(
    { title: t('lostPhone.title') },
    <>
      {lostPhones?.map((report) => (
        <LostPhoneReportCard report={report} />
      ))}
      {printedSignInLinks?.map((link) => (
        <PrintedLinkCard link={link} />
      ))}
      <Card>
        <p>{t('lostPhone.help')}</p>
        <p>{t('lostPhone.withServer')}</p>
        {mayReport && (
          <Form mutation="reportLostPhone" submit={t('lostPhone.report')}>
            <Input name="personId" label={t('lostPhone.person')} options={{ '': '', ...otherOfficers }} required />
          </Form>
        )}
      </Card>
    </>,
  );
}

/** Tells the viewer that a link to sign in as somebody was printed on the server. */
function PrintedLinkCard({ link }: { readonly link: PrintedLink }) {
  const visit = useMemberVisit();
  const { t, who, linkTo } = visit;
  const isOwn = isViewer(who, link.person);
  return (
    <Card>
      <Notice tone="wait">{printedLinkInWords(visit, link)}</Notice>
      <p>{t(isOwn ? 'printedLink.ownHelp' : 'printedLink.othersHelp')}</p>
      {isOwn && (
        <Row>
          <LinkButton href={linkTo('devices')}>{t('devices.title')}</LinkButton>
          <LinkButton href={linkTo('people', 'me')}>{t('myDetails.title')}</LinkButton>
        </Row>
      )}
    </Card>
  );
}

function LostPhoneReportCard({ report }: { readonly report: Report }) {
  const visit = useMemberVisit();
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
