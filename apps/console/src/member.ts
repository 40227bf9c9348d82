import type { Server, Answer, Asker, PastMoment } from '@jointly/console-contract';
import { hasCutList } from './api/all';
import { frame } from './api/frame';
import { unavailableBy } from './api/unavailable';
import { guardWithheld } from './api/withheld';
import { QueryFailed, type MemberVisit, type Visit } from './visit';

/** Loads the person who asks for a page, with their roles and firms in an association. */
export async function loadMember(
  server: Asker & Pick<Server, 'readList'>,
  visit: Visit,
  association: string,
): Promise<MemberVisit> {
  // Every query notes here whether it got only the beginning of a list. The page then says so.
  const lists = { areCut: false };
  const queryAt =
    (past?: PastMoment) =>
    async (document: unknown, variables: unknown = {}) => {
      const answer = await server.ask(document as string, variables as object, past);
      lists.areCut ||= hasCutList(answer.data, document as string);
      return unwrapData(answer);
    };
  // The query `frame` asks for the person, their roles and firms, and the association.
  const who = unwrapViewer(await server.ask(frame as unknown as string));
  const firms = who.me?.enterprises ?? [];
  const chosenId = visit.address.searchParams.get('for');
  const firm = firms.find(({ id }) => id === chosenId) ?? chooseDefaultFirm(who);
  const linkAs: MemberVisit['linkAs'] = (firmId, ...path) =>
    ['', association, ...path].join('/') + (firmId ? `?for=${firmId}` : '');
  return {
    ...visit,
    format: visit.format.inZone(who.association?.timeZone ?? 'UTC'),
    who,
    firm: firm && { id: firm.id, name: visit.format.name(firm) },
    // Links name the firm only if the address of this page does. Otherwise a person with a role would leave its pages.
    linkTo: (...path) => linkAs(chosenId === null ? undefined : firm?.id, ...path),
    linkAs,
    lists,
    readList: server.readList,
    query: queryAt() as MemberVisit['query'],
    queryAt: queryAt as MemberVisit['queryAt'],
  };
}

/**
 * The firm of a person who has not chosen one. A person with a role and several firms first sees the pages for the role.
 * The leader of a network gets their own firm, and never one that they were only elected for.
 */
function chooseDefaultFirm({ me }: MemberVisit['who']) {
  if (!me) return undefined;
  if (me.enterprises.length === 1) return me.enterprises[0];
  const isElectedFor = (firmId: string) => me.electedEnterprises.some(({ id }) => id === firmId);
  return me.roles.length > 0 ? undefined : me.enterprises.find(({ id }) => !isElectedFor(id));
}

/**
 * To a person who takes no part in the association, the API refuses its fields, but still answers `me`. That is enough
 * for the page that tells them so.
 */
function unwrapViewer(answer: Answer): MemberVisit['who'] {
  const isOutsider = answer.errors?.every(({ extensions }) => extensions?.['code'] === 'ASSOCIATION_UNKNOWN');
  return (isOutsider ? answer.data : unwrapData(answer)) as MemberVisit['who'];
}

/** @throws Unavailable or QueryFailed if the API answered any error, since no page is shown with missing parts */
function unwrapData(answer: Answer): object {
  const { data, errors } = answer;
  if (!data || errors) throw unavailableBy(errors) ?? new QueryFailed(errors);
  guardWithheld(answer);
  return data;
}
