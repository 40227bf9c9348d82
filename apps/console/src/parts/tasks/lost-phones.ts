import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import type { ToDo } from './to-do';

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

export type Report = ResultOf<typeof lostPhoneFields>;

/** What the report says, in one or two sentences. */
export function reportInWords({ t, format }: Pick<MemberVisit, 't' | 'format'>, report: Report): string {
  const { status, codeStartsAt: from } = report;
  return t(`lostPhone.status.${status}`, {
    name: format.name(report.person),
    reporter: format.name(report.reportedBy),
    confirmer: format.name(report.confirmedBy),
    time: from ? format.dayAndTime(from) : '',
  });
}

/** The reports for the home page: those that the viewer can confirm, object to, or has half a code of. */
export const lostPhoneToDos = (visit: MemberVisit, reports: readonly Report[] | null): ToDo[] =>
  (reports ?? [])
    .filter(({ status, mayConfirm, half }) => mayConfirm || status === 'CONFIRMED' || half)
    .map((report) => ({
      title: reportInWords(visit, report),
      href: visit.linkTo('people', 'lost-phone'),
      icon: 'phone',
    }));
