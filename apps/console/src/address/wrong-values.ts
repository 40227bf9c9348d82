// A page whose address has a wrong value is shown without that value. It says so at its top and at the field.
import type { Visit } from '../visit';
import type { WrongValue } from './parameters';
import { dayParameters, findWrongValue } from './refused-argument';

/** The parameters that ask for a file. That of a table begins with the table's id, if it has one. */
export const listDownloadParameters = ({ address }: Visit): string[] =>
  [...address.searchParams.keys()].filter((name) => /(^|\.)download$/.test(name));

/**
 * Moves a parameter from the address to `wrongValues`. The days of a period go together. A download goes too, since a
 * file could not say that it has other figures than were asked for.
 */
function setAside<Viewer extends Visit>(visit: Viewer, { parameter, reason }: WrongValue): Viewer {
  const { form = new FormData(), reasons = [] } = visit.wrongValues ?? {};
  const address = new URL(visit.address);
  const names = dayParameters.includes(parameter) ? dayParameters : [parameter];
  for (const name of [...names, ...listDownloadParameters(visit)]) {
    const typed = address.searchParams.get(name);
    if (typed !== null) form.set(name, typed);
    address.searchParams.delete(name);
  }
  return { ...visit, address, wrongValues: { form, reasons: [...reasons, { ...reason, path: parameter }] } };
}

/** Answers with `respond`. Each time that fails because of a parameter, it tries again without the parameter. */
export async function withoutWrongValues<Viewer extends Visit>(
  visit: Viewer,
  respond: (visit: Viewer) => Promise<Response>,
): Promise<Response> {
  try {
    return await respond(visit);
  } catch (error) {
    const wrong = findWrongValue(visit, error);
    const wasSetAside = visit.wrongValues?.reasons.some(({ path }) => path === wrong?.parameter);
    if (!wrong || wasSetAside) throw error;
    return withoutWrongValues(setAside(visit, wrong), respond);
  }
}
