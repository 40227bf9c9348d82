// Checks the form that adds members from a box with one name on each line. Before saving, the form asks about lines
// that may be no names, and about names that resemble those of existing members.
import { graphql } from '../../../api/graphql';
import type { Ask, Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { refuse } from '../../../forms/refuse';
import { toForm, withoutFields } from '../../../forms/requests';
import { isCoordinator, type MemberVisit } from '../../../visit';
import { comparable, listDoubtfulNames, readNames } from './read-names';

const document = graphql(`
  query KnownNames($members: [ListedMemberInput!]!) {
    memberListChanges(members: $members) {
      outcome
      enterprises {
        name
      }
    }
  }
`);

/** A longer list is imported, which shows its progress. */
const mostNames = 300;
const longestName = 200;

/**
 * Turns each name into a row for the API. If a member has that name already, the row gets the member's spelling. The
 * API's matching is looser, and also pairs different names, such as राम and रीमा. Such a row is marked as new, and
 * `similar` has the existing member's name.
 */
async function compareWithMembers(names: readonly string[], visit: MemberVisit) {
  const { memberListChanges } = await visit.query(document, { members: names.map((name) => ({ name })) });
  return names.map((name, index) => {
    const change = memberListChanges?.[index];
    const matches = change?.enterprises.map((member) => member.name ?? name) ?? [];
    const known = matches.find((match) => comparable(match) === comparable(name));
    if (known) return { row: { name: known } };
    const resemblesAnother = matches.length > 0 || change?.outcome === 'UNCLEAR';
    return { row: resemblesAnother ? { name, isNew: 'true' } : { name }, similar: matches[0] };
  });
}

/** Other forms send the same mutation without this box. */
const hasTypedNames = (form: FormData, visit: MemberVisit) => form.has('names') && isCoordinator(visit);

/** Turns the box `names` into the mutation's list. */
export const sendNames: Check = async (form, visit) => {
  if (!hasTypedNames(form, visit)) return form;
  const text = readText(form, 'names');
  const names = text.length > mostNames * longestName ? [] : readNames(text);
  if (names.length === 0 || names.length > mostNames || names.some(({ length }) => length > longestName))
    return refuse('NAME_PER_LINE', 'names', { most: `${mostNames}`, letters: `${longestName}` });
  const members = (await compareWithMembers(names, visit)).map(({ row }) => row);
  return toForm([...withoutFields(form, /^names$/), ['packed.members', JSON.stringify(members)]]);
};

export const askAboutDoubtfulNames: Ask = (form, visit) => {
  if (!hasTypedNames(form, visit)) return [];
  const names = listDoubtfulNames(readText(form, 'names')).slice(0, 5).join(' · ');
  return names ? [question('DOUBTFUL_NAMES', names, { names }, 'names')] : [];
};

export const askAboutSimilarNames: Ask = async (form, visit) => {
  if (!hasTypedNames(form, visit)) return [];
  const compared = await compareWithMembers(readNames(readText(form, 'names')), visit);
  const names = compared.flatMap(({ row, similar }) => (similar ? `${row.name} (${similar})` : [])).join(' · ');
  return names ? [question('SIMILAR_NAMES', names, { names })] : [];
};
