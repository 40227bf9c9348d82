import { range, without } from 'es-toolkit';
import { shown, visitBy, type Asked } from '../../../shown-pages.fixture';

const round = { id: 'round_1', title: 'March', places: [], supplier: { name: 'Mill' } };
const pickupDay = { at: '2026-03-01T08:00:00Z', rounds: [round], otherRounds: [] };
const lines = range(1_500).map(() => ({ quantity: '0', taken: '0' }));
const members = range(9).map((index) => `Firm${index}`);

/** A page has two members. As in the API, nobody follows a member that has left the list. */
function answer(names: string[], { after }: Asked) {
  const rest = after && !names.includes(after) ? [] : names.slice(names.indexOf(after ?? '') + 1);
  const nodes = rest.slice(0, 2).map((name) => ({ enterprise: { name }, baskets: [{ round, lines }] }));
  const pageInfo = { hasNextPage: rest.length > 2, endCursor: rest[1] };
  return { pickupDay, pickupSheet: { nodes, pageInfo, totalCount: names.length } };
}

/** Opens a part and all that follow. `laterNames` are on the sheet from the second part on. */
async function printAll(names: string[], laterNames = names, link = '?also=a&also=b'): Promise<string> {
  const address = new URL(link, 'http://localhost/village/rounds/pickup');
  expect(address.searchParams.getAll('also')).toEqual(['a', 'b']);
  const visit = visitBy(['COORDINATOR'], (asked) => answer(names, asked), { address });
  const html = await shown(visit, 'rounds', 'pickup');
  const nextLink = /href="([^"]*)"[^>]*>Open the next part/.exec(html)?.[1]?.replaceAll('&amp;', '&');
  return nextLink ? html + (await printAll(laterNames, laterNames, nextLink)) : html;
}

describe('The pickup sheet', () => {
  it('has each member in exactly one part, and each part says which members it has', async () => {
    const html = await printAll(members);
    expect(html.match(/(?<=>)Firm\d/g)).toEqual(members);
    expect(html.match(/\d to \d of \d/g)).toEqual(['1 to 4 of 9', '5 to 8 of 9', '9 to 9 of 9']);
  });

  it('does not mention parts if it has only one', async () => {
    expect(await printAll(members.slice(0, 4))).not.toContain('in parts');
  });

  it.each([
    ['the last printed member leaves', without(members, 'Firm3')],
    ['a member joins a printed part', ['Abebe', ...members]],
    ['a new name moves a member into a printed part', ['Abebe', ...without(members, 'Firm8')]],
  ])('asks to be printed again if %s', async (_change, laterNames) => {
    expect(await printAll(members, laterNames)).toContain('href="?also=a&amp;also=b">Print again');
  });
});
