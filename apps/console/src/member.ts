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
  const answers = { areIncomplete: false };
  const ask: Asker['ask'] = async (...question) => {
    const answer = await server.ask(...question);
    answers.areIncomplete ||= Boolean(answer.extensions?.incomplete);
    return answer;
  };
  const queryAt =
    (past?: PastMoment) =>
    async (document: unknown, variables: unknown = {}) => {
      const answer = await ask(document as string, variables as object, past);
      lists.areCut ||= hasCutList(answer.data, document as string);
      return unwrapData(answer, { document, variables } as QueryFailed['sent']);
    };
  // The query `frame` asks for the person, their roles and firms, and the association.
  const who = unwrapViewer(await ask(frame as unknown as string));
  const firms = who.me?.enterprises ?? [];
  const chosenId = visit.address.searchParams.get('for');
  const firm = firms.find(({ id }) => id === chosenId) ?? chooseDefaultFirm(who);
  const linkAs: MemberVisit['linkAs'] = (firmId, ...path) => {
    const pathname = `/${[association, ...path].join('/')}`;
    return firmId ? `${pathname}?for=${firmId}` : pathname;
  };
  // A link names the firm (`?for=`) only if the address of this page does. Otherwise an officer who also acts for a
  // firm would get from the pages for officers to those for the firm.
  const firmIdInLinks = chosenId === null ? undefined : firm?.id;
  return {
    ...visit,
    format: visit.format.inZone(who.association?.timeZone ?? 'UTC', who.association?.closing?.at),
    who,
    firm: firm && { id: firm.id, name: visit.format.name(firm) },
    linkTo: (...path) => linkAs(firmIdInLinks, ...path),
    linkAs,
    lists,
    answers,
    readList: server.readList,
    query: queryAt() as MemberVisit['query'],
    queryAt: queryAt as MemberVisit['queryAt'],
  };
}

/**
 * Returns the firm for which a person acts if the address names none. A person with one firm gets that firm. An officer
 * with several firms gets none. Anybody else gets the first firm that is their own: the leader of a network also acts
 * for the firms that elected them, but never by default.
 */
function chooseDefaultFirm({ me }: MemberVisit['who']) {
  if (!me) return undefined;
  if (me.enterprises.length === 1) return me.enterprises[0];
  const isElectedFor = (firmId: string) => me.electedEnterprises.some(({ id }) => id === firmId);
  return me.roles.length > 0 ? undefined : me.enterprises.find(({ id }) => !isElectedFor(id));
}

/**
 * Returns the data of the query `frame`. For a person who takes no part in the association, the API answers only `me`,
 * with errors for the other fields. These errors are ignored, so that a page can tell the person so.
 */
function unwrapViewer(answer: Answer): MemberVisit['who'] {
  const isOutsider = answer.errors?.every(({ extensions }) => extensions?.['code'] === 'ASSOCIATION_UNKNOWN');
  return (isOutsider ? answer.data : unwrapData(answer)) as MemberVisit['who'];
}

/**
 * Returns the data of an answer. A field that the viewer may not see throws `Withheld` when a page reads it.
 * @throws Unavailable or QueryFailed if the API answered any error, since no page is shown with missing parts
 */
function unwrapData(answer: Answer, sent?: QueryFailed['sent']): object {
  const { data, errors } = answer;
  if (!data || errors) throw unavailableBy(errors) ?? new QueryFailed(errors, sent);
  guardWithheld(answer);
  return data;
}
