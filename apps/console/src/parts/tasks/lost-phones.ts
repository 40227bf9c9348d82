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

/** Describes the state of a report that a person has lost their phone and needs a new sign-in code. */
export function reportInWords({ t, format }: Pick<MemberVisit, 't' | 'format'>, report: Report): string {
  const { status, codeStartsAt: from } = report;
  return t(`lostPhone.status.${status}`, {
    name: format.name(report.person),
    reporter: format.name(report.reportedBy),
    confirmer: format.name(report.confirmedBy),
    time: from ? format.dayAndTime(from) : '',
  });
}

/**
 * Turns reports of lost phones into tasks. A report is a task if the viewer can confirm it, if it is confirmed and can
 * be objected to, or if the viewer has one `half` of the new code to hand out.
 */
export const lostPhoneToDos = (visit: MemberVisit, reports: readonly Report[] | null): ToDo[] =>
  (reports ?? [])
    .filter(({ status, mayConfirm, half }) => mayConfirm || status === 'CONFIRMED' || half)
    .map((report) => ({
      title: reportInWords(visit, report),
      href: visit.linkTo('people', 'lost-phone'),
      icon: 'phone',
    }));
