import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import type { ToDo } from './to-do';

export const printedLinkFields = graphql(`
  fragment PrintedLinkFields on PrintedSignInLink {
    id
    printedAt
    isNew
    person {
      id
      name
    }
  }
`);

export type PrintedLink = ResultOf<typeof printedLinkFields>;

export const printedLinkInWords = ({ t, format }: MemberVisit, { person, printedAt }: PrintedLink): string =>
  t('printedLink.told', { name: format.name(person), time: format.dayAndTime(printedAt) });

/** A sign-in link can be printed on the server's command line. The home page tells of each such link for a week. */
export const printedLinkToDos = (visit: MemberVisit, links: readonly PrintedLink[] | null): ToDo[] =>
  (links ?? [])
    .filter(({ isNew }) => isNew)
    .map((link) => ({
      title: printedLinkInWords(visit, link),
      href: visit.linkTo('people', 'lost-phone'),
      icon: 'phone',
    }));
